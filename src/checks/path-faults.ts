import type { PathFaults, Step, StepKind } from '../model/paths/path.ts';
import { contains, parsePrefix } from '../model/routes/prefix.ts';
import { type Thing, type ThingKind, thingId, thingOf } from '../model/things.ts';
import type { Finding } from './finding.ts';

type Outage = Parameters<PathFaults['outage']>[0];

const isCephCheck = ({ subject: { keys, kind } }: Finding, name: string): boolean =>
  kind === 'ceph' && keys[1] === name;

/** A quota only stops the pool that has it. Other faults may include a pool whose name is unknown. */
function stopsPool(finding: Finding, cephPool: string | undefined): boolean {
  const { affects = [] } = finding;
  if (affects.length === 0) return !isCephCheck(finding, 'MDS_READ_ONLY');
  if (cephPool === undefined) return !isCephCheck(finding, 'POOL_FULL');
  return affects.some(({ thing }) => thing === thingId('cephpool', cephPool));
}

/** Which findings of the state `broken` report each outage. */
const outages: Readonly<Record<Outage, (finding: Finding, scope: string | undefined) => boolean>> = {
  quorum: ({ check }) => check === 'CephQuorumLost',
  writes: (finding, cephPool) =>
    finding.subject.kind === 'ceph' &&
    finding.affectsAll === true &&
    finding.check !== 'CephQuorumLost' &&
    stopsPool(finding, cephPool),
  filesystem: (finding) => finding.subject.kind === 'filesystem' || isCephCheck(finding, 'MDS_READ_ONLY'),
  routers: ({ check }) => ['VrrpMasterCount', 'BgpRoutesNotInstalled', 'RouterNotForwarding'].includes(check),
  providers: ({ affectsAll, check, subject }, address = '') =>
    check === 'BgpTransitLost' ||
    (check === 'BgpTransitWithoutRoutes' &&
      (affectsAll ?? contains(parsePrefix(subject.keys[0] ?? ''), parsePrefix(address)))),
};

/** The kinds of things whose findings report that a step is down. */
const thingsOfSteps: Partial<Record<StepKind, readonly ThingKind[]>> = {
  port: ['nic'],
  network: ['network'],
  tunnel: ['tunnel'],
  gateway: ['gateway'],
  uplink: ['gateway', 'link'],
  route: ['prefix'],
  monitors: ['ceph'],
  cephPool: ['cephpool'],
};

/**
 * Gives the model of paths the findings that it asks for. An accepted fault still cuts a path.
 * @param findingsAbout returns the findings about a thing and its parts
 */
export function faultsForPaths(
  findings: readonly Finding[],
  findingsAbout: (thing: Thing) => readonly Finding[],
): PathFaults {
  const broken = findings.filter(({ state, subject }) => state === 'broken' && subject.kind !== 'instance');
  const unsettled = new Set(findings.flatMap(({ isUnconfirmed, subject }) => (isUnconfirmed ? subject.kind : [])));
  for (const { subject } of broken) unsettled.delete(subject.kind);
  // Only checks decide what is a fault, so no path is cut while all is well.
  const isWell = findings.every(({ state }) => state === 'info');
  return {
    about(kind, ...keys) {
      const thing = thingOf(kind, ...keys);
      // The address families of a port are its parts. Those of a network are other members.
      const own = findingsAbout(thing).filter((finding) => kind === 'nic' || finding.thing === thing.id);
      return own.find(({ state }) => state === 'broken') ?? own.find(({ state }) => state === 'degraded');
    },
    outage: (of, scope) => broken.find((finding) => outages[of](finding, scope)),
    isSettling: (step) => isWell || (thingsOfSteps[step] ?? []).some((kind) => unsettled.has(kind)),
  };
}

/** A step that is down by its facts alone names no finding. */
export function faultsOfStep<F extends Finding>(
  { findings }: { readonly findings: readonly F[] },
  { fault, keys, kind }: Step,
  { member }: { readonly member: string },
): readonly F[] {
  if (fault) return [fault as F];
  const kinds = kind === 'gateway' ? ['server'] : kind === 'tunnel' || kind === 'uplink' ? thingsOfSteps[kind] : [];
  return findings.filter(
    ({ planned, subject }) => !planned && kinds?.includes(subject.kind) && subject.keys.includes(keys?.[0] ?? member),
  );
}
