import { thingOf } from '../../model/things.ts';
import { frrFacts } from '../../sources/frr/facts.ts';
import { forEachTarget } from '../check.ts';
import { defineFault, type FaultDefinition } from '../definition.ts';
import { amountLimit, inWords } from '../limit.ts';
import { held, heldMerged } from '../recordings.ts';
import { cluster, delay, promql, template } from '../template.ts';

const daemonCrashes = amountLimit(
  3,
  'Number of restarts of another routing daemon within half an hour. Only the alert counts them.',
);

const daemonRestarts30m = heldMerged(
  'frr_daemon_restarts30m',
  'max without (instance, replica, job, proto, vrid, interface, subinterface) (resets(frr_daemon_up{daemon!="bgpd"}[30m]) and frr_daemon_up or label_replace(resets(frr_vrrp_advertisements_sent_total[30m]) and frr_vrrp_advertisements_sent_total, "daemon", "vrrpd", "", ""))',
);

const frrDaemonDown = defineFault({
  name: 'FrrDaemonDown',
  action: 'Start NAME',
  limit: daemonCrashes,
  check: {
    part: 'routing',
    needs: { source: frrFacts, collectors: ['daemons'], subject: 'the state of the routing daemons' },
    find: forEachTarget(frrFacts, ({ daemons = [] }, { target: router }) =>
      daemons
        .filter(({ up }) => !up)
        .map(({ name }) => ({
          state: 'degraded',
          thing: thingOf('daemon', router, name),
          name: `${name} of ${router}`,
          labels: { router, daemon: name },
          text: `${name} of ${router} is down`,
          isOutOfService: true,
        })),
    ),
  },
  alert: {
    file: 'frr',
    component: 'frr',
    severity: 'warning',
    comment: [
      'watchfrr restarts a daemon that crashes repeatedly, so only some scrapes find it down. BgpdCrashing covers',
      'bgpd.',
    ],
    expr: promql`${held('frr_daemon_up')} == 0 or ${daemonRestarts30m} >= ${daemonCrashes}`,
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
    dashboard: ['rackwatch-routing', 'Flaps and restarts', 56961],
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
