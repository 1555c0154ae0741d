import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';
import { families as lxdFamilies } from '../../src/demo/lxd/families.ts';
import type { Metric } from '../../src/engine/metric.ts';
import { insights } from '../../src/insights/index.ts';
import { coreFamilies } from '../../src/sources/ceph/native-families.ts';
import { sources } from '../../src/sources/index.ts';
import { selfMetrics } from '../../src/telemetry/self-metrics.ts';
import { expectationMetrics } from '../../src/verdict/expectations/expectations.ts';
import { labelsOf } from './promql.ts';

/** All series that rules and dashboards may use, with their possible labels. */
export type Catalogue = ReadonlyMap<string, ReadonlySet<string>>;

/** Labels that Prometheus adds. */
const ADDED = ['instance', 'job', 'cluster'];

const suffixes: Readonly<Record<string, readonly string[]>> = {
  histogram: ['_bucket', '_sum', '_count'],
  summary: ['_sum', '_count'],
};

/** Metrics of Prometheus and Alertmanager, which labs compare with real ones. */
export const serverFamilies: Readonly<Record<string, readonly string[]>> = {
  up: ['exporter'],
  ALERTS: [
    'alertname',
    'alertstate',
    'severity',
    'component',
    'member',
    'project',
    'name',
    'psu',
    'id',
    'absent',
    'maintenance',
    'outage',
  ],
  prometheus_rule_evaluation_failures_total: ['rule_group'],
  prometheus_notifications_dropped_total: ['alertmanager'],
  prometheus_config_last_reload_successful: [],
  alertmanager_config_last_reload_successful: [],
  alertmanager_cluster_members: [],
  alertmanager_notification_requests_total: ['integration', 'receiver_name'],
  alertmanager_notification_requests_failed_total: ['integration', 'receiver_name'],
  alertmanager_notifications_total: ['integration', 'receiver_name'],
  alertmanager_notifications_failed_total: ['integration', 'receiver_name', 'reason'],
};

/** Metrics of node_exporter on the members. */
const nodeFamilies: Readonly<Record<string, readonly string[]>> = {
  node_cpu_seconds_total: ['member', 'cpu', 'mode'],
  node_disk_read_bytes_total: ['member', 'device'],
  node_disk_written_bytes_total: ['member', 'device'],
  node_memory_MemAvailable_bytes: ['member'],
  node_memory_MemTotal_bytes: ['member'],
  node_zfs_arc_c_min: ['member'],
  node_zfs_arc_size: ['member'],
  node_nf_conntrack_entries: ['member'],
  node_nf_conntrack_entries_limit: ['member'],
  node_nf_conntrack_stat_insert_failed: ['member'],
  node_filesystem_avail_bytes: ['member', 'device', 'fstype', 'mountpoint'],
  node_filesystem_readonly: ['member', 'device', 'fstype', 'mountpoint'],
  node_filesystem_size_bytes: ['member', 'device', 'fstype', 'mountpoint'],
  node_timex_maxerror_seconds: ['member'],
  node_timex_sync_status: ['member'],
  node_zfs_zpool_state: ['member', 'zpool', 'state'],
  node_md_disks: ['member', 'device', 'state'],
  node_md_disks_required: ['member', 'device'],
  node_network_receive_errs_total: ['member', 'device'],
};

/** Metrics of the process, which has a separate registry. */
const processFamilies: Readonly<Record<string, readonly string[]>> = {
  process_cpu_seconds_total: [],
  process_resident_memory_bytes: [],
  rackwatch_http_request_duration_seconds_sum: ['route', 'code'],
  rackwatch_http_request_duration_seconds_count: ['route', 'code'],
};

export function ownMetrics(): readonly Metric<string>[] {
  const collected = sources.flatMap((source) => source.collectors.flatMap(({ metrics }) => metrics));
  return [...collected, ...insights.flatMap(({ metrics }) => metrics), ...selfMetrics, ...expectationMetrics];
}

/** Labels of LXD's families by prefix. `type` is a label of LXD. */
function lxdLabels(name: string): readonly string[] {
  const instance = ['name', 'project', 'type', 'member'];
  if (/^lxd_(go_|operations|warnings|uptime)/.test(name)) return ['member'];
  if (name.startsWith('lxd_api_')) return ['entity_type', 'result', 'member'];
  if (name === 'lxd_instances') return ['project', 'type', 'member'];
  if (name.startsWith('lxd_cpu_seconds')) return [...instance, 'cpu', 'mode'];
  if (/^lxd_(disk|network|filesystem)_/.test(name)) return [...instance, 'device', 'fstype', 'mountpoint'];
  return instance;
}

const fixtures = fileURLToPath(new URL('../sources/ceph/fixtures/', import.meta.url));

/** Labels of Ceph's families from recorded pages of real managers. Families that are on none of them have no labels. */
function cephLabels(): Map<string, Set<string>> {
  const found = new Map<string, Set<string>>(coreFamilies.map((name) => [name, new Set()]));
  for (const version of readdirSync(fixtures, { withFileTypes: true }).filter((entry) => entry.isDirectory())) {
    for (const file of readdirSync(`${fixtures}${version.name}`).filter((name) => name.endsWith('.prom'))) {
      const text = readFileSync(`${fixtures}${version.name}/${file}`, 'utf8');
      for (const [, name = '', labels = ''] of text.matchAll(/^(ceph_\w+)(?:\{(.*)\})? /gm)) {
        const known = found.get(name) ?? new Set();
        for (const [, label = ''] of labels.matchAll(/(\w+)="/g)) known.add(label);
        found.set(name, known);
      }
    }
  }
  return found;
}

interface RuleFile {
  readonly groups: readonly {
    readonly rules: readonly { readonly record?: string; readonly expr: string; readonly labels?: object }[];
  }[];
}

function recorded(catalogue: Map<string, ReadonlySet<string>>): void {
  const folder = new URL('../../alerts/rules/', import.meta.url);
  for (const file of readdirSync(folder).filter((name) => !name.startsWith('compat-'))) {
    const { groups } = parse(readFileSync(new URL(file, folder), 'utf8'), { maxAliasCount: -1 }) as RuleFile;
    for (const { expr, labels = {}, record } of groups.flatMap(({ rules }) => rules)) {
      if (record !== undefined)
        catalogue.set(record, labelsOf(expr, catalogue).labels.union(new Set(Object.keys(labels))));
    }
  }
}

/** Reads the metrics from the code, so that renamed ones are detected. */
export function buildCatalogue(): Catalogue {
  const catalogue = new Map<string, ReadonlySet<string>>();
  const add = (name: string, labels: Iterable<string>) =>
    catalogue.set(name, new Set([...(catalogue.get(name) ?? []), ...labels, ...ADDED]));
  for (const { labels, name, type } of ownMetrics()) {
    for (const suffix of suffixes[type] ?? [''])
      add(`${name}${suffix}`, suffix === '_bucket' ? [...labels, 'le'] : labels);
  }
  for (const [name] of lxdFamilies) {
    add(name, lxdLabels(name));
    // Incus has all metrics of LXD 5.0 with the same labels.
    add(name.replace(/^lxd_/, 'incus_'), lxdLabels(name));
  }
  for (const [name, labels] of cephLabels()) add(name, labels);
  for (const [name, labels] of Object.entries({ ...serverFamilies, ...nodeFamilies, ...processFamilies }))
    add(name, labels);
  recorded(catalogue);
  return catalogue;
}
