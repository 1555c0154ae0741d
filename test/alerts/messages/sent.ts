import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import type { Scenario } from '../../../src/demo/scenario.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { isOutage } from '../../support/scenarios/expectations.ts';
import { cheapLxd, setupOf } from '../../support/scenarios/setups.ts';
import type { LabelSet } from '../shipped.ts';
import type { Message } from './alertmanager.ts';
import { play, sentTo } from './play.ts';
import { schedule } from './scenarios.ts';

/** Delays the repair, so that most warnings are sent. */
const EXTRA_SECONDS = 780;

/** The demo has new ports and certificates in each run. */
const RANDOM_VALUES = /(?<=127\.0\.0\.1:|fingerprint=")\w+/g;

const describeAlert = ({
  alertname,
  alert_id: _,
  cluster: __,
  end_reason: ___,
  ruleset: ____,
  ...labels
}: LabelSet): string =>
  `${alertname}{${Object.entries(labels)
    .map(([name, value]) => `${name}="${value}"`)
    .toSorted()}}`;

function describeMail({ at, news, resolved }: Message): readonly string[] {
  const reasonOf = ({ end_reason }: LabelSet) => end_reason?.replace(/ until .*/, '') || 'no reason';
  const lines = [
    ...news.map((alert) => `${at} firing ${describeAlert(alert)}`),
    ...resolved.map((alert) => `${at} ended (${reasonOf(alert)}) ${describeAlert(alert)}`),
  ];
  return lines.map((line) => `${line.replaceAll(RANDOM_VALUES, '*')}\n`).toSorted();
}

/** Compares the mails of each scenario, with their seconds, to those in `sent/`. Review each line that `--update` changes. */
export function testSentMessages(selected: readonly Scenario[]): void {
  describeLab('promtool', () => {
    for (const scenario of selected)
      test(scenario.name, async () => {
        const setup = { lxd: cheapLxd, ...(isOutage(scenario) && { probes: {} }), ...setupOf(scenario) };
        const events = schedule(scenario, 0, EXTRA_SECONDS).map(({ event }) => event);
        const { messages } = await play({ setup, events, aftermath: 600 });
        const file = fileURLToPath(new URL(`sent/${scenario.name}.txt`, import.meta.url));
        await expect(sentTo('mail', messages).flatMap(describeMail).join('')).toMatchFileSnapshot(file);
      });
  });
}
