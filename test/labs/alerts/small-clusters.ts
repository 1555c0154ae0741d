import { stringify } from 'yaml';
import { alertsFolder } from '../../alerts/shipped.ts';

/** State of a cluster for half an hour, and the expected number of alerts of one name. */
export interface Case {
  readonly name: string;
  /** A value, or values in promtool's notation. */
  readonly series: Readonly<Record<string, number | string>>;
  readonly alertname: string;
  readonly count: number;
  /** For trends: series have a sample every five minutes, and alerts count if they fire at any time in these hours. */
  readonly hours?: number;
}

/** Clusters that tolerate no loss of a member, permanently or temporarily. */
const losses = (members: number, resource: string, value: number | string = 0) =>
  Object.fromEntries(
    Array.from({ length: members }, (_, index) => [
      `rackwatch_survives_member_loss{member="m${index}",resource="${resource}"}`,
      value,
    ]),
  );
const NO_LONGER = '1x2 0x37';

const latency = (osd: number): string =>
  `rackwatch_ceph_osd_commit_latency_seconds{osd="${osd}",member="m${osd}",device_class="hdd"}`;

const notSurvivable = 'MemberLossNotSurvivable';
const osdSlow = 'CephOsdSlow';

const cases: readonly Case[] = [
  { name: 'the only member cannot be replaced', series: losses(1, 'memory'), alertname: notSurvivable, count: 0 },
  {
    name: 'two members have no majority without one',
    series: losses(2, 'ceph_quorum'),
    alertname: notSurvivable,
    count: 0,
  },
  {
    name: 'two members no longer have enough memory',
    series: losses(2, 'memory', NO_LONGER),
    alertname: notSurvivable,
    count: 2,
  },
  { name: 'two members never had enough memory', series: losses(2, 'memory'), alertname: notSurvivable, count: 0 },
  {
    name: 'three members no longer have a majority without one',
    series: losses(3, 'ceph_quorum', NO_LONGER),
    alertname: notSurvivable,
    count: 3,
  },
  { name: 'one of two OSDs is slow', series: { [latency(0)]: 0.2, [latency(1)]: 0.01 }, alertname: osdSlow, count: 1 },
  { name: 'the only OSD is slow', series: { [latency(0)]: 0.2 }, alertname: osdSlow, count: 0 },
];

const usage = (pool: string): string => `rackwatch_ceph_pool_used_ratio{pool="${pool}"}`;

/** The growing pools share a case, because promtool needs several seconds for each. */
const pools: readonly Case[] = [
  {
    name: 'a restore fills a pool to 60 % in twelve hours',
    series: { [usage('restored')]: '0+0.004167x143 0.6x624' },
    alertname: 'CephPoolFillingUp',
    count: 0,
    hours: 64,
  },
  {
    name: 'pools grow steadily, or with a nightly backup',
    series: {
      [usage('steady')]: '0.6+0.00014x768',
      [usage('backup-an-hour-late')]: '0.6x47 0.65x299 0.7x275 0.75x144',
      [usage('old-backup-deleted-later')]: '0.6x47 0.68x47 0.65x239 0.73x47 0.7x239 0.78x47 0.75x96',
    },
    alertname: 'CephPoolFillingUp',
    count: 3,
    hours: 64,
  },
];

const events = (kind: string, instance = 'a'): string =>
  `bmc_sel_events_total{member="m0",kind="${kind}",instance="${instance}"}`;

const eventLogs: readonly Case[] = Object.entries({ BmcMemoryErrors: 'memory', BmcLogCritical: 'processor' }).flatMap(
  ([alertname, kind]) =>
    (
      [
        ['an old event', { [events(kind)]: 1 }, 0],
        ['an old event and failed scrapes', { [events(kind)]: '1x9 stale _x9 1x20' }, 0],
        ['an event while scrapes fail', { [events(kind)]: '1x9 stale _x9 2x20' }, 1],
        ['a cleared log', { [events(kind)]: '5x9 0x30' }, 0],
        ['a log that is cleared and has a new event at the next scrape', { [events(kind)]: '5x9 1x30' }, 1],
        ['replicas that started to count at different times', { [events(kind)]: 70, [events(kind, 'b')]: 0 }, 0],
      ] as const
    ).map(([name, series, count]) => ({ name: `${alertname} with ${name}`, series, alertname, count })),
);

const firstMemoryEvent: Case = {
  name: 'the counter of memory events appears with the first event',
  series: { [events('fan')]: 0, [events('memory')]: '_x10 1x30' },
  alertname: 'BmcMemoryErrors',
  count: 1,
};

/** Both series exist for five minutes. promtool fails if a rule cannot be evaluated during that time. */
const renamedManufacturer: Case = {
  name: 'a BMC reports its manufacturer as HPE instead of HP after an update',
  series: {
    'bmc_info{member="m0",protocol="ipmi",manufacturer="HP",product="DL360",firmware="2.78"}': '1x20',
    'bmc_info{member="m0",protocol="redfish",manufacturer="HPE",product="DL360",firmware="iLO 5 v2.78"}': '_x21 1x19',
    'bmc_firmware_info{member="m0",component="BIOS",version="U32 v2.90"}': 1,
  },
  alertname: 'BmcFirmwareDiffers',
  count: 0,
};

function firing(alertname: string, hours: number | undefined): string {
  const selector = `ALERTS{alertname="${alertname}", alertstate="firing"}`;
  return hours ? `max_over_time(${selector}[${hours}h])` : selector;
}

/** A file for `promtool test rules`. */
export const ruleTestsOf = (cases: readonly Case[], ruleFiles: readonly string[]): string =>
  stringify({
    rule_files: ruleFiles.map((file) => `${alertsFolder}rules/${file}.yml`),
    evaluation_interval: '1m',
    tests: cases.map(({ alertname, count, hours, name, series }) => ({
      name,
      interval: hours ? '5m' : '1m',
      input_series: Object.entries(series).map(([text, value]) => ({
        series: text,
        values: typeof value === 'number' ? `${value}x40` : value,
      })),
      promql_expr_test: [
        {
          expr: `count(${firing(alertname, hours)}) or vector(0)`,
          eval_time: hours ? `${hours}h` : '35m',
          exp_samples: [{ labels: '{}', value: count }],
        },
      ],
    })),
  });

/** Clusters of one to five members, in which "several" and "the others" mean different numbers, and their histories. */
export const smallClusters = (): string =>
  ruleTestsOf([...cases, ...pools, ...eventLogs, firstMemoryEvent, renamedManufacturer], ['insights', 'ceph', 'bmc']);
