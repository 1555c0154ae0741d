import { parse } from 'yaml';
import type { Config } from '../../config/schema.ts';
import { hasFleet } from '../alerts/rule-settings.ts';
import { programLogins } from './monitoring-logins.ts';
import { OWN_RULES_FOLDER } from './own-rules.ts';
import { openAccess, type ScrapeAccess } from './scrape-access.ts';
import { readShipped, toYamlFile } from './shipped.ts';
import type { Site } from './site.ts';
import type { GeneratedFile } from './written-files.ts';

interface Job {
  readonly job_name: string;
  readonly http_sd_configs?: readonly { readonly url: string }[];
  readonly relabel_configs?: readonly object[];
}

interface PrometheusConfig {
  readonly global: {
    readonly scrape_interval: string;
    readonly scrape_timeout: string;
    readonly external_labels: Readonly<Record<string, string>>;
  };
  readonly rule_files: readonly string[];
  readonly alerting: { readonly alertmanagers: readonly object[] };
  readonly scrape_configs: readonly Job[];
}

const SHIPPED_ADDRESS = '127.0.0.1:9947';

/** The other jobs scrape Prometheus and Alertmanager. */
const clusterJobs = ['rackwatch', 'bmc', 'node'];

function readPrometheusConfig(name: string, address: string): PrometheusConfig {
  const withAddress = (_key: unknown, value: unknown) =>
    typeof value === 'string' ? value.replace(SHIPPED_ADDRESS, address) : value;
  return parse(readShipped(`alerts/${name}`), withAddress) as PrometheusConfig;
}

const withClusterLabel = (job: Job, cluster: string): Job => ({
  ...job,
  relabel_configs: [...(job.relabel_configs ?? []), { target_label: 'cluster', replacement: escapeDollars(cluster) }],
});

/** Fits a job that asks rackwatch for its targets to the configured sources. Without its source, it is omitted. */
function forSources(job: Job, sources: Config['sources']): readonly Job[] {
  if (!job.http_sd_configs) return [job];
  if (job.job_name === 'bmc' && !hasFleet(sources)) return [];
  const isIncus = sources['incus'] && !sources['lxd'];
  const discoveries = job.http_sd_configs
    .map((entry) => (isIncus ? { ...entry, url: entry.url.replace('/lxd?', '/incus?') } : entry))
    .filter(({ url }) => sources[/\/service-discovery\/(\w+)/.exec(url)?.[1] ?? '']);
  return discoveries.length > 0 ? [{ ...job, http_sd_configs: discoveries }] : [];
}

/** Only requests to rackwatch get the login: the job `node` uses it for its discovery, but not for its targets. */
function withAccess(job: Job, { keys }: ScrapeAccess): Job {
  const toDiscovery = ({ url, ...entry }: { readonly url: string }) => ({
    url: keys.tls_config ? url.replace(/^http:/, 'https:') : url,
    ...entry,
    ...keys,
  });
  return {
    ...job,
    ...(['rackwatch', 'bmc'].includes(job.job_name) && { ...(keys.tls_config && { scheme: 'https' }), ...keys }),
    ...(job.http_sd_configs && { http_sd_configs: job.http_sd_configs.map(toDiscovery) }),
  };
}

const withOwnLogin = (job: Job) =>
  job.job_name === 'prometheus' || job.job_name === 'alertmanager'
    ? { ...job, basic_auth: programLogins[job.job_name] }
    : job;

/** Prometheus expands `$NAME` in replacements and external labels. */
const escapeDollars = (text: string): string => text.replaceAll('$', () => '$$');

interface Contents {
  readonly rules: readonly GeneratedFile[];
  readonly isGuest?: boolean;
  readonly access?: ScrapeAccess;
}

/** A shipped configuration with the address of rackwatch and the name of the cluster. */
export function renderPrometheus(
  name: string,
  { links, sources }: Config,
  { address, cluster }: Site,
  { access = openAccess, isGuest, rules }: Contents,
): GeneratedFile {
  const shipped = readPrometheusConfig(name, address);
  // With `links.cluster`, the pages select series by this label, and queries do not see external labels. The rules of a
  // guest select by it too.
  const needsLabel = ({ job_name }: Job) => (links.cluster !== undefined || isGuest) && clusterJobs.includes(job_name);
  const config = {
    ...shipped,
    global: {
      ...shipped.global,
      external_labels: { ...shipped.global.external_labels, cluster: escapeDollars(cluster) },
    },
    rule_files: [...rules.map(({ path }) => path), `${OWN_RULES_FOLDER}/*.yml`],
    alerting: {
      ...shipped.alerting,
      alertmanagers: shipped.alerting.alertmanagers.map((entry) => ({
        ...entry,
        basic_auth: programLogins.alertmanager,
      })),
    },
    scrape_configs: shipped.scrape_configs
      .flatMap((job) => forSources(job, sources))
      .map((job) => withOwnLogin(withAccess(job, access)))
      .map((job) => (needsLabel(job) ? withClusterLabel(job, cluster) : job)),
  };
  return { path: name, text: toYamlFile(config) };
}

/** The job for a Prometheus that has its own global intervals. The README has it too. */
export function guestJob(address: string, access: ScrapeAccess): Job {
  const { global, scrape_configs: jobs } = readPrometheusConfig('prometheus.yml', address);
  const { job_name, ...keys } = jobs.find((job) => job.job_name === 'rackwatch') as Job;
  const timing = { scrape_interval: global.scrape_interval, scrape_timeout: global.scrape_timeout };
  return withAccess({ job_name, ...timing, ...keys }, access);
}

/** The entries for a Prometheus that also serves others, and may already scrape node_exporter. */
export const prometheusAdditions = (rulesFolder: string, { address, cluster }: Site, access: ScrapeAccess): object => ({
  rule_files: [`${rulesFolder}/*.yml`],
  scrape_configs: [withClusterLabel(guestJob(address, access), cluster)],
});
