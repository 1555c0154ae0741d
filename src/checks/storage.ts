import { isMemberDown, onlineMembers } from '../model/index-of-members.ts';
import { monitorsOf } from '../model/redundancy/ceph.ts';
import { isFresh, mayHoldData } from '../model/redundancy/ceph-pools.ts';
import { majorityOf } from '../model/redundancy/row.ts';
import { type CephFacts, type CephOsdFacts, type CephPoolFacts, cephFacts } from '../sources/ceph/facts.ts';
import { managersConflict } from './alerts.ts';
import { listAffectedClients, listAffectedPools } from './ceph-clients.ts';
import { findHealthFaults, findOtherFlags, findPausingFlags, osdLimits, usedRatio } from './ceph-health.ts';
import {
  type Check,
  type CheckInput,
  checkTargetsOf,
  type FindOnTarget,
  type TargetCheckOptions,
  type TargetInput,
} from './check.ts';
import { type DatedFinding, dependingOn, enumerate, type Fault, ofMember, plural } from './finding.ts';
import { thingId } from './things.ts';

/** Defines a check that also runs while the data from the Ceph managers is stale. */
const checkEvenIfStale = checkTargetsOf(cephFacts, 'storage', () => true);

/**
 * Defines a check that needs fresh data. While the data is stale, the check repeats its previous faults, because the
 * outage itself can block the managers.
 */
const checkIfFresh = (options: TargetCheckOptions, find: FindOnTarget<CephFacts>): Check =>
  checkEvenIfStale(options, (ceph, input) => (isFresh(ceph) ? find(ceph, input) : previousFaults(options.name, input)));

const previousFaults = (name: string, { previousFindings = [] }: CheckInput): readonly Fault[] =>
  previousFindings.filter(({ check, state }) => check === name && state !== 'unknown').map(toFault);

const toFault = ({ acceptedUntilMs: _, cause: __, key: ___, ...fault }: DatedFinding): Fault => fault;

const checkPools = (
  options: TargetCheckOptions,
  findFault: (pool: CephPoolFacts, target: string) => PoolFault | undefined,
): Check =>
  checkIfFresh(options, ({ pools = [] }, { target }) =>
    pools.flatMap((pool) => {
      const fault = findFault(pool, target);
      return fault ? [{ ...fault, thing: thingId('cephpool', pool.name), name: pool.name }] : [];
    }),
  );

type PoolFault = Omit<Fault, 'thing' | 'name'>;

const checkOsds = (
  options: TargetCheckOptions,
  findFault: (osd: CephOsdFacts, ceph: Partial<CephFacts>) => OsdFault | undefined,
): Check =>
  checkIfFresh(options, (ceph) =>
    (ceph.osds ?? []).flatMap((osd) => {
      const fault = findFault(osd, ceph);
      if (!fault) return [];
      const identity = identifyOsd(osd);
      return [{ ...identity, ...fault, text: `${identity.name} ${fault.text}` }];
    }),
  );

/** `text` is the part of the message after the name of the OSD. */
type OsdFault = Pick<Fault, 'state' | 'text' | 'plural' | 'isOutOfService' | 'possibleCauses'>;

/** Same threshold as the alert CephPoolNearQuota. Ceph does not warn before a quota is reached. */
const MAX_QUOTA_RATIO = 0.9;

