import type { FactsOf, FactsView } from '../../../src/engine/insight.ts';
import { insights } from '../../../src/insights/index.ts';
import { bmcFacts } from '../../../src/sources/bmc/facts.ts';
import { cephFacts } from '../../../src/sources/ceph/facts.ts';
import { dnsFacts } from '../../../src/sources/dns/facts.ts';
import { frrFacts } from '../../../src/sources/frr/facts.ts';
import { haproxyFacts } from '../../../src/sources/haproxy/facts.ts';
import { nsdFacts } from '../../../src/sources/nsd/facts.ts';
import { ovnFacts } from '../../../src/sources/ovn/facts.ts';
import { switchFacts } from '../../../src/sources/switch/facts.ts';
import { unboundFacts } from '../../../src/sources/unbound/facts.ts';
import { type ObservedCluster, valuesOf, viewOf } from '../../insights/targets.ts';
import { targetsOf } from '../judging.ts';
import { NOW_SECONDS } from './members.ts';

type Series = readonly [name: string, labels: Readonly<Record<string, string>>, value: number | boolean | undefined];

/**
 * Samples that rackwatch exposes for these facts.
 * @param cluster label that Prometheus adds
 */
export function seriesOf(observed: ObservedCluster, cluster: string): ReadonlyMap<string, number> {
  const facts = viewOf(observed);
  const all: readonly Series[] = [
    ['rackwatch_build_info', {}, 1],
    ...targetsOf(observed).map(({ source, target }): Series => ['rackwatch_target_up', { source, target }, 1]),
    ...insights.flatMap((insight) => [...valuesOf(insight, observed, { nowMs: NOW_SECONDS * 1000 })].map(readSeries)),
    ...hardwareSeries(facts),
    ...storageSeries(facts),
    ...networkSeries(facts),
    ...routingSeries(facts),
    ...serviceSeries(facts),
  ];
  return new Map(
    all.flatMap(([name, labels, value]) =>
      value === undefined ? [] : [[writeSeries(name, { ...labels, cluster }), Number(value)]],
    ),
  );
}

const readSeries = ([series, value]: readonly [string, number]): Series => {
  const labels = [...series.matchAll(/(\w+)="((?:[^"\\]|\\.)*)"/g)];
  return [series.replace(/\{.*/, ''), Object.fromEntries(labels.map(([, name, text = '']) => [name, text])), value];
};

const writeSeries = (name: string, labels: Readonly<Record<string, string>>): string =>
  `${name}{${Object.entries(labels)
    .filter(([, value]) => value !== '')
    .map(([label, value]) => `${label}=${JSON.stringify(value)}`)
    .join(',')}}`;

const each = <F extends object>(
  facts: FactsView,
  source: FactsOf<F>,
  describe: (targetFacts: Partial<F>, target: string) => readonly Series[],
): readonly Series[] => facts.of(source).flatMap(({ facts: targetFacts, target }) => describe(targetFacts, target));

const hardwareSeries = (facts: FactsView): readonly Series[] => [
  ...each(facts, bmcFacts, ({ components = [], member = '', powerOn, powerSupplies = [] }) => [
    ['bmc_up', { member, protocol: 'redfish' }, 1],
    ['bmc_chassis_power_on', { member }, powerOn],
    ...powerSupplies.flatMap(({ hasFailed = false, id, isInputLost = false, isPresent, name: psu }): Series[] => [
      ['bmc_psu_present', { member, psu, id }, isPresent],
      ['bmc_psu_failed', { member, psu, id }, hasFailed],
      ['bmc_psu_input_lost', { member, psu, id }, isInputLost],
    ]),
    ...components.flatMap(({ health, id, kind }) =>
      ['ok', 'warning', 'critical', 'absent'].map(
        (state): Series => [
          `bmc_${kind === 'controller' ? 'storage_controller' : kind}_health`,
          { member, id, state },
          health === state,
        ],
      ),
    ),
  ]),
  ...each(facts, switchFacts, ({ ports = [] }, name) => [
    ['switch_up', { switch: name }, 1],
    ...ports.flatMap(({ ifAlias, ifName, isEnabled, isUp, role }): Series[] => [
      ['ifAdminStatus', { switch: name, ifName, ifAlias }, isEnabled ? 1 : 2],
      ['ifOperStatus', { switch: name, ifName, ifAlias }, isUp ? 1 : 2],
      ['switch_port_info', { switch: name, ifName, role: role ?? '' }, role === undefined ? undefined : 1],
    ]),
  ]),
];

