import { codeOf, SourceError } from '../../../engine/errors.ts';
import { gauge } from '../../../engine/metric.ts';
import type { CollectInput } from '../../../engine/source.ts';
import { type RegroupOptions, regroupText } from '../../../engine/text/regroup-text.ts';
import type { Project } from '../../../protocols/lxd/api.ts';
import type { LxdMember } from '../../../protocols/lxd/member.ts';
import { withTimeout } from '../../../protocols/with-timeout.ts';
import type { LxdConfig } from '../config.ts';
import type { MemoryFacts } from '../facts.ts';
import type { FilesystemFacts } from '../limit-facts.ts';
import { itemTimeoutMs, type MemberCollector } from './collector.ts';
import { allowedLabelsOf, type FamilyScope, scopeOfFamily } from './native-families.ts';
import { readInstanceFilesystems, readInstanceMemory } from './native-instances.ts';

const impossible = gauge('rackwatch_impossible_samples', {
  help: 'Native samples of the member with an impossible value, dropped in the newest collection.',
  labels: ['source', 'member'],
});

const refused = gauge('rackwatch_refused_samples', {
  help: 'Invalid lines in the native metrics of the member, dropped in the newest collection.',
  labels: ['source', 'member'],
});

const trimmed = gauge('rackwatch_trimmed_samples', {
  help: 'Native samples from which the newest collection removed an unknown label.',
  labels: ['source', 'member'],
});

/**
 * Exposes the native metrics with the label `member`. LXD 5.0.2 prints each sample twice if a project has no running
 * instance on the member; duplicates are dropped.
 */
export const native: MemberCollector = {
  name: 'native',
  help: 'Native metrics of `/1.0/metrics` with the additional label `member`.',
  scope: 'member',
  metrics: [impossible, refused, trimmed],
  async collect(input) {
    const { client, emit, signal } = input;
    const texts = new NativeTexts(input);
    try {
      await texts.add(signal);
    } catch (error) {
      if (codeOf(error) !== 'forbidden') throw error;
      await emitByProject(input, texts);
    }
    if (await lacksInstances(client, texts, signal)) await emitMissingInstances(input, texts);
    const labels = { source: client.cluster.server, member: client.name };
    emit(impossible, labels, texts.impossible);
    emit(refused, labels, texts.refused);
    emit(trimmed, labels, texts.trimmed);
    client.sampleFaults = { refused: texts.refused, trimmed: texts.trimmed, impossible: texts.impossible };
    return { filesystems: texts.filesystems, memoryWithoutCache: texts.memory };
  },
};

/** A metrics-only identity cannot list instances, so for it, only an empty response shows that some are missing. */
async function lacksInstances({ cluster, name }: LxdMember, texts: NativeTexts, signal: AbortSignal): Promise<boolean> {
  if (texts.hasInstances) return false;
  return cluster.canListInstances ? cluster.runsInstances(name, signal) : texts.series === 0;
}

/**
 * For restricted certificates, Incus filters the response of `/1.0/metrics`, and some releases only return the samples
 * of instances if the request names their project.
 */
async function emitMissingInstances(input: CollectInput<LxdMember, LxdConfig>, texts: NativeTexts): Promise<void> {
  let cause: unknown;
  await emitByProject(input, texts).catch((error: unknown) => {
    cause = error;
  });
  if (texts.hasInstances) return;
  const message = '/1.0/metrics has no instances: is the certificate restricted to projects?';
  const failure = new SourceError('forbidden', message, { cause });
  if (texts.series === 0) throw failure;
  input.reportItemError('instances', failure);
}

/** Adds a member's responses of `/1.0/metrics` to the output and counts dropped samples. */
class NativeTexts {
  series = 0;
  impossible = 0;
  refused = 0;
  trimmed = 0;
  hasInstances = false;
  readonly memory: MemoryFacts[] = [];
  readonly filesystems: FilesystemFacts[] = [];
  readonly #input: CollectInput<LxdMember, LxdConfig>;

  constructor(input: CollectInput<LxdMember, LxdConfig>) {
    this.#input = input;
  }

  async add(signal: AbortSignal, project?: string): Promise<void> {
    const { client, family } = this.#input;
    const { cluster, name: member } = client;
    const text = await client.metrics(signal, project);
    const prefix = `${cluster.server}_`;
    const isNative = (name: string) => name.startsWith(prefix);
    const rules = {
      prefix,
      isClusterMetricsMember: cluster.clusterMetricsMember === member,
      // Older Incus omits daemon families from some scrapes (lxc/incus#2534). An unrelated extension marks the fix.
      isIntermittent: cluster.server === 'incus' && !cluster.hasExtension('network_hwaddr_pattern'),
      // This extension was added in the same release as the counts per member.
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
    // Invalid samples appear in each pass, but are only counted in the first one.
    this.refused += await this.#read(text, { ...memberOptions, keep: selectNative('of-member'), onlyCounts: true });
    if (rules.isClusterMetricsMember)
      await this.#read(text, { ...clusterOptions, keep: selectNative('of-cluster'), onlyCounts: true });
    // No `onlyCounts` here: metrics of the host, such as temperatures and clock offsets, can be negative.
    const isOfHost = (name: string) => !isNative(name) && scopeOfFamily(name, rules) === 'of-member';
    if (text.includes('\nnode_')) await this.#read(text, { ...memberOptions, keep: isOfHost });
    // Detects samples of instances: only they have another label before `project`.
    this.hasInstances ||= text.includes('",project="');
    this.memory.push(...readInstanceMemory(text, prefix));
    this.filesystems.push(...readInstanceFilesystems(text, prefix));
  }

  async #read(text: Buffer, options: RegroupOptions): Promise<number> {
    const { impossible, refused, series, skipped, trimmed } = await regroupText([text], options);
    this.series += series;
    this.impossible += impossible;
    this.trimmed += trimmed;
    return refused + skipped;
  }
}

/** Restricted certificates cannot read the metrics of all projects at once, only those of one project at a time. */
async function emitByProject(input: CollectInput<LxdMember, LxdConfig>, texts: NativeTexts): Promise<void> {
  const { client, config, reportItemError, signal } = input;
  const projects = await client.get<Project[]>('/1.0/projects', signal, { recursion: 1 });
  const deadline = withTimeout(signal, itemTimeoutMs(config));
  const failures: { readonly name: string; readonly error: unknown }[] = [];
  let readCount = 0;
  for (const { name } of projects) {
    try {
      await texts.add(deadline, name);
      readCount++;
    } catch (error) {
      if (codeOf(error) !== 'forbidden') failures.push({ name, error });
    }
  }
  if (readCount === 0)
    throw failures[0]?.error ?? new SourceError('forbidden', 'the certificate cannot read /1.0/metrics of any project');
  for (const { error, name } of failures) reportItemError(`metrics of project ${name}`, error);
}
