import { instance } from '../verdict/small-cluster.ts';
import type { History, Read } from './measuring.ts';

export const DAY = 24 * 60;

/** @param level how bad it is: 1 is just a fault with the default threshold, and 0 is healthy */
type Samples = (level: number, sum: number) => ReturnType<Read>;

interface MeasuredCase extends Pick<History, 'source' | 'stepMinutes'> {
  readonly samples: Samples;
  readonly summary: string;
  /** A threshold with which the fault is none. */
  readonly relaxed?: number;
  /** The minutes after which the alert begins and ends at the latest. */
  readonly within: readonly [begins: number, ends: number];
}

export const commit = (osd: number) =>
  `rackwatch_ceph_osd_commit_latency_seconds{osd="${osd}",member="m${osd}",device_class="hdd"}`;

export const software = (member: string, kernel: string, architecture = 'x86_64') => ({
  [`lxd_cluster_member_info{member="${member}",architecture="${architecture}"}`]: 1,
  [`lxd_cluster_member_software_info{member="${member}",version="6.9",kernel="${kernel}",os="Ubuntu"}`]: 1,
});

export const firmware = (member: string, version: string, protocol = 'ipmi') => ({
  [`bmc_info{member="${member}",protocol="${protocol}",manufacturer="HP",product="DL360",firmware="${version}"}`]: 1,
});

export const withVm = { instances: [instance('vm', 'a')] };

