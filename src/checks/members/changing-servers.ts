import type { FactsOf } from '../../engine/insight.ts';
import { instancesByName } from '../../model/instances/index-of-instances.ts';
import { isMemberDown, membersByName } from '../../model/members/index-of-members.ts';
import { type ThingKind, thingId } from '../../model/things.ts';
import { timing } from '../../model/timing.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { ovnFacts } from '../../sources/ovn/facts.ts';
import { switchFacts } from '../../sources/switch/facts.ts';
import { chainOfCauses, findDirectCauses } from '../framework/causes.ts';
import type { WatchedTarget } from '../framework/check.ts';
import { asConfirmed, lower, mayWait, type Past } from '../framework/confirmation.ts';
import { type Finding, findingKey, isAbsence } from '../framework/finding.ts';
import { targetsOf } from '../framework/missing-input.ts';
import { partsOf } from '../watching/targets.ts';

/*
 * The sources don't see at the same moment that a server has left or returned. Its neighbours report their dead links
 * at once, its own read only fails after a timeout, the cluster lists it as offline later still, and a switch is read
 * once a minute. This file orders those reads, so that no check has to.
 */

/** A server's next read has ended within this time. It is shorter than `timing.outage.for`, so it delays no outage. */
const ANSWER_MS = 24_000;

/** The cluster lists a silent server as offline within this time, unless its `offline_threshold` was raised. */
const OFFLINE_MS = 60_000;

/** The connections to a server, with the source that reads their other end. */
const sourcesOfConnections: Partial<Record<ThingKind, FactsOf<object>>> = {
  link: lxdFacts,
  tunnel: ovnFacts,
  port: switchFacts,
};

/** The target of a member's daemon, by the id of its server. */
type Daemons = ReadonlyMap<string, WatchedTarget>;

/** Keeps the effects of a server that leaves or returns from being reported as faults of their own. */
export function withChangingServers(findings: readonly Finding[], past: Past): readonly Finding[] {
  const members = membersByName(past.input.facts);
  const isFirstVerdict = !past.isComplete && past.previous.size === 0;
  if (members.size < 2 || isFirstVerdict) return findings;
  const daemons: Daemons = new Map(
    targetsOf(past.input, lxdFacts)
      .filter(({ lacksRecentRead, target }) => !lacksRecentRead && members.has(target))
      .map((daemon) => [thingId('server', daemon.target), daemon]),
  );
  const confirmed = findings.map((finding) =>
    isLostServer(finding, findings, daemons, past)
      ? { ...asConfirmed(finding), isCertain: true, plural: 'servers do not answer rackwatch' }
      : finding,
  );
  return awaitReads(confirmed, daemons, past);
}

/** How long ago the finding was first seen. */
function ageMsOf(finding: Finding, { input: { nowMs }, previous }: Past): number {
  return nowMs - (previous.get(findingKey(finding))?.sinceMs ?? nowMs);
}

/** An effect can be seen one read before the silence, or as late as the slowest source is read. */
function beganWithSilence(finding: Finding, silenceSeconds: number, past: Past): boolean {
  const lagMs = 1000 * silenceSeconds - ageMsOf(finding, past);
  return lagMs > -ANSWER_MS && lagMs < timing.finding.sameEvent;
}

/** A silent server explains what others have lost with it, before the cluster lists it as offline. */
function isLostServer(silence: Finding, findings: readonly Finding[], daemons: Daemons, past: Past): boolean {
  const seconds = silence.check === 'MemberSilent' ? daemons.get(silence.thing)?.unansweredSeconds : undefined;
  if (seconds === undefined || (1000 * seconds > OFFLINE_MS && !isMemberDown(past.input.facts, silence.name)))
    return false;
  return findings.some(
    (finding) =>
      finding.dependsOn?.includes(silence.thing) &&
      finding.part !== 'watching' &&
      (finding.state === 'broken' || finding.state === 'degraded') &&
      beganWithSilence(finding, seconds, past),
  );
}

