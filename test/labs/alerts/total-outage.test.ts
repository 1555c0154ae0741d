import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { members } from '../../../src/demo/rack.ts';
import { renderDescription } from '../../alerts/agreement/messages.ts';
import { INTERVAL_SECONDS, type Scrape } from '../../alerts/agreement/recording.ts';
import { familiesOfAlerts, inputsOf, rulesOf } from '../../alerts/agreement/rule-inputs.ts';
import { type Series, toSeries } from '../../alerts/agreement/series.ts';
import { alerts, inhibitRules, matches } from '../../alerts/shipped.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { seriesOf } from '../../support/labs/page.ts';
import { passTimeUntil } from '../../support/scenarios/simulated-time.ts';
import { watchDemo } from '../../support/scenarios/watched-demo.ts';
import { temporaryFolder } from '../../support/temporary.ts';

const STEP_SECONDS = 30;
const STEPS = 12;

/** The critical alerts, each with the second at which it has begun to fire. */
function findStarts(series: readonly Series[]) {
  const folder = temporaryFolder();
  const critical = alerts.filter(({ labels }) => labels['severity'] === 'critical');
  const all = rulesOf(critical.map(({ alert }) => ({ alertname: alert })));
  const rules = all.map(({ annotations: _, file: __, ...rule }) => rule);
  writeFileSync(`${folder}/rules.yml`, JSON.stringify({ groups: [{ name: 'shipped', rules }] }));
  const interval = `${STEP_SECONDS}s`;
  const expr = `min by (alertname) (min_over_time(timestamp(ALERTS{alertstate="firing", severity="critical"})[1h:${interval}]))`;
  const input_series = inputsOf(all, series).map((one) => ({
    series: seriesOf({ ...one, value: 0 }),
    values: one.values.map((value) => value ?? 'stale').join(' '),
  }));
  const tests = [{ interval, input_series, promql_expr_test: [{ expr, eval_time: `${STEPS * STEP_SECONDS}s` }] }];
  writeFileSync(
    `${folder}/test.yml`,
    JSON.stringify({ rule_files: ['rules.yml'], evaluation_interval: interval, tests }),
  );
  // promtool only prints the samples that a test does not expect.
  const { stderr, stdout } = spawnSync('promtool', ['test', 'rules', `${folder}/test.yml`], { encoding: 'utf8' });
  const samples = (stdout + stderr).matchAll(/\{alertname="(\w+)"\} ([\d.E+]+)/g);
  return [...samples].map(([, alertname = '', seconds]) => ({ alertname, seconds: Number(seconds) }));
}

const mutes = (source: string, target: string): boolean =>
  inhibitRules.some(
    ({ source_matchers, target_matchers }) =>
      source_matchers.every((one) => matches(one, { alertname: source })) &&
      target_matchers.every((one) => matches(one, { alertname: target })),
  );

describeLab('promtool', () => {
  test.each([
    ['kill', { only: ['lxd', 'probes'] }, 'ClusterSilent'],
    ['kill', {}, 'AllSourcesSilent'],
    ['hang', {}, 'AllSourcesSilent'],
  ] as const)('%s all servers with %j: only %s reaches the pager', async (how, options, alertname) => {
    const demo = await watchDemo({ ...options, minAge: '15s' });
    onTestFinished(demo.close);
    const startMs = Date.now();
    const scrapes: Scrape[] = [];
    for (let step = 0; step <= STEPS; step++) {
      await passTimeUntil(() => Date.now() >= startMs + 1000 * STEP_SECONDS * step);
      // `toSeries` returns one value per interval.
      scrapes.push({ seconds: step * INTERVAL_SECONDS, text: await demo.render() });
      if (step === 1) for (const { name } of members) demo.state[how](name);
    }
    const starts = findStarts(toSeries({ startMs, scrapes }, familiesOfAlerts));
    const sent = starts.filter(
      (one) => !starts.some((other) => other.seconds <= one.seconds && mutes(other.alertname, one.alertname)),
    );
    expect(sent).toMatchObject([{ alertname }]);
    expect(renderDescription({ alertname, cluster: 'rack1' }, { startMs, scrapes }, 'summary')).toMatch(
      /^abydos, langara and orilla /,
    );
  });
});
