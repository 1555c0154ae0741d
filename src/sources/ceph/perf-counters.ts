import { codeOf, type ErrorCode } from '../../engine/errors.ts';
import { decodePerfDump } from '../../protocols/ceph/admin-socket/osd-counters.ts';
import { causeOf, notMetrics, requireOk } from '../../protocols/ceph/manager/cause.ts';
import { countCommits, isDecoded } from '../../protocols/ceph/manager/cluster.ts';
import { metricsUrl } from '../../protocols/ceph/manager/managers.ts';
import { PERF_COUNTER_FAMILY } from '../../protocols/ceph/manager/osds.ts';
import { mergeSamples, parseSamples, type Samples } from '../../protocols/ceph/manager/samples.ts';
import type { HttpResponse } from '../../protocols/http/response.ts';

interface ExporterFailure {
  readonly code: ErrorCode;
  readonly cause: string;
}

interface PerfCounterAccess {
  readonly exporters: readonly string[];
  readonly fetch: (url: string) => Promise<HttpResponse>;
  /** Sends a command to the local OSDs. Returns responses by OSD number. */
  readonly queryOsds: (command: string) => Promise<ReadonlyMap<string, unknown>>;
}

interface ExporterAnswer {
  readonly url: string;
  readonly text?: { readonly body: Buffer; readonly samples: Samples };
  readonly failure?: ExporterFailure;
}

/**
 * Reads the exporters if the managers have no performance counters, and the local admin sockets if the exporters have
 * none either. In the result, `exporters` maps the URL of each queried exporter to its failure, if any.
 */
export async function readPerfCounters(
  managers: readonly { readonly samples: Samples }[],
  { exporters, fetch, queryOsds }: PerfCounterAccess,
) {
  const isNeeded = managers.length > 0 && !managers.some(({ samples }) => samples.has(PERF_COUNTER_FAMILY));
  const answers = await Promise.all((isNeeded ? exporters : []).map((url) => readExporter(url, fetch)));
  const samples = answers.flatMap(({ text }) => text?.samples ?? []);
  if (isNeeded && !samples.some((text) => text.has(PERF_COUNTER_FAMILY))) samples.push(await readPerfDumps(queryOsds));
  return {
    exporters: new Map(answers.map(({ failure, url }) => [url, failure])),
    commits: answers.flatMap(({ text }) => (text ? [{ commits: countCommits(text.samples) }] : [])),
    bodies: answers.flatMap(({ text }) => text?.body ?? []),
    samples,
  };
}

async function readExporter(url: string, fetch: PerfCounterAccess['fetch']): Promise<ExporterAnswer> {
  try {
    const response = await fetch(metricsUrl(url));
    requireOk(response);
    const { body } = response;
    // An exporter on a host without daemons can return an empty body.
    if (body.length > 0 && !body.includes('ceph_')) throw notMetrics(body, 'a ceph-exporter');
    return { url, text: { body, samples: await parseSamples(body, isDecoded) } };
  } catch (error) {
    return { url, failure: { code: codeOf(error), cause: causeOf(error) } };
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
