import type { ThingKind } from '../../model/things.ts';
import { timing } from '../../model/timing.ts';
import { type Finding, isAbsence, isLostClusterQuorum, rankOf } from './finding.ts';

interface CauseOptions<F> {
  /** An accepted finding is only chosen as the cause if no other finding explains the fault. */
  readonly isAccepted?: (finding: F) => boolean;
  /** A maintenance of the server does not explain a fault that was there before. */
  readonly predatesMaintenance?: (finding: F, server: string) => boolean;
}

/**
 * Finds the cause of each finding that another one explains. A finding is explained if a thing in `dependsOn` is
 * out of service, or if a thing in `possibleCauses` has a fault, or if it is superseded. The explaining finding can
 * have a cause itself.
 */
export function findDirectCauses<F extends Finding>(
  findings: readonly F[],
  { isAccepted = () => false, predatesMaintenance = () => false }: CauseOptions<F> = {},
): ReadonlyMap<F, F> {
  const byThing = Map.groupBy(findings, ({ thing }) => thing);
  const findingsOf = (things: readonly string[] = []) => things.flatMap((thing) => byThing.get(thing) ?? []);
  const directCauses = new Map<F, F>();
  const wideOutage = findings.find((one) => one.silence === 'total' || isLostClusterQuorum(one));
  for (const finding of findings) {
    const outages = findingsOf(finding.dependsOn).filter(({ isOutOfService }) => isOutOfService);
    const worse = findingsOf([finding.thing]).filter(({ check }) => check === finding.supersededBy);
    const [cause] = [...worse, ...outages, ...findingsOf(finding.possibleCauses)]
      .filter((candidate) => canExplain(candidate, finding))
      .filter((candidate) => !(candidate.isEarlyWarning && finding.isOutOfService && isAccepted(candidate)))
      .filter(({ planned, thing }) => !planned || !predatesMaintenance(finding, thing))
      .toSorted((a, b) => Number(isAccepted(a)) - Number(isAccepted(b)) || rankOf(a.state) - rankOf(b.state));
    if (cause) directCauses.set(finding, cause);
    else if (wideOutage && belongsTo(wideOutage, finding)) directCauses.set(finding, wideOutage);
  }
  return directCauses;
}

/** Older faults keep their incidents, and so do those of rackwatch, and those of the hardware, which may be the reason. */
function belongsTo(outage: Finding, finding: Finding): boolean {
  const { check, part, sinceMs = Number.POSITIVE_INFINITY, state, subject } = finding;
  if (finding === outage || state === 'info' || check === 'ProbeFailing') return false;
  if (sinceMs < (outage.sinceMs ?? 0) - timing.finding.effectLead) return false;
  if (isLostClusterQuorum(outage)) return needsLostDaemons(outage, finding);
  return !['hardware', 'watching'].includes(part) || ['server', 'target', 'collector'].includes(subject.kind);
}

/** Without a quorum, no member can be listed as offline, so the lost quorum explains what these members took along. */
const needsLostDaemons = (quorum: Finding, { dependsOn = [], subject }: Finding): boolean =>
  (subject.kind === 'collector' && subject.keys[0] === quorum.subject.keys[0]) ||
  (subject.kind !== 'server' && dependsOn.some((thing) => quorum.dependsOn?.includes(thing)));

/** The root cause of each finding that another one explains. */
export function findCauses<F extends Finding>(findings: readonly F[], options?: CauseOptions<F>): ReadonlyMap<F, F> {
  const directCauses = findDirectCauses(findings, options);
  return new Map(
    [...directCauses.keys()].flatMap((finding) => {
      const root = chainOfCauses(finding, directCauses).at(-1) as F;
      return root === finding ? [] : [[finding, root] as const];
    }),
  );
}

/** Things that keep working while their server is evacuated and runs. */
const thingsOfHost: readonly ThingKind[] = [
  'link',
  'port',
  'pool',
  'cephpool',
  'volume',
  'connections',
  'warning',
  'certificate',
];

/** An `unknown` finding does not explain a known fault of the cluster, unless it is certain. A note explains nothing. */
const canExplain = (cause: Finding, finding: Finding): boolean =>
  cause !== finding &&
  cause.state !== 'info' &&
  (cause.planned !== 'running' || !thingsOfHost.includes(finding.subject.kind)) &&
  (cause.state !== 'unknown' ||
    (cause.isCertain && isAbsence(cause)) ||
    finding.state === 'unknown' ||
    finding.part === 'watching' ||
    isSeenByPeer(cause, finding));

/** If its peers have lost a silent router too, the router is down, and not just unreadable. */
const isSeenByPeer = ({ check, awaitsFirstRead }: Finding, effect: Finding): boolean =>
  check === 'FrrRouterSilent' && !awaitsFirstRead && effect.check === 'BgpSessionDown';

/** The finding, its cause, and so on. Only the finding itself if the chain leads back to it. */
export function chainOfCauses<F>(finding: F, directCauses: ReadonlyMap<F, F>): readonly F[] {
  const chain = [finding];
  for (let cause = directCauses.get(finding); cause; cause = directCauses.get(cause)) {
    if (chain.includes(cause)) return cause === finding ? [finding] : chain;
    chain.push(cause);
  }
  return chain;
}
