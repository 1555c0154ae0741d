import { thingOf } from '../../model/things.ts';
import { frrFacts } from '../../sources/frr/facts.ts';
import { forEachTarget } from '../framework/check.ts';
import { type Counter, countsOf, totalOf } from '../framework/counts.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import type { Fault } from '../framework/finding.ts';
import { amountLimit, inWords } from '../framework/limit.ts';
import { held, heldMerged } from '../framework/recordings.ts';
import { cluster, delay, promql, template } from '../framework/template.ts';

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
    file: 'frr',
    component: 'frr',
    severity: 'warning',
    for: ['2m', 'watchfrr restarts a stopped daemon within a minute'],
    thingLabels: ['router', 'daemon'],
    summary: '{{ $labels.daemon }} on {{ $labels.router }} {{ if $value }}crashes repeatedly{{ else }}is down{{ end }}',
    description: template`
      watchfrr on {{ $labels.router }} has found {{ $labels.daemon }} down or hanging {{ if $value }}at least
      {{ $value }} times within half an hour{{ else }}for ${delay}{{ end }}. Read journalctl -u frr there, then run
      systemctl restart frr, which ends all its sessions.
    `,
    dashboard: ['rackwatch-routing', 'Daemons and RPKI caches'],
  },
});

const bgpdStarts = amountLimit(3, 'Number of starts of bgpd within half an hour.');

const bgpdRestarts30m = heldMerged(
  'bgpd_restarts30m',
  promql`max by (${cluster}, router) (changes(frr_bgp_start_time_seconds[30m]) and frr_bgp_start_time_seconds or quantile without (vrf, afi, safi, local_as, peer, peer_as) (0.5, resets(frr_bgp_peer_message_received_total[30m]) and frr_bgp_peer_message_received_total))`,
);

const bgpdCrashing = defineFault({
  name: 'BgpdCrashing',
  limit: bgpdStarts,
  alert: {
    file: 'frr',
    component: 'frr',
    severity: 'warning',
    comment: [
      'Aggregated over peers. watchfrr restarts bgpd within seconds, so scrapes may not detect that it was down.',
      'FRR before 10 does not report the start time of bgpd, so the rule counts a restart when the message counters',
      'of most peers are reset. One peer is not enough, because the counters of a peer in a listen range are also',
      'reset when it reconnects.',
    ],
    expr: promql`${bgpdRestarts30m} >= ${bgpdStarts}`,
    for: ['1m', 'the range of the query already delays the alert'],
    summary: 'bgpd on {{ $labels.router }} restarts repeatedly',
    description: template`
      bgpd on {{ $labels.router }} has started at least ${inWords(bgpdStarts, 'time')} within half an hour. Each time, all its sessions
      end. journalctl -u frr there shows the reason. If an update of a peer causes the crash, it happens again with each
      session of this peer.
    `,
    dashboard: ['rackwatch-routing', 'Flaps and restarts'],
  },
});

const rpkiCachesGone = defineFault({
  name: 'RpkiCachesGone',
  alert: {
    file: 'frr',
    component: 'frr',
    severity: 'info',
    comment: ['Aggregated over caches, because one connected cache is sufficient.'],
    expr: promql`max by (${cluster}, router, vrf) (${held('frr_rpki_cache_state')}) == 0`,
    for: ['10m', 'a cache loads its data for minutes after a restart'],
    summary: '{{ $labels.router }} has no connection to any RPKI cache',
    description: template`
      bgpd on {{ $labels.router }} is connected to none of its RPKI caches. When their data has expired, it cannot
      detect hijacked prefixes. Run vtysh -c 'show rpki cache-connection' there, then check the validator.
    `,
    dashboard: ['rackwatch-routing', 'Daemons and RPKI caches'],
  },
});

export const frrDaemonFaults: readonly FaultDefinition[] = [frrDaemonDown, bgpdCrashing, rpkiCachesGone];