const storageSeries = (facts: FactsView): readonly Series[] =>
  each(facts, cephFacts, ({ health, mons, osds = [], pools = [] }) => [
    ['rackwatch_ceph_data_fresh', {}, 1],
    ['rackwatch_ceph_mons_majority', {}, mons?.majority],
    ['rackwatch_ceph_mons_reachable', {}, mons?.mons.filter(({ reachable }) => reachable).length || undefined],
    ...['ok', 'warn', 'error'].map(
      (state): Series => ['rackwatch_ceph_health_state', { state }, health?.status === state],
    ),
    ...['yes', 'no', 'unknown'].map((state): Series => ['rackwatch_ceph_quorum_state', { state }, state === 'yes']),
    ...(mons?.mons ?? []).flatMap(({ inQuorum, member, name: mon, reachable }): Series[] => [
      ['rackwatch_ceph_mon_in_quorum', { mon, member }, inQuorum],
      ['rackwatch_ceph_mon_reachable', { mon, member }, reachable],
    ]),
    ...osds.map(
      ({ deviceClass, id: osd, member, up }): Series => [
        'rackwatch_ceph_osd_up',
        { osd, member, device_class: deviceClass },
        up,
      ],
    ),
    ...pools.map(({ name: pool, pgs }): Series => ['rackwatch_ceph_pool_pgs', { pool }, pgs]),
  ]);

const networkSeries = (facts: FactsView): readonly Series[] =>
  each(facts, ovnFacts, ({ virtualServices = [], chassis = [], databases = [], gateways = [], tunnels = [] }) => [
    ...databases.flatMap(({ db, servers }): Series[] => {
      const voters = servers.filter(({ model }) => model !== 'relay');
      return [
        ['ovn_db_servers', { db }, voters.length],
        ['ovn_db_servers_connected', { db }, voters.filter(({ connected }) => connected).length],
        ...servers.flatMap(({ connected, leader, model, server, up }): Series[] => [
          ['ovn_db_up', { db, server }, up],
          ['ovn_db_connected', { db, server }, connected],
          ['ovn_db_leader', { db, server }, model === 'relay' ? undefined : leader],
        ]),
      ];
    }),
    ...chassis.map(
      ({ chassis: id, configLag, member }): Series => ['ovn_chassis_nb_cfg_lag', { chassis: id, member }, configLag],
    ),
    ...gateways.map(({ active, network }): Series => ['ovn_gateway_unbound', { network }, active === undefined]),
    ...tunnels.map(
      (tunnel): Series => [
        'ovn_tunnel_up',
        { member: tunnel.member, peer: tunnel.peer, interface: tunnel.interface },
        tunnel.up,
      ],
    ),
    ...virtualServices.map(
      ({ network, online, protocol, vip }): Series => [
        'ovn_load_balancer_backends_online',
        { network, vip, protocol },
        online,
      ],
    ),
  ]);

const routingSeries = (facts: FactsView): readonly Series[] =>
  each(facts, frrFacts, ({ daemons = [], peers = [] }, router) => [
    ...daemons.map(({ name: daemon, up }): Series => ['frr_daemon_up', { router, daemon }, up]),
    ...peers.flatMap(({ adminDown, description = '', families, name: peer, remoteAs, role, vrf }): Series[] => {
      const labels = { router, vrf, local_as: '64512', peer, peer_as: `${remoteAs}` };
      return [
        ['frr_bgp_peer_info', { ...labels, description, role, kind: 'configured' }, 1],
        ['frr_bgp_peer_admin_down', labels, adminDown],
        ...Object.entries(families).map(
          ([afi, up]): Series => ['frr_bgp_peer_state', { ...labels, afi, safi: 'unicast' }, adminDown ? 2 : up],
        ),
      ];
    }),
  ]);

const serviceSeries = (facts: FactsView): readonly Series[] => [
  ...each(facts, dnsFacts, ({ isCorrectByDomain = new Map<string, boolean>(), server }) => {
    if (!server) return [];
    const { hasAnswered, member, name, role } = server;
    return [
      ['dns_up', { name, member, role }, hasAnswered],
      ...[...isCorrectByDomain].map(
        ([zone, isRight]): Series => ['dns_answer_correct', { name, member, role, zone }, isRight],
      ),
    ];
  }),
  ...each(facts, haproxyFacts, ({ answers, servers = [], service }) => {
    const labels = { name: service?.name ?? '', member: service?.member ?? '' };
    const proxies = [...new Set(servers.map(({ backend }) => backend))];
    return [
      ['haproxy_up', labels, answers],
      ...proxies.flatMap((proxy) =>
        ['UP', 'DOWN'].map((state): Series => {
          const isUp = servers.some((server) => server.backend === proxy && server.isUp);
          return ['haproxy_backend_status', { ...labels, proxy, state }, isUp === (state === 'UP')];
        }),
      ),
    ];
  }),
  ...[['nsd_up', nsdFacts] as const, ['unbound_up', unboundFacts] as const].flatMap(([name, source]) =>
    each<{ service: { name: string; member: string }; answers: boolean }>(
      facts,
      source as FactsOf<{ service: { name: string; member: string }; answers: boolean }>,
      ({ answers, service }) => [[name, { name: service?.name ?? '', member: service?.member ?? '' }, answers]],
    ),
  ),
];
