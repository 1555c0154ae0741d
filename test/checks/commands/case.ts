import { expect, test } from 'vitest';
import type { App } from '../../../src/app.ts';
import { withCommand } from '../../../src/checks/framework/commands.ts';
import type { Finding } from '../../../src/checks/framework/finding.ts';
import { faultsByName } from '../../../src/checks/index.ts';
import type { FaultName } from '../../../src/engine/fault-names.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { openApp } from '../../preflight/watching.ts';
import { until } from '../../support/labs/lab.ts';
import { inputOf } from '../judging.ts';

/** A rackwatch that watches a lab. */
export interface Cards {
  /** Scrapes until the condition holds. */
  waitFor(what: string, condition: (app: App) => unknown): Promise<void>;
  /** Waits for a finding whose name contains `name`, and returns its command. */
  commandOf(check: FaultName, name: string): Promise<string>;
  /** For a fault that the lab cannot cause: the command of this finding, with the facts of the real server. */
  commandIf(check: FaultName, finding: Pick<Finding, 'subject' | 'labels' | 'member'>): Promise<string>;
}

export interface CommandLab {
  /** Creates the files that `sources` names. */
  prepare?(): Promise<unknown>;
  /** Configuration below `sources:`. */
  sources(): Readonly<Record<string, object>>;
  /** Runs a command line as a user would. Rejects if it fails. */
  shell(line: string): Promise<string>;
}

/** Causes faults, runs the commands of their cards, and checks the effect. */
export interface CommandCase<Lab> {
  readonly title: string;
  /** The test fails unless `play` asks for the command of each. */
  readonly faults: readonly FaultName[];
  readonly limits?: object;
  readonly collectors?: Readonly<Record<string, boolean>>;
  play(lab: Lab, cards: Cards): Promise<void>;
}

export function testCommands<Lab extends CommandLab>(lab: Lab, cases: readonly CommandCase<Lab>[]): void {
  for (const { collectors = {}, faults, limits = {}, play, title } of cases)
    test(`card commands: ${title}`, { timeout: 300_000 }, async () => {
      await lab.prepare?.();
      const sources = Object.entries(lab.sources()).map(([name, one]) => [name, { ...one, collectors, min_age: '0s' }]);
      const app = openApp({ sources: Object.fromEntries(sources), limits });
      const asked = new Set<FaultName>();
      try {
        await play(lab, readCards(app, asked));
      } finally {
        await app.close();
      }
      expect(asked).toEqual(new Set(faults));
    });
}

function readCards(app: App, asked: Set<FaultName>): Cards {
  // Scrapes cache the lists of LXD and Incus for a minute. A preflight doesn't, but waits for Ceph's next collection.
  const refresh = () =>
    app.config.sources['ceph'] ? app.scrape(app.deadline()) : app.readForPreflight().then(() => app.update());
  const scrapeUntil = <T>(what: string, read: () => T) =>
    until(() => refresh().then(read), { what, everyMs: 300, timeoutMs: 120_000 });
  return {
    waitFor: async (what, condition) => void (await scrapeUntil(what, () => condition(app))),
    commandOf(check, name) {
      asked.add(check);
      const find = () => findingsOf(app.verdict()).find((one) => one.check === check && one.name.includes(name));
      return scrapeUntil(`${check} of ${name} has a command`, () => find()?.command);
    },
    commandIf(check, fields) {
      asked.add(check);
      const definition = faultsByName.get(check);
      const finding = { state: 'degraded', thing: fields.subject.id, ...fields } as Finding;
      const build = () => definition && withCommand(finding, definition, inputOf({}, { facts: app.facts() })).command;
      return scrapeUntil(`${check} has a command`, build);
    },
  };
}
