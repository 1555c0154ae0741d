import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { readShipped } from '../alerts/shipped.ts';

interface Job {
  readonly job_name: string;
  readonly static_configs?: readonly { readonly targets: readonly string[] }[];
  readonly http_sd_configs?: readonly { readonly url: string }[];
  readonly relabel_configs?: readonly object[];
}

interface Configuration {
  readonly global: { readonly external_labels: Readonly<Record<string, string>> };
  readonly rule_files: readonly string[];
  readonly alerting: object;
  readonly scrape_configs: readonly Job[];
}

const single = parse(readShipped('prometheus.yml')) as Configuration;
const pair = parse(readShipped('prometheus-ha.yml')) as Configuration;

/** Ports of the single process, and of the second one of the pair. */
const secondPorts: Readonly<Record<string, string>> = { 9947: '9948', 9090: '9091', 9093: '9095' };

const pairOf = (address: string): string[] => [
  address,
  address.replace(/(?<=127\.0\.0\.1:)\d{4}/, (port) => secondPorts[port] ?? ''),
];

test('a pair has two targets for each one of the single setup, and the same rules', () => {
  expect(pair.rule_files).toEqual(single.rule_files);
  expect(pair.global).toEqual({
    ...single.global,
    external_labels: { ...single.global.external_labels, replica: expect.stringMatching(/^\$\{REPLICA\}$/) },
  });
  for (const [index, job] of single.scrape_configs.entries()) {
    const { relabel_configs: pairRelabelling, ...pairJob } = pair.scrape_configs[index] as Job;
    const { relabel_configs: relabelling, ...singleJob } = job;
    expect(pairJob).toEqual({
      ...singleJob,
      ...(singleJob.static_configs && {
        static_configs: [
          { ...singleJob.static_configs[0], targets: singleJob.static_configs[0]?.targets.flatMap(pairOf) },
        ],
      }),
      ...(singleJob.http_sd_configs && {
        http_sd_configs: singleJob.http_sd_configs.flatMap((discovery) =>
          pairOf(discovery.url).map((url) => ({ ...discovery, url })),
        ),
      }),
    });
    if (job.job_name !== 'bmc') expect(pairRelabelling).toEqual(relabelling);
  }
  expect(pair.scrape_configs).toHaveLength(single.scrape_configs.length);
});

test('alerts lack the label that distinguishes the two Prometheus, and both send to both Alertmanagers', () => {
  expect(pair.alerting).toEqual({
    alert_relabel_configs: [{ action: 'labeldrop', regex: 'replica' }],
    alertmanagers: [{ static_configs: [{ targets: pairOf('127.0.0.1:9093') }] }],
  });
});

test('each rackwatch probes the BMCs of a fleet, with its own name as label', () => {
  const bmcJob = (config: Configuration) => config.scrape_configs.find(({ job_name }) => job_name === 'bmc');
  const relabelling = bmcJob(single)?.relabel_configs ?? [];
  expect(bmcJob(pair)?.relabel_configs).toEqual([
    ...relabelling.slice(0, -2),
    { source_labels: ['__meta_url'], regex: 'https?://([^/]+)/.*', target_label: '__address__' },
    { source_labels: ['__param_target', '__address__'], separator: ' by ', target_label: 'instance' },
  ]);
});
