import { toWall, waitAtMost, wallOffset } from '../../../engine/clock.ts';
import { numbersIn, rememberNames } from '../../../engine/memory.ts';
import { gauge } from '../../../engine/metric.ts';
import type { Collector, TargetSettings } from '../../../engine/source.ts';
import type { ProbesConfig } from '../config.ts';
import type { ProbesFacts } from '../facts.ts';
import type { InternetProbe } from '../internet-probe.ts';
import { type ProbeGroup, shareOf } from './results.ts';

const success = gauge('rackwatch_probe_internet_success', {
  help: '1 if the URL has answered a request from inside the instance, with any status.',
  labels: ['project', 'name', 'url'],
});

/** A restart of rackwatch during an outage must not turn its probes into ones that have never passed. */
const ANSWERED_URL = 'answered_url';

/** The last answer of a failing instance decides which faults can have caused its failure. */
const FAILING_INSTANCE = 'failing_instance';

export const internet: Collector<ProbeGroup, ProbesFacts, ProbesConfig & TargetSettings> = {
  name: 'internet',
  help: 'Whether the instances in `from` reach their URLs.',
  scope: 'internet',
  metrics: [success],
  async collect({ client: { fromInstances: probes = [] }, clock, config, emit, memory }) {
    const stored = memory.get(ANSWERED_URL);
    for (const probe of probes) {
      for (const url of probe.urls) if (stored.has(`${probe.instance} ${url}`)) probe.passed.add(url);
      const [storedAtMs] = numbersIn(memory.get(FAILING_INSTANCE).get(probe.instance));
      probe.passedAtMs ??= storedAtMs && storedAtMs - wallOffset(clock);
      // That is every second cycle, even if the cycles come a little early.
      probe.start(clock, 1.5 * config.min_age);
    }
    await waitForRounds(probes, 5 * shareOf(config.timeout));
    rememberNames(
      memory,
      ANSWERED_URL,
      probes.flatMap(({ instance, passed }) => [...passed].map((url) => `${instance} ${url}`)),
    );
    const all = probes.map((probe) => ({
      ...probe.resultAt(clock.monotonic()),
      passedAtMs: probe.passedAtMs && Math.round(toWall(clock, probe.passedAtMs)),
    }));
    const failing = all.filter(
      ({ failedRounds, obstacle, passedAtMs }) => passedAtMs && (failedRounds > 0 || obstacle),
    );
    memory.set(
      FAILING_INSTANCE,
      failing.map(({ instance, passedAtMs }) => [instance, String(passedAtMs)]),
    );
    for (const { instance, results } of all) {
      const [project = '', name = ''] = instance.split('/');
      for (const { failure, url } of results) emit(success, { project, name, url }, failure ? 0 : 1);
    }
    return { internet: all };
  },
};

/** The server can't cancel a request, and that of a frozen instance doesn't end. */
export async function waitForRounds(probes: readonly InternetProbe[], maxMs: number): Promise<void> {
  await waitAtMost(Promise.all(probes.map(({ idle }) => idle)), maxMs);
}