/** A read that may explain or end a finding. */
interface AwaitedRead {
  readonly server: string;
  /** The facts are outdated, so confirmed findings wait too. */
  readonly isAfterReturn?: true;
}

/** Lowers the findings that wait for a read, and their effects. */
function awaitReads(findings: readonly Finding[], daemons: Daemons, past: Past): readonly Finding[] {
  const absent = new Set(
    findings.filter((one) => isAbsence(one) && one.planned !== 'running').map(({ thing }) => thing),
  );
  const awaited = new Map<Finding, AwaitedRead>();
  for (const finding of findings.filter(({ state, subject }) => state !== 'info' && subject.kind !== 'server')) {
    const servers = finding.dependsOn?.filter((id) => daemons.has(id)) ?? [];
    if (servers.some((id) => absent.has(id))) continue;
    const [read] = servers.flatMap((id) => findAwaitedRead(finding, daemons.get(id) as WatchedTarget, past) ?? []);
    if (read) awaited.set(finding, read);
  }
  if (awaited.size === 0) return findings;
  const causes = findDirectCauses(findings);
  return findings.map((finding) => {
    const [read] = chainOfCauses(finding, causes).flatMap((cause) => awaited.get(cause) ?? []);
    if (!read || finding.state === 'info' || !(read.isAfterReturn || mayWait(finding, past))) return finding;
    return lower(asConfirmed(finding), { afterMs: ANSWER_MS, state: 'info', forServer: read.server });
  });
}

function findAwaitedRead(finding: Finding, daemon: WatchedTarget, past: Past): AwaitedRead | undefined {
  if (!daemon.up) return undefined;
  if (mayHaveLeft(finding, daemon, past)) return { server: daemon.target };
  const isOld = predatesReturn(finding, daemon, past) || predatesRestore(finding, past);
  return isOld ? { server: daemon.target, isAfterReturn: true } : undefined;
}

/** A server reads its own links itself. */
const leadsTo = ({ member, subject }: Finding, { target }: WatchedTarget): boolean =>
  subject.kind in sourcesOfConnections && (subject.kind === 'port' || member !== target);

/** A new fault waits while the server is being read. A lost connection also waits for that read to begin. */
function mayHaveLeft(finding: Finding, daemon: WatchedTarget, past: Past): boolean {
  // The faults of the first reads may be old, and a command only reads once.
  if (daemon.watchedMs < ANSWER_MS || !mayWait(finding, past)) return false;
  const ageMs = ageMsOf(finding, past);
  if (ageMs >= ANSWER_MS || 1000 * daemon.ageSeconds <= ageMs) return false;
  return daemon.unansweredSeconds !== undefined || leadsTo(finding, daemon);
}

/** Whether a connection was lost with the server or later, and its source has not been read since the server's return. */
function predatesReturn(finding: Finding, daemon: WatchedTarget, past: Past): boolean {
  const { lastSilence } = daemon;
  const source = sourcesOfConnections[finding.subject.kind];
  if (!lastSilence || !source || !leadsTo(finding, daemon)) return false;
  const isOld = ({ ageSeconds, cycleSeconds = 0, up }: WatchedTarget) =>
    up && ageSeconds + cycleSeconds > lastSilence.toSeconds;
  const isRecent = mayWait(finding, past) || beganWithSilence(finding, lastSilence.fromSeconds, past);
  return isRecent && targetsOf(past.input, source).some(isOld);
}

/** Whether a program was stopped for a maintenance, and may not have been read since the restore has started it. */
function predatesRestore(finding: Finding, { input, previous }: Past): boolean {
  const { part, subject } = finding;
  const { isMaintenance, wait } = previous.get(findingKey(finding)) ?? {};
  if (subject.kind !== 'program' || !(isMaintenance || wait?.forServer)) return false;
  const { lastUsedAt = 0 } = instancesByName(input.facts).get(subject.keys.slice(1, 3).join('/')) ?? {};
  const upSeconds = input.nowMs / 1000 - lastUsedAt;
  return input.targets.some((target) => target.up && target.ageSeconds > upSeconds && partsOf(target).includes(part));
}
