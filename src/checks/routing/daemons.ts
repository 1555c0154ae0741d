import { thingOf } from '../../model/things.ts';
import { frrFacts } from '../../sources/frr/facts.ts';
import { type CheckContext, forEachTarget } from '../framework/check.ts';
import { type Counter, countsOf, totalOf } from '../framework/counts.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import type { Fault } from '../framework/finding.ts';
import { plural } from '../framework/finding.ts';
import { amountLimit } from '../framework/limit.ts';
import { groupSeries, measuredCheck } from '../framework/measured.ts';
import { untilCounted } from '../framework/missing-input.ts';
import { medianOf } from '../framework/readings.ts';

const daemonCrashes = amountLimit(3, 'Number of restarts of another routing daemon within half an hour.');

/** watchfrr restarts a daemon that crashes, so only some reads find it down. BgpdCrashing covers bgpd. */
const crashes: Counter = {
  counts: 'resets',
  windowMinutes: 30,
  read({ samples }, visit) {
    samples('frr_daemon_up', ['router', 'daemon'], (keys, value) =>
      visit(keys, keys[1] === 'bgpd' ? undefined : value),
    );
    samples(
      'frr_vrrp_advertisements_sent_total',
      ['router', 'subinterface', 'vrid', 'proto'],
      ([router = '', ...rest], value) => visit([router, 'vrrpd', ...rest], value),
    );
  },
};

const findFailedDaemons = forEachTarget(frrFacts, ({ daemons = [] }, { counts, limits, target: router }) => {
  const frequent = countsOf(counts, crashes).filter(
    (one) => one.keys[0] === router && totalOf(one) >= limits.of(daemonCrashes),
  );
  return daemons.flatMap(({ name: daemon, up }): Fault | [] => {
    const name = `${daemon} of ${router}`;
    const fault = {
      state: 'degraded',
      thing: thingOf('daemon', router, daemon),
      name,
      labels: { router, daemon },
    } as const;
    if (!up) return { ...fault, value: 0, text: `${name} is down`, isOutOfService: true };
    const count = frequent.find(({ keys }) => keys[1] === daemon);
    return count ? { ...fault, value: totalOf(count), text: `${name} crashes repeatedly`, isEarlyWarning: true } : [];
  });
});

const frrDaemonDown = defineFault({
  name: 'FrrDaemonDown',
  action: 'Start NAME',
  limit: daemonCrashes,
  metrics: ['frr_daemon_up'],
  check: {
    part: 'routing',
    needs: { source: frrFacts, collectors: ['daemons'], subject: 'the state of the routing daemons' },
    counter: crashes,
    find: findFailedDaemons,
  },
  alert: {
    group: 'frr',
    component: 'frr',
    severity: 'warning',
    for: ['2m', 'watchfrr restarts a stopped daemon within a minute'],
    thingLabels: ['router', 'daemon'],
    dashboard: ['rackwatch-routing', 'Daemons and RPKI caches'],
  },
});

const bgpdStarts = amountLimit(3, 'Number of starts of bgpd within half an hour.');

/**
 * watchfrr restarts bgpd within seconds, so reads may not find it down. FRR before 10 does not report the start of bgpd,
 * but a start resets the message counters of its peers.
 */
const bgpdRestarts: Counter = {
  counts: 'resets',
  windowMinutes: 30,
  read({ samples }, visit) {
    const withStart = new Set<string | undefined>();
    samples('frr_bgp_start_time_seconds', ['router'], (keys, value) => {
      withStart.add(keys[0]);
      visit(keys, -Number(value));
    });
    samples('frr_bgp_peer_message_received_total', ['router', 'vrf', 'afi', 'safi', 'peer'], (keys, value) =>
      visit(keys, withStart.has(keys[0]) ? undefined : value),
    );
  },
};

function findCrashingBgpd({ counts, limits }: CheckContext): readonly Fault[] {
  return [...Map.groupBy(countsOf(counts, bgpdRestarts), ({ keys }) => keys[0] ?? '')].flatMap(([router, ofRouter]) => {
    // One peer is not enough, because the counter of a peer in a listen range is also reset when it reconnects.
    const starts = Math.floor(medianOf(ofRouter.map(totalOf)));
    if (starts < limits.of(bgpdStarts)) return [];
    const name = `bgpd of ${router}`;
    const text = `${name} has started ${plural(starts, 'time')} in 30 minutes`;
    const thing = thingOf('daemon', router, 'bgpd');
    return { state: 'degraded', thing, name, labels: { router }, value: starts, text, isEarlyWarning: true } as const;
  });
}

const bgpdCrashing = defineFault({
  name: 'BgpdCrashing',
  action: 'Read the log of NAME',
  stableText: 'NAME restarts repeatedly',
  limit: bgpdStarts,
  metrics: ['frr_bgp_start_time_seconds', 'frr_bgp_peer_message_received_total'],
  check: { part: 'routing', counter: bgpdRestarts, find: findCrashingBgpd, lacksInput: untilCounted(bgpdRestarts) },
  alert: {
    group: 'frr',
    component: 'frr',
    severity: 'warning',
    for: ['1m', 'the range of the query already delays the alert'],
    thingLabels: ['router'],
    dashboard: ['rackwatch-routing', 'Flaps and restarts'],
  },
});

const rpkiCachesGone = defineFault({
  name: 'RpkiCachesGone',
  action: 'Check the RPKI caches of NAME',
  metrics: ['frr_rpki_cache_state'],
  check: measuredCheck({
    part: 'routing',
    source: frrFacts,
    metrics: ['frr_rpki_cache_state'],
    labels: ['router', 'vrf', 'host', 'port'],
    find: (series) =>
      groupSeries(series, 'router', 'vrf')
        .filter((caches) => caches.every(({ value }) => value === 0))
        .map(([{ labels }]) => ({
          state: 'info',
          thing: thingOf('daemon', labels.router, 'rpki', labels.vrf),
          name: labels.router,
          labels: { router: labels.router, vrf: labels.vrf },
          text: `${labels.router} has no connection to any RPKI cache`,
          hint: 'When their data has expired, it cannot detect hijacked prefixes',
        })),
  }),
  alert: {
    group: 'frr',
    component: 'frr',
    severity: 'info',
    for: ['10m', 'a cache loads its data for minutes after a restart'],
    thingLabels: ['router', 'vrf'],
    dashboard: ['rackwatch-routing', 'Daemons and RPKI caches'],
  },
});

export const frrDaemonFaults: readonly FaultDefinition[] = [frrDaemonDown, bgpdCrashing, rpkiCachesGone];
