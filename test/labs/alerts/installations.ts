import { stringify } from 'yaml';
import { alertsFolder } from '../../alerts/shipped.ts';
import { type Case, ruleTestsOf } from './small-clusters.ts';

/** File systems of two hosts whose node_exporter has no label `member`. The first is full. */
const hosts = {
  'node_filesystem_size_bytes{instance="a:9100",device="sda",fstype="ext4",mountpoint="/"}': 100,
  'node_filesystem_avail_bytes{instance="a:9100",device="sda",fstype="ext4",mountpoint="/"}': 2,
  'node_filesystem_size_bytes{instance="b:9100",device="sda",fstype="ext4",mountpoint="/"}': 100,
  'node_filesystem_avail_bytes{instance="b:9100",device="sda",fstype="ext4",mountpoint="/"}': 60,
};

/** Series of two rackwatch processes with different labels of their targets. */
const fromTwo = (name: string, labels: string, value: number | string) =>
  Object.fromEntries(['a', 'b'].map((host) => [`${name}{instance="${host}",host="${host}",${labels}}`, value]));

/** A series of LXD until minute 20, and the same series of Incus afterwards. */
const migrated = (name: string, labels: string, value: number) => ({
  [`lxd_${name}{${labels}}`]: `${value}x20 stale`,
  [`incus_${name}{${labels}}`]: `_x20 ${value}x20`,
});

const cases: readonly Case[] = [
  {
    name: 'rackwatch is down, and shares its job with an exporter that answers',
    series: {
      'up{job="node",instance="a:9100"}': 1,
      'up{job="node",instance="a:9947"}': '1x9 0x30',
      'rackwatch_build_info{job="node",instance="a:9947"}': '1x9 stale',
    },
    alertname: 'RackwatchDown',
    count: 1,
  },
  {
    name: 'an exporter is down that shares its job with rackwatch',
    series: {
      'up{job="node",instance="a:9100"}': '1x9 0x30',
      'up{job="node",instance="a:9947"}': 1,
      'rackwatch_build_info{job="node",instance="a:9947"}': 1,
    },
    alertname: 'RackwatchReplicaDown',
    count: 0,
  },
  {
    // promtool also fails if a rule cannot be evaluated.
    name: 'two rackwatch processes have different labels, MemberVersionsDiffer',
    series: {
      ...fromTwo('lxd_cluster_member_info', 'member="m",architecture="x86_64"', 1),
      ...fromTwo('lxd_cluster_member_software_info', 'member="m",version="6.9",kernel="6.8",os="Ubuntu"', 1),
    },
    alertname: 'MemberVersionsDiffer',
    count: 0,
  },
  { name: 'hosts have no label member', series: hosts, alertname: 'HostDiskNearlyFull', count: 1 },
  {
    name: 'Incus has replaced LXD, and an agent has been missing since',
    series: {
      ...migrated('instance_agent_up', 'project="p",name="j"', 1),
      ...migrated('memory_OOM_kills_total', 'project="p",name="j"', 0),
      ...migrated('network_receive_bytes_total', 'project="p",name="j",device="eth0"', 7),
      ...migrated('link_receive_bytes_total', 'member="a",device="eth0",role="mesh"', 7),
      ...migrated('link_transmit_bytes_total', 'member="a",device="eth0",role="mesh"', 7),
      'lxd_instance_agent_up{project="p",name="i"}': '1x3 0x40',
    },
    alertname: 'InstanceAgentGone',
    count: 1,
  },
];

/** Tests for promtool with other setups than the shipped files. */
export const installations = (): string => ruleTestsOf(cases, ['rackwatch', 'lxd', 'hosts']);

/** Series during an hour, and the number of alerts that match `alerts` and fire at any time of it. */
interface History {
  readonly name: string;
  readonly scrapeSeconds: number;
  readonly series: Readonly<Record<string, string>>;
  readonly alerts: string;
  readonly count: number;
}

