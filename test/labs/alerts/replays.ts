import { stringify } from 'yaml';
import { withTexts } from '../../alerts/alert-texts.ts';
import {
  alerts,
  casesOf,
  firstFiringOf,
  type LabelSet,
  type RuleTest,
  readTestFile,
  resolveRecordings,
  secondsOf,
  valueAt,
} from '../../alerts/shipped.ts';

type Series = RuleTest['input_series'][number];

/** A file of `alerts/tests` with additional clusters in all its tests. Their alerts must have the same texts. */
export async function replay(file: string): Promise<string> {
  const { tests, ...settings } = await withTexts(readTestFile(file));
  return stringify({ ...settings, tests: tests.map(withUnrelatedSeries) });
}

/** Alerts that fire once per Prometheus, independent of the number of clusters. */
const OF_PROMETHEUS = 'Watchdog';

/** Alerts whose text contains a number of events or lost scrapes, which depends on the clusters. */
const counting = new Set(
  alerts
    .filter(({ expr }) => /\b(increase|changes)\(/.test(resolveRecordings(expr)) || expr.includes('success_ratio15m'))
    .map(({ alert }) => alert),
);

/** Clusters with the same fault, and their scrapes at that time. */
const faultyClusters: Readonly<Record<string, (series: Series, test: RuleTest) => string>> = {
  lossy: ({ values }, { name }) => (counting.has(name) ? values : withLostScrapes(values)),
  restarted: withRestart,
};

/**
 * Adds a healthy cluster, one in which every fourth scrape fails, and one whose rackwatch restarts. Each fault must be
 * reported for its own cluster. Also adds, for each label, a healthy copy of the faulty thing that only differs in this
 * label.
 */
function withUnrelatedSeries(test: RuleTest): RuleTest {
  const hasClusters = test.input_series.some(({ series }) => series.includes('cluster="'));
  // Some tests cover only one case: they test an expression, or start with the fault.
  const [first] = casesOf(test);
  const isEpisode = first !== undefined && first.firing.length === 0;
  if (hasClusters || test.name === OF_PROMETHEUS || !isEpisode) return test;
  const clusters = Object.entries(faultyClusters);
  return {
    ...test,
    input_series: [
      ...test.input_series.flatMap((input) => [
        input,
        ...clusters.map(([cluster, change]) => ({
          series: inCluster(input.series, cluster),
          values: change(input, test),
        })),
        ...healthyCopy(input, inCluster(input.series, 'healthy')),
      ]),
      ...twins(test),
      ...clusters.flatMap(([cluster, change]) =>
        pagesOf(test).map((input) => {
          const values = change(input, test);
          const isUp = /^up\b/.test(input.series);
          return { series: inCluster(input.series, cluster), values: isUp ? values.replaceAll('stale', '0') : values };
        }),
      ),
    ],
    alert_rule_test: (test.alert_rule_test ?? []).map((expectation) => ({
      ...expectation,
      exp_alerts: expectation.exp_alerts.flatMap((alert) => [
        alert,
        ...clusters.map(([cluster]) => ({ ...alert, exp_labels: labelsIn(cluster, alert.exp_labels) })),
      ]),
    })),
    promql_expr_test: test.promql_expr_test.map((expectation) => ({
      ...expectation,
      exp_samples: expectation.exp_samples.flatMap((sample) => [
        sample,
        ...clusters.map(([cluster]) => ({ ...sample, labels: sampleIn(cluster, sample.labels) })),
      ]),
    })),
  };
}

/** The labels of the same alert in another cluster. The `instance` of an outage starts with its cluster. */
const labelsIn = (cluster: string, labels: LabelSet): LabelSet =>
  labels['outage'] ? { ...labels, cluster, instance: `${cluster}/${labels['instance']}` } : { ...labels, cluster };

const sampleIn = (cluster: string, labels: string): string =>
  inCluster(labels.replace(/instance="(?=.*outage=")/, `$&${cluster}/`), cluster);