export const storageChecks: readonly Check[] = [
  checkEvenIfStale({ name: 'CephQuorumLost' }, findLostQuorum),
  checkEvenIfStale(
    { name: 'CephDataStale', needs: ['freshness'], subject: 'the freshness of the Ceph data' },
    findStaleData,
  ),
  checkIfFresh(
    { name: 'CephHealthError', needs: ['health'], subject: 'the health of Ceph' },
    findHealthFaults('CephHealthError'),
  ),
  checkIfFresh({ name: 'CephHealthWarning' }, findHealthFaults('CephHealthWarning')),
  checkIfFresh({ name: 'CephWritesRefused' }, findHealthFaults('CephWritesRefused')),
  checkIfFresh({ name: 'CephPaused' }, findPausingFlags),
  checkIfFresh({ name: 'CephFlagLeftSet' }, findOtherFlags),
  checkIfFresh({ name: 'CephObjectsUnfound' }, ({ health }, { target }) =>
    health?.unfoundObjects
      ? [
          {
            state: 'broken',
            thing: thingId('ceph', target, 'unfound'),
            name: 'Ceph',
            text: `Ceph cannot find ${plural(health.unfoundObjects, 'object')}`,
          },
        ]
      : [],
  ),
  checkIfFresh({ name: 'CephSlowOps' }, findSlowOps),
  checkOsds({ name: 'CephOsdDown', needs: ['osds'], subject: 'the state of the OSDs' }, describeOsdState),
  checkOsds({ name: 'CephOsdFull' }, (osd, ceph) => describeOsdUsage(osd, osdLimits(ceph).full, 'broken')),
  checkOsds({ name: 'CephOsdNearlyFull' }, (osd, ceph) =>
    describeOsdUsage(osd, osdLimits(ceph).nearlyFull, 'degraded'),
  ),
  // Monitors answer rackwatch directly, even while the data from the managers is stale.
  checkEvenIfStale(
    { name: 'CephMonitorDown', needs: ['monitors'], subject: 'the state of the monitors' },
    findDownMonitors,
  ),
  checkIfFresh({ name: 'CephPgsInactive', needs: ['pools'], subject: 'the state of the pools' }, findInactivePgs),
  checkPools({ name: 'CephPgsInconsistent' }, ({ inconsistentPgs = 0, name }) =>
    inconsistentPgs > 0
      ? {
          state: 'degraded',
          plural: 'pools have inconsistent copies',
          text: `copies differ in ${plural(inconsistentPgs, 'placement group')} of ${name}`,
        }
      : undefined,
  ),
  checkPools({ name: 'CephPoolNearQuota' }, ({ name, usedQuota = 0 }, target) =>
    usedQuota >= MAX_QUOTA_RATIO
      ? {
          state: 'degraded',
          plural: 'pools are close to their quotas',
          text: `the pool ${name} has used ${Math.floor(usedQuota * 100)} % of its quota`,
          possibleCauses: usedQuota >= 1 ? [thingId('ceph', target, 'POOL_FULL')] : [],
        }
      : undefined,
  ),
  checkIfFresh(
    { name: 'CephFilesystemDown', needs: ['daemons'], subject: 'the state of the file systems' },
    findUnservedFilesystems,
  ),
  checkIfFresh({ name: 'CephManagersConflict', alert: managersConflict }, ({ conflicts = [] }, { target }) =>
    conflicts.map((conflict) => ({
      state: 'degraded',
      thing: thingId('ceph', target, conflict),
      name: 'Ceph',
      text: conflictTexts[conflict] ?? conflict,
    })),
  ),
];

const conflictTexts: Readonly<Record<string, string>> = {
  several_active: 'several Ceph managers claim to be active: one of them is cut off and serves stale metrics',
  monitors_unreachable: 'rackwatch cannot reach the Ceph monitors',
  other_active: 'the monitors of Ceph report another active manager than the one that responds',
};

const staleTexts: Readonly<Record<string, string>> = {
  no_quorum: 'the monitors have no quorum',
  quorum_unclear: 'too few monitors are reachable to know whether they have a quorum',
  no_manager: 'no manager answers',
  frozen: 'the manager serves stale metrics',
};

function findStaleData({ staleReasons = [] }: Partial<CephFacts>, { target }: TargetInput): readonly Fault[] {
  if (staleReasons.length === 0) return [];
  const thing = thingId('target', 'ceph', target);
  const reasons = enumerate(staleReasons.map((reason) => staleTexts[reason] ?? reason));
  const text = `the state of Ceph is out of date: ${reasons}`;
  return [{ state: 'unknown', thing, name: 'Ceph', text, dependsOn: [thingId('ceph', target)] }];
}

/**
 * Reports pools with inactive placement groups. If only the cluster-wide total is known, it reports Ceph as a whole:
 * the monitors report the total before the counts per pool are available.
 */
function findInactivePgs(
  { health, osds = [], pools = [] }: Partial<CephFacts>,
  { facts, target }: TargetInput,
): readonly Fault[] {
  const downOsdHosts = [...new Set(osds.flatMap(({ member, up }) => (up === false && member !== '' ? member : [])))];
  const onlineHosts = new Set(onlineMembers(facts).map(({ name }) => name));
  // Offline servers only count as the cause if no OSD is down on an online server.
  const dependsOn = downOsdHosts.some((host) => onlineHosts.has(host))
    ? []
    : downOsdHosts.map((host) => thingId('server', host));
  const faults = pools
    .filter(({ inactivePgs = 0 }) => inactivePgs > 0)
    .map(
      ({ name }): Fault => ({
        state: 'broken',
        thing: thingId('cephpool', name),
        name,
        text: `${name} does not serve all data`,
        plural: 'pools do not serve all data',
        dependsOn,
        ...listAffectedClients(facts, name),
      }),
    );
  if (faults.length > 0 || !health?.inactivePgs) return faults;
  const verb = health.inactivePgs === 1 ? 'does' : 'do';
  const text = `${plural(health.inactivePgs, 'placement group')} of Ceph ${verb} not serve data`;
  const poolsWithoutCounts = namesOf(pools.filter(({ inactivePgs }) => inactivePgs === undefined));
  return [
    {
      state: 'broken',
      thing: thingId('ceph', target, 'pgs'),
      name: 'Ceph',
      text,
      ...listAffectedPools(facts, poolsWithoutCounts),
    },
  ];
}