const upOf = (instance: string, cluster = 'rack1') => `up{job="rackwatch",instance="${instance}",cluster="${cluster}"}`;

const failedScrapes = [15, 60, 120].flatMap((scrapeSeconds): History[] => {
  const hour = (isUp: (minute: number, scrape: number) => boolean) =>
    Array.from({ length: 3600 / scrapeSeconds + 1 }, (_, scrape) =>
      Number(isUp((scrape * scrapeSeconds) / 60, scrape)),
    ).join(' ');
  const outage = (minutes: number) => hour((minute) => minute < 16 || minute >= 16 + minutes);
  const lossy = hour((_, scrape) => scrape % 4 !== 3);
  const history = (name: string, count: number, series: History['series']) => ({
    name: `${name}, scraped every ${scrapeSeconds} s`,
    scrapeSeconds,
    series,
    alerts: 'alertname="RackwatchScrapesFailing"',
    count,
  });
  return [
    ...[4, 8, 11, 20].map((minutes) => history(`an outage of ${minutes} minutes`, 0, { [upOf('a')]: outage(minutes) })),
    history('one of two replicas loses every fourth scrape', 1, { [upOf('a')]: lossy, [upOf('b')]: hour(() => true) }),
    history('every fourth scrape is lost after an outage', 1, {
      [upOf('a')]: hour((minute, scrape) => minute >= 5 && scrape % 4 !== 3),
    }),
    history('every fourth scrape is lost, and another cluster is down', 1, {
      [upOf('a')]: lossy,
      [upOf('b', 'rack2')]: hour(() => false),
    }),
  ];
});

/** A clock for which the kernel's sync status is not set. */
const clock = (name: string, maxErrorSeconds: number, count: number): History => ({
  name,
  scrapeSeconds: 60,
  series: {
    'node_timex_sync_status{instance="a:9100"}': '0x60',
    'node_timex_maxerror_seconds{instance="a:9100"}': `${maxErrorSeconds}x60`,
  },
  alerts: 'alertname="HostClockFree"',
  count,
});

/** A cluster whose scrapes succeed while it is a target of Prometheus. */
const scraped = (cluster: string, values: string) => ({
  [upOf('a', cluster)]: values,
  [`rackwatch_build_info{job="rackwatch",instance="a",cluster="${cluster}"}`]: values,
  [`rackwatch_target_up{job="rackwatch",instance="a",cluster="${cluster}",source="lxd",target="cluster"}`]: values,
});

const endedCluster = (name: string, others: History['series']): History => ({
  name,
  scrapeSeconds: 60,
  series: { ...scraped('rack1', '1x20 stale'), ...others },
  alerts: 'alertname=~"RackwatchDown|RackwatchReplicaDown"',
  count: 0,
});

const histories: readonly History[] = [
  ...failedScrapes,
  clock('chrony synchronises the clock without rtcsync', 0.012, 0),
  clock('nothing synchronises the clock', 16, 1),

  endedCluster('a cluster is renamed', scraped('berlin', '_x21 1x39')),
  endedCluster('one of two clusters is removed', scraped('berlin', '1x60')),
  endedCluster('the only cluster is removed', {}),
];

/** Tests for promtool of alerts that must fire, or must not fire even briefly, after a change. */
export const changes = (): string =>
  stringify({
    rule_files: ['rackwatch', 'hosts'].map((file) => `${alertsFolder}rules/${file}.yml`),
    evaluation_interval: '30s',
    tests: histories.map(({ alerts, count, name, scrapeSeconds, series }) => ({
      name,
      interval: `${scrapeSeconds}s`,
      input_series: Object.entries(series).map(([text, values]) => ({ series: text, values })),
      promql_expr_test: [
        {
          expr: `count(max_over_time(ALERTS{${alerts}, alertstate="firing"}[1h])) or vector(0)`,
          eval_time: '1h',
          exp_samples: [{ labels: '{}', value: count }],
        },
      ],
    })),
  });
