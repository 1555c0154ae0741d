import { codeOf, SourceError } from '../../../engine/errors.ts';
import { merge } from '../../../engine/merge.ts';
import { gauge } from '../../../engine/metric.ts';
import type { CollectInput } from '../../../engine/source.ts';
import { SteadyCounter } from '../../../engine/steady-counter.ts';
import { type RegroupOptions, regroupText } from '../../../engine/text/regroup-text.ts';
import type { Project } from '../../../protocols/lxd/api.ts';
import type { LxdMember } from '../../../protocols/lxd/member.ts';
import {
  findHostPage,
  hostEntryKeys,
  readHost,
  withSteadyCpuTime,
} from '../../../protocols/node-exporter/host-reader.ts';
import { withTimeout } from '../../../protocols/with-timeout.ts';
import type { LxdConfig } from '../config.ts';
import { knownFacts, type MemoryFacts, type ProcessCount } from '../facts.ts';
import type { DiskFacts } from '../limit-facts.ts';
import { itemTimeoutMs, type MemberCollector } from './collector.ts';
import type { LeftOut } from './instance-tally.ts';
import { explainMissingInstances, listOmittedMachines } from './missing-instances.ts';
import {
  listWithoutMemoryCgroup,
  readAgents,
  readInstanceCpuSeconds,
  readInstanceFilesystems,
  readInstanceMemory,
  readProcessCounts,
  repairDeviceNames,
} from './native-facts.ts';
import { allowedLabelsOf, type FamilyScope, type NativeRules, scopeOfFamily } from './native-families.ts';
import { limitPage, maxInstanceLines } from './native-limits.ts';
import { ReadRates } from './read-rates.ts';
import { UsageMeter } from './usage-meter.ts';
import { forgetIncomplete, readUsage, type UsageReadings } from './usage-readings.ts';

const impossibleSamples = gauge('rackwatch_impossible_samples', {
  help: 'Samples of `/1.0/metrics` that were dropped in the last collection because their value was impossible.',
  labels: ['source', 'member'],
});

const refusedSamples = gauge('rackwatch_refused_samples', {
  help: 'Lines of `/1.0/metrics` that were dropped in the last collection because they were invalid or over a limit.',
  labels: ['source', 'member'],
});

const trimmedSamples = gauge('rackwatch_trimmed_samples', {
  help: 'Samples of `/1.0/metrics` from which an unknown label was removed in the last collection.',
  labels: ['source', 'member'],
});

/**
 * Exposes the server's own ("native") metrics from `/1.0/metrics` and adds the label `member`. Drops duplicates,
 * because LXD 5.0.2 prints each sample twice if a project has no running instance on the member.
 */
export const native: MemberCollector = {
  name: 'native',
  help: 'Native metrics of `/1.0/metrics` with the additional label `member`.',
  scope: 'member',
  metrics: [impossibleSamples, refusedSamples, trimmedSamples],
  entryKeys: hostEntryKeys,
  async collect(input) {
    const { client, emit } = input;
    const relay = new NativeRelay(input);
    const read = relayAll(input, relay);
    client.activity.track(read.then(() => relay.cpuSeconds));
    await read;
    const reported = new Set([...relay.agents.keys(), ...relay.leftOut.map(({ instance }) => instance)]);
    for (const key of listOmittedMachines(input, reported)) relay.agents.set(key, false);
    client.cluster.instances.compareAgents(relay.agents);
    const labels = { source: client.cluster.server, member: client.name };
    emit(impossibleSamples, labels, relay.impossible);
    emit(refusedSamples, labels, relay.refused);
    emit(trimmedSamples, labels, relay.trimmed);
    const leftOut = relay.leftOut.map(({ instance, kind }) => `${kind} of ${instance}`);
    client.sampleFaults = { refused: relay.refused, trimmed: relay.trimmed, leftOut };
    reportShortLists(relay.leftOut, input);
    return {
      filesystems: relay.filesystems,
      withoutAgent: [...relay.agents.keys()].filter((name) => !relay.agents.get(name)),
      withoutMemoryCgroup: relay.withoutMemoryCgroup,
      processCounts: relay.processCounts,
      ...measureUsage(input, relay),
    };
  },
};

