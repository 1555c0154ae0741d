import { loadLinkOptions } from '../../config/monitoring-access.ts';
import type { Config } from '../../config/schema.ts';
import { JsonApi, readRange } from '../../protocols/prometheus/api.ts';

/** Native series that Prometheus gets from rackwatch and from other jobs. */
export interface Duplicate {
  readonly source: string;
  /** The other jobs. */
  readonly jobs: readonly string[];
  readonly remedy: string;
}

const TIMEOUT_MS = 5000;

const SELECT_A_JOB =
  "rackwatch's dashboards are not affected, but your own queries count both copies unless they select a job";

/** One family that stands for each source, and the labels that tell its objects from those of another cluster. */
const relayedFamilies = [
  {
    source: 'ceph',
    family: 'ceph_mon_metadata',
    identity: 'ceph_daemon, public_addr',
    remedy: "That breaks Ceph's own dashboards and alerts. Remove `families: true` from sources.ceph.collectors",
  },
  { source: 'lxd', family: 'lxd_procs_total', identity: 'project, name', remedy: SELECT_A_JOB },
  { source: 'incus', family: 'incus_procs_total', identity: 'project, name', remedy: SELECT_A_JOB },
  { source: 'frr', family: 'frr_bgp_peer_state', identity: 'local_as, peer, peer_as', remedy: SELECT_A_JOB },
] as const;

async function findOtherJobs(api: JsonApi, family: string, identity: string, nowMs: number): Promise<string[]> {
  const ofRackwatch = 'on (job, instance) rackwatch_target_up';
  const expr = `group by (job) ((${family} unless ${ofRackwatch}) and on (${identity}) (${family} and ${ofRackwatch}))`;
  const range = { expr, fromMs: nowMs, toMs: nowMs, stepMs: 1000 };
  const series = await readRange(api, range, AbortSignal.timeout(TIMEOUT_MS));
  return series.map(({ labels }) => labels['job'] ?? '').toSorted();
}

/** Empty if no Prometheus is configured or it does not answer. */
export async function findDuplicates(config: Config, nowMs: number): Promise<readonly Duplicate[]> {
  const { links, sources } = config;
  if (!links.prometheus) return [];
  const api = new JsonApi({ url: links.prometheus, ...loadLinkOptions(config, 'prometheus') });
  const searches = relayedFamilies
    .filter(({ source }) => sources[source])
    .map(async ({ family, identity, remedy, source }) => {
      const jobs = await findOtherJobs(api, family, identity, nowMs).catch(() => []);
      return { source, jobs, remedy };
    });
  const results = await Promise.all(searches).finally(() => api.close());
  return results.filter(({ jobs }) => jobs.length > 0);
}
