import { codeOf, type ErrorCode } from '../../engine/errors.ts';
import { decodePerfDump } from '../../protocols/ceph/admin-socket/osd-counters.ts';
import { explainFetchError } from '../../protocols/ceph/manager/cause.ts';
import { countCommits, isDecodedFamily } from '../../protocols/ceph/manager/cluster.ts';
import { PERF_COUNTER_FAMILY } from '../../protocols/ceph/manager/osds.ts';
import { mergeSamples, parseSamples, type Samples } from '../../protocols/ceph/manager/samples.ts';
import { notMetricsError, requireOk } from '../../protocols/http/require-ok.ts';
import type { HttpResponse } from '../../protocols/http/response.ts';
import type { WebUrl } from '../../protocols/http/web-url.ts';

interface ExporterFailure {
  readonly code: ErrorCode;
  readonly cause: string;
}

interface PerfCounterAccess {
  readonly exporters: readonly WebUrl[];
  readonly fetch: (url: WebUrl) => Promise<HttpResponse>;
  /** Sends a command to the local OSDs. Returns responses by OSD number. */
  readonly queryOsds: (command: string) => Promise<ReadonlyMap<string, unknown>>;
}

interface ExporterAnswer {
  readonly url: WebUrl;
  readonly metrics?: { readonly body: Buffer; readonly samples: Samples };
  readonly failure?: ExporterFailure;
}

/**
 * Reads performance counters from the ceph-exporters if the managers have none. Falls back to the local admin sockets.
 * In the result, `exporters` maps the URL of each queried exporter to its failure, if any.
 */
export async function readPerfCounters(
  managers: readonly { readonly samples: Samples }[],
  { exporters, fetch, queryOsds }: PerfCounterAccess,
) {
  const isNeeded = managers.length > 0 && !managers.some(({ samples }) => samples.has(PERF_COUNTER_FAMILY));
  const answers = await Promise.all((isNeeded ? exporters : []).map((url) => readExporter(url, fetch)));
  const samples = answers.flatMap(({ metrics }) => metrics?.samples ?? []);
  if (isNeeded && !samples.some((byFamily) => byFamily.has(PERF_COUNTER_FAMILY)))
    samples.push(await readPerfDumps(queryOsds));
  return {
    exporters: new Map(answers.map(({ failure, url }) => [url.href, failure])),
    commits: answers.flatMap(({ metrics }) => (metrics ? [{ commits: countCommits(metrics.samples) }] : [])),
    bodies: answers.flatMap(({ metrics }) => metrics?.body ?? []),
    samples,
  };
}

async function readExporter(url: WebUrl, fetch: PerfCounterAccess['fetch']): Promise<ExporterAnswer> {
  try {
    const response = await fetch(url);
    requireOk(response);
    const { body } = response;
    // An exporter on a host without daemons can return an empty body.
    if (body.length > 0 && !body.includes('ceph_')) throw notMetricsError(body, 'a ceph-exporter');
    return { url, metrics: { body, samples: await parseSamples(body, isDecodedFamily) } };
  } catch (error) {
    return { url, failure: { code: codeOf(error), cause: explainFetchError(error) } };
  }
}

async function readPerfDumps(queryOsds: PerfCounterAccess['queryOsds']): Promise<Samples> {
  const dumps = await queryOsds('perf dump').catch(() => new Map<string, unknown>());
  return mergeSamples(
    [...dumps].flatMap(([osd, dump]) =>
      decodePerfDump(osd, dump).map(([family, sample]) => new Map([[family, [sample]]])),
    ),
  );
}