/** The counters of a cut instance have no value, but a missing entry in a list would count as deleted. */
function reportShortLists(leftOut: readonly LeftOut[], { reportUnread }: CollectInput<LxdMember, LxdConfig>): void {
  for (const { affectsFacts, instance, kind } of leftOut) {
    if (kind === 'samples') reportUnread(`samples of ${instance}`);
    if (kind === 'file systems' && affectsFacts) reportUnread(`file systems of ${instance}`, ['filesystems']);
  }
}

async function relayAll(input: CollectInput<LxdMember, LxdConfig>, relay: NativeRelay): Promise<void> {
  try {
    await relay.forward(input.signal);
  } catch (error) {
    if (codeOf(error) !== 'forbidden') throw error;
    await emitByProject(input, relay);
  }
  if (!relay.hasInstances) await emitMissingInstances(input, relay);
}

const createMeters = () => ({ usage: new UsageMeter(), reads: new ReadRates(), hostCpu: new SteadyCounter() });
const metersByMember = new WeakMap<LxdMember, ReturnType<typeof createMeters>>();

/** The facts that also depend on the earlier reads of the member. */
function measureUsage(input: CollectInput<LxdMember, LxdConfig>, relay: NativeRelay) {
  const { client, clock } = input;
  const meters = metersByMember.get(client) ?? createMeters();
  metersByMember.set(client, meters);
  const listed = client.cluster.instances.listed.filter((instance) => client.hosts(instance));
  forgetIncomplete(relay.usage, relay.leftOut);
  const { instanceUsage, instancesCpuSeconds } = meters.usage.update(relay.usage, listed);
  const hasAllCpus = !relay.leftOut.some(({ kind }) => kind === 'CPUs' || kind === 'samples');
  meters.reads.update(instanceUsage, clock.monotonic());
  return {
    instanceUsage,
    ...knownFacts({ instancesCpuSeconds: hasAllCpus ? instancesCpuSeconds : undefined }),
    memoryWithoutCache: relay.memory.map((memory) =>
      merge(memory, { readBytesPerSecond: meters.reads.of(`${memory.project}/${memory.name}`) }),
    ),
    ...withSteadyCpuTime(readHost(relay.hostPage, input), meters.hostCpu),
  };
}

/**
 * For restricted certificates, Incus filters the response of `/1.0/metrics`, and some releases only return the samples
 * of instances if the request names their project.
 */
async function emitMissingInstances(input: CollectInput<LxdMember, LxdConfig>, relay: NativeRelay): Promise<void> {
  const { cluster, name } = input.client;
  // A metrics-only identity cannot list instances. In that case, only an empty response counts as lacking them.
  const expected = cluster.canListInstances ? await cluster.expectedInMetrics(name, input.signal) : undefined;
  if (expected ? expected.length === 0 : relay.seriesCount > 0) return;
  const cause = await emitByProject(input, relay).catch((error: unknown) => error);
  if (relay.hasInstances) return;
  const isEmpty = relay.seriesCount === 0;
  const failure = await explainMissingInstances(input, expected, isEmpty, cause);
  if (!failure) return;
  if (isEmpty) throw failure;
  input.reportItemError('instances', failure);
}

/** Reads `/1.0/metrics` of a member, forwards the samples to rackwatch's output and counts dropped samples. */
class NativeRelay {
  seriesCount = 0;
  impossible = 0;
  refused = 0;
  trimmed = 0;
  hasInstances = false;
  readonly memory: MemoryFacts[] = [];
  readonly withoutMemoryCgroup: string[] = [];
  readonly processCounts: ProcessCount[] = [];
  readonly agents = new Map<string, boolean>();
  readonly usage = new Map<string, UsageReadings>();
  readonly cpuSeconds = new Map<string, number>();
  readonly filesystems: DiskFacts[] = [];
  readonly leftOut: LeftOut[] = [];
  hostPage: Buffer | undefined;
  #instanceLines = 0;
  readonly #input: CollectInput<LxdMember, LxdConfig>;

  constructor(input: CollectInput<LxdMember, LxdConfig>) {
    this.#input = input;
  }

