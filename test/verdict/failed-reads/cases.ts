import { expect, test } from 'vitest';
import type { Scenario } from '../../../src/demo/scenario.ts';
import { findScenario, scenarioGroups } from '../../../src/demo/scenarios/index.ts';
import { sources } from '../../../src/sources/index.ts';
import { choose, type Selection } from '../../support/labs/sample.ts';
import { expectedStates } from '../../support/scenarios/expectations.ts';
import { isIntended } from './exceptions.ts';
import { isFault } from './laws.ts';
import { failures } from './requests.ts';
import { Run } from './run.ts';

/** The requests of `dns` and `probes` are those of a client, so their failure is evidence. `incus` has the code of `lxd`. */
const readSources = sources.map(({ name }) => name).filter((name) => !['dns', 'probes', 'incus'].includes(name));

const MIXES = 3;

/** These findings end after a time, which a run exceeds. */
const expiring = ['memory-errors', 'log-critical'];

/** Scenarios that take a whole server or a source away would hide the others. */
const mixable = scenarioGroups
  .filter(({ title }) => title !== 'Servers')
  .flatMap((group) => group.scenarios)
  .filter(({ name }) => {
    const states = expectedStates({ name });
    return states.length > 0 && !states.includes('unknown') && !expiring.includes(name);
  });

/** A read costs the same with many faults as with one, so each mix has a third of the scenarios. */
const situations: Readonly<Record<string, readonly Scenario[]>> = {
  healthy: [],
  'a dead member': [findScenario('member-dies')],
  ...Object.fromEntries(
    Array.from({ length: MIXES }, (_, mix) => [`mix ${mix + 1}`, mixable.filter((_, index) => index % MIXES === mix)]),
  ),
};

export const cases = readSources.flatMap((source) =>
  Object.keys(situations).map((situation) => [source, situation] as const),
);

/** One situation for each source, in turns that the seed orders. */
function chooseCases(): typeof cases {
  const names = choose(Object.keys(situations), Number.POSITIVE_INFINITY);
  return cases.filter(([source, situation]) => situation === names[readSources.indexOf(source) % names.length]);
}

export const seededCases = chooseCases();

export const otherCases = cases.filter((one) => !seededCases.includes(one));

const kindsBySource = new Map<string, ReturnType<Run['listKinds']>>();

async function listKinds(source: string): ReturnType<Run['listKinds']> {
  const run = await Run.start(source, [source]);
  return run.listKinds().finally(() => run.close());
}

async function disturbKind(run: Run, kind: string, isPeriodic: boolean): Promise<readonly string[]> {
  const lines: string[] = [];
  for (const failure of failures) {
    const violations = await (isPeriodic ? run.disturb({ kind, failure }) : run.disturbStart({ kind, failure }));
    lines.push(...violations.map((violation) => `${kind} ${failure}: ${violation}`));
  }
  return lines.filter((line) => !isIntended(line));
}

/** @param select chooses among the kinds of requests */
export function testFailedReads(selected: typeof cases, select: Selection = (kinds) => kinds): void {
  test.each(selected)(
    '%s, %s',
    async (source, situation) => {
      const listing = kindsBySource.get(source) ?? listKinds(source);
      kindsBySource.set(source, listing);
      const { all, periodic } = await listing;
      expect(periodic, 'requests.ts must intercept the protocol of this source').not.toEqual([]);
      const isHealthy = situation === 'healthy';
      // Checks join each source with LXD.
      const run = await Run.start(source, source === 'lxd' ? undefined : [source, 'lxd']);
      try {
        const { findings } = await run.cause(situations[situation] ?? []);
        expect(findings.some(isFault)).toBe(!isHealthy);
        const violations: string[] = [];
        for (const kind of select(isHealthy ? all : periodic))
          if (isHealthy || (await run.matters(kind)))
            violations.push(...(await disturbKind(run, kind, periodic.includes(kind))));
        expect(violations).toEqual([]);
      } finally {
        await run.close();
      }
    },
    3_600_000,
  );
}