const namesOf = (pools: readonly CephPoolFacts[]): readonly string[] => pools.map(({ name }) => name);

function findSlowOps({ health, osds = [], pools = [] }: Partial<CephFacts>, { facts }: CheckInput) {
  return [...(health?.slowOps ?? [])]
    .filter(([, count]) => count > 0)
    .map(([daemon, count]): Fault => {
      const osd = osds.find(({ id }) => daemon === `osd.${id}`);
      const identity = osd ? identifyOsd(osd) : { thing: daemon, name: daemon };
      return {
        ...identity,
        state: 'degraded',
        plural: 'Ceph daemons have slow operations',
        text: `${identity.name} has ${plural(count, 'slow operation')}`,
        ...(osd ? listAffectedPools(facts, namesOf(pools.filter((pool) => mayHoldData(pool, osd)))) : {}),
      };
    });
}

function findUnservedFilesystems({ filesystems = [], mdss = [] }: Partial<CephFacts>): readonly Fault[] {
  return filesystems
    .filter((name) => !mdss.some(({ filesystem, rank }) => filesystem === name && rank !== undefined))
    .map((name) => ({ state: 'broken', thing: thingId('filesystem', name), name, text: `no MDS serves ${name}` }));
}

/** Offline members explain the lost quorum only if the remaining monitors are too few for a majority. */
function findLostQuorum(ceph: Partial<CephFacts>, { facts, target }: TargetInput): readonly Fault[] {
  if (!ceph.staleReasons?.includes('no_quorum')) return [];
  const monitors = monitorsOf(ceph);
  const offline = monitors.filter(({ member }) => isMemberDown(facts, member));
  const isExplained = monitors.length - offline.length < (ceph.mons?.majority ?? majorityOf(monitors.length));
  const dependsOn = isExplained ? offline.map(({ member }) => thingId('server', member)) : [];
  const text = 'Ceph has no quorum';
  return [{ state: 'broken', thing: thingId('ceph', target), name: 'Ceph', text, isOutOfService: true, dependsOn }];
}

function findDownMonitors(ceph: Partial<CephFacts>, { target }: TargetInput): readonly Fault[] {
  return monitorsOf(ceph)
    .filter(({ inQuorum, reachable }) => inQuorum === false || (inQuorum === undefined && reachable === false))
    .map(({ inQuorum, member, name }) => ({
      // If the quorum is lost, that finding explains the faults of the monitors.
      ...dependingOn(ofMember(member), [thingId('ceph', target)]),
      state: 'degraded',
      thing: thingId('mon', name),
      name,
      isOutOfService: true,
      plural: 'monitors are down',
      text: `the monitor ${name} ${inQuorum === false ? 'is out of the quorum' : 'does not answer'}`,
    }));
}

const identifyOsd = ({ id, member }: CephOsdFacts) => ({
  thing: thingId('osd', id),
  name: member === '' ? `osd.${id}` : `osd.${id} of ${member}`,
  ...ofMember(member),
});

function describeOsdState({ up }: CephOsdFacts): OsdFault | undefined {
  if (up === undefined) return { state: 'unknown', text: 'has an unknown state', plural: 'OSDs have an unknown state' };
  return up ? undefined : { state: 'degraded', text: 'is down', plural: 'OSDs are down', isOutOfService: true };
}

function describeOsdUsage(osd: CephOsdFacts, limit: number, state: 'broken' | 'degraded'): OsdFault | undefined {
  const ratio = usedRatio(osd);
  if (ratio <= limit) return undefined;
  const text = `is ${Math.floor(ratio * 100)} % full`;
  // A full OSD has both findings. Listing the OSD itself makes CephOsdFull the cause of CephOsdNearlyFull.
  return state === 'broken'
    ? { state, text, plural: 'OSDs are full' }
    : { state, text, plural: 'OSDs are nearly full', possibleCauses: [thingId('osd', osd.id)] };
}