  async forward(signal: AbortSignal, project?: string): Promise<void> {
    const { client, family } = this.#input;
    const { cluster, name: member } = client;
    const prefix = `${cluster.server}_`;
    const text = await this.#read(prefix, signal, project);
    const isNative = (name: string) => name.startsWith(prefix);
    const rules: NativeRules = {
      prefix,
      isClusterMetricsMember: cluster.clusterMetricsMember === member,
      // Older Incus omits daemon families from some scrapes (lxc/incus#2534). Releases with the fix are detected by an
      // unrelated API extension.
      daemonMetricsHaveGaps: cluster.server === 'incus' && !cluster.hasExtension('network_hwaddr_pattern'),
      // This extension was added in the release that began to count operations and warnings per member.
      countsByMember: cluster.hasExtension('metrics_api_requests'),
    };
    const selectNative = (scope: FamilyScope) => (name: string) =>
      isNative(name) && scopeOfFamily(name, rules) === scope;
    const clusterOptions = {
      family,
      isStrict: isNative,
      labelsOf: allowedLabelsOf(prefix),
      forbiddenLabels: ['member'],
    };
    const memberOptions = { ...clusterOptions, labels: { member } };
    // The text is parsed up to three times. Invalid lines are only counted the first time.
    this.refused += await this.#emit(text, { ...memberOptions, keep: selectNative('member'), onlyCounts: true });
    if (rules.isClusterMetricsMember)
      await this.#emit(text, { ...clusterOptions, keep: selectNative('cluster'), onlyCounts: true });
    // No `onlyCounts` here: metrics of the host, such as temperatures and clock offsets, can be negative.
    const isHostFamily = (name: string) => !isNative(name) && scopeOfFamily(name, rules) === 'member';
    if (text.includes('\nnode_')) {
      await this.#emit(text, { ...memberOptions, keep: isHostFamily });
      this.hostPage = findHostPage(text);
    }
    // Only samples of instances have another label before `project`.
    this.hasInstances ||= text.includes('",project="') || this.leftOut.length > 0;
    this.#readFacts(text, prefix);
  }

  async #read(prefix: string, signal: AbortSignal, project: string | undefined): Promise<Buffer> {
    const { client, config } = this.#input;
    const page = await limitPage(repairDeviceNames(await client.metrics(signal, project)), {
      prefix,
      maxLines: maxInstanceLines(config.max_series) - this.#instanceLines,
      findInstance: (key) => client.cluster.instances.find(key),
    });
    this.#instanceLines += page.instanceLines;
    this.refused += page.droppedLines;
    this.leftOut.push(...page.leftOut);
    return page.text;
  }

  #readFacts(text: Buffer, prefix: string): void {
    const agents = readAgents(text, prefix);
    for (const [name, hasAgent] of agents) this.agents.set(name, hasAgent);
    this.withoutMemoryCgroup.push(...listWithoutMemoryCgroup(text, prefix));
    const memory = readInstanceMemory(text, prefix, agents);
    this.memory.push(...memory);
    for (const [name, readings] of readUsage(text, prefix, agents, memory)) this.usage.set(name, readings);
    for (const [name, seconds] of readInstanceCpuSeconds(text, prefix)) this.cpuSeconds.set(name, seconds);
    this.processCounts.push(...readProcessCounts(text, prefix));
    for (const filesystem of readInstanceFilesystems(text, prefix)) this.filesystems.push(filesystem);
  }

  /** Returns the number of invalid lines. */
  async #emit(text: Buffer, options: RegroupOptions): Promise<number> {
    const { impossible, refused, series, skipped, trimmed } = await regroupText([text], options);
    this.seriesCount += series;
    this.impossible += impossible;
    this.trimmed += trimmed;
    return refused + skipped;
  }
}

/** Restricted certificates cannot read the metrics of all projects at once, only those of one project at a time. */
async function emitByProject(input: CollectInput<LxdMember, LxdConfig>, relay: NativeRelay): Promise<void> {
  const { client, config, reportItemError, signal } = input;
  const projects = await client.get<Project[]>('/1.0/projects', signal, { recursion: 1 });
  const deadline = withTimeout(signal, itemTimeoutMs(config));
  const failures: { readonly name: string; readonly error: unknown }[] = [];
  let readCount = 0;
  for (const { name } of projects) {
    try {
      await relay.forward(deadline, name);
      readCount++;
    } catch (error) {
      if (codeOf(error) !== 'forbidden') failures.push({ name, error });
    }
  }
  if (readCount === 0)
    throw failures[0]?.error ?? new SourceError('forbidden', 'the certificate cannot read /1.0/metrics of any project');
  for (const { error, name } of failures) reportItemError(`metrics of project ${name}`, error);
}