/** For each check on metrics. `sum` is the sum of the levels of each second, for counters. */
export const measuredCases: Readonly<Record<string, MeasuredCase>> = {
  LinkBusy: {
    source: 'lxd',
    samples: (_, sum) => ({
      'lxd_link_speed_bytes_per_second{member="a",device="eth0",role="mesh"}': 100,
      'lxd_link_transmit_bytes_total{member="a",device="eth0",role="mesh"}': 90 * sum,
    }),
    summary: 'eth0 of a uses 90 % of its speed',
    relaxed: 0.95,
    within: [21, 5],
  },
  OvnGatewayNotPreferred: {
    source: 'ovn',
    samples: (level) => {
      const candidates = ['a', 'b'].map((chassis, index) => ({ chassis, member: chassis, priority: 9 - index }));
      return { facts: { gateways: [{ network: 'lxd-net1', active: candidates[level], candidates }] } };
    },
    summary: 'is not on its preferred chassis',
    stepMinutes: 5,
    within: [65, 10],
  },
  MemberVersionsDiffer: {
    source: 'lxd',
    samples: (level) => ({ ...software('a', '6.8'), ...software('b', level ? '6.9' : '6.8') }),
    summary: 'the members have 2 different sets of versions',
    relaxed: 2,
    stepMinutes: 120,
    within: [2 * DAY + 240, 240],
  },
  InstanceAgentGone: {
    source: 'lxd',
    samples: (level) => ({ facts: withVm, 'lxd_instance_agent_up{project="p",name="vm"}': 1 - level }),
    summary: 'p/vm',
    within: [31, 4],
  },
  RackwatchSamplesRefused: {
    source: 'lxd',
    samples: (level) => ({ 'rackwatch_refused_samples{source="lxd",member="a"}': level }),
    summary: 'a returns metrics that rackwatch drops or changes',
    within: [11, 4],
  },
  HostClockFree: {
    source: 'node',
    // Without `rtcsync`, chrony never sets the status.
    samples: (level) => ({ facts: { hostClock: { isSynchronised: false, maxErrorSeconds: level ? 16 : 0.012 } } }),
    summary: 'the clock of a is not synchronised',
    relaxed: 17,
    within: [16, 4],
  },
  NatPortsExhausted: {
    source: 'node',
    samples: (_, sum) => ({ facts: { hostConnections: { failedInserts: 7 + 2 * sum } } }),
    summary: 'NAT on a has no free port for some connections',
    relaxed: 3,
    within: [9, 7],
  },
  BmcFirmwareDiffers: {
    source: 'bmc',
    samples: (level) => ({ ...firmware('a', '2.78'), ...firmware('b', level ? '2.80' : '2.78') }),
    summary: 'the servers DL360 have 2 versions of their BMC firmware',
    relaxed: 2,
    stepMinutes: 60,
    within: [DAY + 120, 120],
  },
  BmcEventLogNearlyFull: {
    source: 'bmc',
    samples: (level) => ({ 'bmc_sel_free_bytes{member="a"}': level ? 512 : 8192 }),
    summary: 'the event log of a is nearly full',
    relaxed: 256,
    within: [61, 4],
  },
  CephOsdSlow: {
    source: 'ceph',
    samples: (level) => ({ [commit(0)]: level ? 0.2 : 0.01, [commit(1)]: 0.01 }),
    summary: 'is slow: 200 ms per operation',
    relaxed: 0.3,
    within: [9, 7],
  },
  CephPoolFillingUp: {
    source: 'ceph',
    samples: (_, sum) => ({ 'rackwatch_ceph_pool_used_ratio{pool="rbd"}': 0.6 + (0.04 * sum) / 86_400 }),
    summary: 'and may fill up within 14 days',
    stepMinutes: 120,
    within: [4 * DAY, 2 * DAY],
  },
  OvnPacketsLost: {
    source: 'ovn',
    samples: (_, sum) => ({
      'ovn_vswitch_datapath_lookups_total{member="a",datapath="system",result="lost"}': 2 * sum,
    }),
    summary: 'Open vSwitch on a drops packets of new connections',
    relaxed: 3,
    within: [14, 7],
  },
  OvnControllerRecomputing: {
    source: 'ovn',
    samples: (_, sum) => ({ 'ovn_controller_flow_computations_total{member="a",kind="full"}': 2 * sum }),
    summary: 'ovn-controller of a repeatedly computes all flows',
    relaxed: 3,
    within: [14, 7],
  },
  OvnGatewayMoving: {
    source: 'ovn',
    samples: (_, sum) => ({ 'ovn_gateway_moves_total{network="lxd-net4"}': sum / 60 }),
    summary: 'the gateway of lxd-net4 has moved',
    relaxed: 40,
    within: [15, 34],
  },
  BgpdCrashing: {
    source: 'frr',
    samples: (_, sum) => ({ 'frr_bgp_start_time_seconds{router="a"}': 1e9 + sum }),
    summary: 'bgpd of a has started',
    relaxed: 40,
    within: [5, 34],
  },
  RpkiCachesGone: {
    source: 'frr',
    samples: (level) => ({
      'frr_rpki_cache_state{router="a",vrf="default",host="192.0.2.50",port="3323"}': 0,
      'frr_rpki_cache_state{router="a",vrf="default",host="192.0.2.51",port="3323"}': 1 - level,
    }),
    summary: 'a has no connection to any RPKI cache',
    within: [11, 4],
  },
  SwitchFcsErrors: {
    source: 'switch',
    samples: (_, sum) => ({ 'dot3StatsFCSErrors{switch="a",ifName="Gi1/0/3"}': sum / 6 }),
    summary: 'port Gi1/0/3 of a receives damaged frames',
    relaxed: 11,
    within: [18, 18],
  },
  SwitchDiscards: {
    source: 'switch',
    samples: (_, sum) => ({ 'ifOutDiscards{switch="a",ifName="Gi1/0/3"}': 100 * sum }),
    summary: 'port Gi1/0/3 of a drops frames because it is congested',
    relaxed: 110,
    within: [18, 18],
  },
  HaproxyErrors: {
    source: 'haproxy',
    samples: (_, sum) => ({
      'haproxy_frontend_http_responses_total{project="p",name="lb",proxy="www",code="5xx"}': sum,
    }),
    summary: '100 % of the responses of the frontend www are errors',
    relaxed: 1,
    within: [8, 8],
  },
  HaproxyQueue: {
    source: 'haproxy',
    samples: (level) => ({ 'haproxy_backend_current_queue{project="p",name="lb",proxy="www"}': 3 * level }),
    summary: 'requests to the backend www wait for a server',
    relaxed: 3,
    within: [6, 4],
  },
  UnboundServfail: {
    source: 'unbound',
    samples: (_, sum) => ({ 'unbound_answer_rcodes_total{project="p",name="ns",rcode="SERVFAIL"}': sum }),
    summary: '100 % of the responses of unbound in ns are failures',
    relaxed: 1,
    within: [14, 13],
  },
};