/** Series of every page of rackwatch, which rules need to distinguish a lost scrape from an ended series. */
function pagesOf({ input_series }: RuleTest): readonly Series[] {
  if (input_series.some(({ series }) => /^(up|rackwatch_build_info)\b/.test(series))) return [];
  const values = `1x${Math.max(...input_series.map(({ values: samples }) => countOf(samples))) - 1}`;
  const members = new Set(input_series.flatMap(({ series }) => /[{,]member="([^"]+)"/.exec(series)?.[1] ?? []));
  const bmcs = [...members].map((member) => `bmc_up{member="${member}"}`);
  const known = new Set(input_series.map(({ series }) => series.replace(/\{.*/, '')));
  const scraped = new Set(input_series.flatMap(({ series }) => /(?:job="[^"]+",)?instance="[^"]+"/.exec(series) ?? []));
  const ups = [...scraped].map((labels) => `up{${labels}}`);
  const names = ['up', 'rackwatch_build_info', ...ups, ...(known.has('bmc_up') ? [] : bmcs)];
  if (known.has('rackwatch_alert')) names.push('rackwatch_replica_rank');
  return names.map((series) => ({ series, values }));
}

/** Labels that describe a thing but do not identify it, or that rules compare. */
const describing: Readonly<Record<string, readonly string[]>> = {
  CephOsdSlow: ['osd', 'member', 'device_class'],
  BmcFirmwareDiffers: ['manufacturer', 'product'],
  SwitchNeighborChanged: ['neighbor', 'neighbor_port'],
  MemberLossNotSurvivable: ['member'],
};

/**
 * Returns copies of all series of the thing in their initial state, with another value of one identifying label each.
 */
function twins(test: RuleTest): readonly Series[] {
  const { input_series, name } = test;
  const expectedLabels = casesOf(test).flatMap(({ firing }) => firing);
  const pairs = expectedLabels
    .flatMap((labels) => Object.entries(labels))
    .filter(([label]) => input_series[0]?.series.includes(`${label}="`) && !describing[name]?.includes(label));
  const texts = new Set(pairs.map(([label, value]) => `${label}="${value}"`));
  const known = new Set(input_series.map(({ series }) => series));
  const copies = [...texts].flatMap((text) =>
    input_series.flatMap((input) => {
      const hasLabel = input.series.includes(`{${text}`) || input.series.includes(`,${text}`);
      return hasLabel ? healthyCopy(input, input.series.replace(text, text.replace(/"$/, '-twin"'))) : [];
    }),
  );
  return copies.filter(({ series }) => !known.has(series) && known.add(series));
}

/** A constant time is after the end of every test. */
const FAR_SECONDS = 1e9;

/** The series under another name, always with its first value. */
function healthyCopy({ series, values }: Series, name: string): readonly Series[] {
  const first = valueAt(values, 0);
  if (first === undefined) return [];
  const value = /_timestamp_seconds\b/.test(series) ? first + FAR_SECONDS : first;
  return [{ series: name, values: `${value}x${countOf(values) - 1}` }];
}

const withLostScrapes = (values: string): string =>
  Array.from({ length: countOf(values) }, (_, i) => (i % 4 === 3 ? 'stale' : (valueAt(values, i) ?? 'stale'))).join(
    ' ',
  );

/** A scrape fails just before the alert fires, and rackwatch's own counters restart. */
function withRestart({ series, values }: Series, test: RuleTest): string {
  const { interval, name } = test;
  const at = Math.floor((firstFiringOf(test)?.seconds ?? 0) / secondsOf(interval)) - 1;
  const before = /^rackwatch_\w+_total\b/.test(series) ? (valueAt(values, at) ?? 0) : 0;
  return Array.from({ length: countOf(values) }, (_, i) => {
    const value = valueAt(values, i);
    if (value === undefined || (i === at && !counting.has(name))) return 'stale';
    return i < at ? value : value - before;
  }).join(' ');
}

function inCluster(series: string, cluster: string): string {
  const [, name = '', labels = ''] = /^([^{]*)\{?(.*?)\}?$/s.exec(series) ?? [];
  return `${name}{cluster="${cluster}"${labels && ','}${labels}}`;
}

/** Number of samples in promtool's notation. */
const countOf = (values: string): number =>
  values.split(' ').reduce((sum, part) => {
    const times = /x(\d+)$/.exec(part)?.[1];
    if (times === undefined) return sum + 1;
    return sum + Number(times) + (part.startsWith('_') ? 0 : 1);
  }, 0);
