import { type Clock, toWall, waitAtMost, wallOffset } from '../../../engine/clock.ts';
import { type Memory, numbersIn, rememberNames } from '../../../engine/memory.ts';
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

/** Nor may it forget that IPv4 had worked. */
const ANSWERED_OVER_IPV4 = 'answered_over_ipv4';

const urlsByKind = [
  { kind: ANSWERED_URL, urlsOf: (probe: InternetProbe) => probe.passed },
  { kind: ANSWERED_OVER_IPV4, urlsOf: (probe: InternetProbe) => probe.passedOverIpv4 },
];

/** The last answer of a failing instance decides which faults can have caused its failure. */
const FAILING_INSTANCE = 'failing_instance';

export const internet: Collector<ProbeGroup, ProbesFacts, ProbesConfig & TargetSettings> = {
  name: 'internet',
  help: 'Whether the instances in `from` reach their URLs.',
  scope: 'internet',
  metrics: [success],
  async collect({ client: { fromInstances: probes = [] }, clock, config, emit, memory }) {
    for (const probe of probes) {
      resume(probe, memory, clock);
      // That is every second cycle, even if the cycles come a little early.
      probe.start(clock, 1.5 * config.min_age);
    }
    await waitForRounds(probes, 5 * shareOf(config.timeout));
    for (const { kind, urlsOf } of urlsByKind) {
      const names = probes.flatMap((probe) => [...urlsOf(probe)].map((url) => `${probe.instance} ${url}`));
      rememberNames(memory, kind, names);
    }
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

function resume(probe: InternetProbe, memory: Memory, clock: Clock): void {
  for (const { kind, urlsOf } of urlsByKind)
    for (const url of probe.urls) if (memory.get(kind).has(`${probe.instance} ${url}`)) urlsOf(probe).add(url);
  const [storedAtMs] = numbersIn(memory.get(FAILING_INSTANCE).get(probe.instance));
  probe.passedAtMs ??= storedAtMs && storedAtMs - wallOffset(clock);
}

/** The server can't cancel a request, and that of a frozen instance doesn't end. */
export async function waitForRounds(probes: readonly InternetProbe[], maxMs: number): Promise<void> {
  await waitAtMost(Promise.all(probes.map(({ idle }) => idle)), maxMs);
}
