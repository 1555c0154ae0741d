import { isDead, onlineMembers } from '../insights/index-of-members.ts';
import { monitorsOf } from '../insights/redundancy/ceph.ts';
import { isFresh, mayHold } from '../insights/redundancy/ceph-pools.ts';
import { majorityOf } from '../insights/redundancy/row.ts';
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

/** Defines checks of facts that are current even while the managers' data are outdated. */
const checkAlways = checkTargetsOf(cephFacts, 'storage', () => true);

/**
 * If Ceph's data become outdated, known faults are kept until there are new data, because an outage can block the
 * managers.
 */
const checkCeph = (options: TargetCheckOptions, find: FindOnTarget<CephFacts>): Check =>
  checkAlways(options, (ceph, input) => (isFresh(ceph) ? find(ceph, input) : keepFaults(options.name, input)));

const keepFaults = (name: string, { previousFindings = [] }: CheckInput): readonly Fault[] =>
  previousFindings.filter(({ check, state }) => check === name && state !== 'unknown').map(toFault);

const toFault = ({ acceptedUntilMs: _, cause: __, key: ___, ...fault }: DatedFinding): Fault => fault;

const checkPools = (
  options: TargetCheckOptions,
  findFault: (pool: CephPoolFacts, target: string) => PoolFault | undefined,
): Check =>
  checkCeph(options, ({ pools = [] }, { target }) =>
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
  checkCeph(options, (ceph) =>
    (ceph.osds ?? []).flatMap((osd) => {
      const fault = findFault(osd, ceph);
      if (!fault) return [];
      const about = aboutOsd(osd);
      return [{ ...about, ...fault, text: `${about.name} ${fault.text}` }];
    }),
  );

/** `text` is the part of the message after the name of the OSD. */
type OsdFault = Pick<Fault, 'state' | 'text' | 'many' | 'isAbsent' | 'lost'>;

/** Same threshold as the alert CephPoolNearQuota. Ceph does not warn before a quota is reached. */
const MAX_QUOTA_RATIO = 0.9;

export const storageChecks: readonly Check[] = [
  checkAlways({ name: 'CephQuorumLost' }, findLostQuorum),
  checkAlways(
    { name: 'CephDataStale', needs: ['freshness'], subject: 'whether the data of Ceph are current' },
    findStale,
  ),
  checkCeph(
    { name: 'CephHealthError', needs: ['health'], subject: 'the health of Ceph' },
    findHealthFaults('CephHealthError'),
  ),
  checkCeph({ name: 'CephHealthWarning' }, findHealthFaults('CephHealthWarning')),
  checkCeph({ name: 'CephWritesRefused' }, findHealthFaults('CephWritesRefused')),
  checkCeph({ name: 'CephPaused' }, findPausingFlags),
  checkCeph({ name: 'CephFlagLeftSet' }, findOtherFlags),
  checkCeph({ name: 'CephObjectsUnfound' }, ({ health }, { target }) =>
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
  checkCeph({ name: 'CephSlowOps' }, findSlowOps),
  checkOsds({ name: 'CephOsdDown', needs: ['osds'], subject: 'the state of the OSDs' }, describeState),
  checkOsds({ name: 'CephOsdFull' }, (osd, ceph) => describeUsage(osd, osdLimits(ceph).full, 'broken')),
  checkOsds({ name: 'CephOsdNearlyFull' }, (osd, ceph) => describeUsage(osd, osdLimits(ceph).nearlyFull, 'degraded')),
  // Monitors answer rackwatch directly, even while the managers' data are outdated.
  checkAlways({ name: 'CephMonitorDown', needs: ['monitors'], subject: 'the state of the monitors' }, findDownMonitors),
  checkCeph({ name: 'CephPgsInactive', needs: ['pools'], subject: 'the state of the pools' }, findInactivePgs),
  checkPools({ name: 'CephPgsInconsistent' }, ({ inconsistentPgs = 0, name }) =>
    inconsistentPgs > 0
      ? {
          state: 'degraded',
          many: 'pools have copies that differ',
          text: `copies differ in ${plural(inconsistentPgs, 'placement group')} of ${name}`,
        }
      : undefined,
  ),
  checkPools({ name: 'CephPoolNearQuota' }, ({ name, usedQuota = 0 }, target) =>
    usedQuota >= MAX_QUOTA_RATIO
      ? {
          state: 'degraded',
          many: 'pools are close to their quotas',
          text: `the pool ${name} has used ${Math.floor(usedQuota * 100)} % of its quota`,
          lost: usedQuota >= 1 ? [thingId('ceph', target, 'POOL_FULL')] : [],
        }
      : undefined,
  ),
  checkCeph({ name: 'CephFilesystemDown', needs: ['daemons'], subject: 'the state of the file systems' }, findUnserved),
  checkCeph({ name: 'CephManagersConflict', alert: managersConflict }, ({ conflicts = [] }, { target }) =>
    conflicts.map((conflict) => ({
      state: 'degraded',
      thing: thingId('ceph', target, conflict),
      name: 'Ceph',
      text: conflictTexts[conflict] ?? conflict,
    })),
  ),
];

const conflictTexts: Readonly<Record<string, string>> = {
  several_active: 'several managers of Ceph claim to be active: one of them is cut off and repeats an old answer',
  monitors_unreachable: 'rackwatch cannot reach the monitors of Ceph',
  other_active: 'the monitors of Ceph report another active manager than the one that responds',
};

const staleTexts: Readonly<Record<string, string>> = {
  no_quorum: 'the monitors have no quorum',
  quorum_unclear: 'too few monitors are reachable to know whether they have a quorum',
  no_manager: 'no manager answers',
  frozen: 'the manager repeats an old answer',
};

function findStale({ staleReasons = [] }: Partial<CephFacts>, { target }: TargetInput): readonly Fault[] {
  if (staleReasons.length === 0) return [];
  const thing = thingId('target', 'ceph', target);
  const reasons = enumerate(staleReasons.map((reason) => staleTexts[reason] ?? reason));
  const text = `the state of Ceph is out of date: ${reasons}`;
  return [{ state: 'unknown', thing, name: 'Ceph', text, dependsOn: [thingId('ceph', target)] }];
}

/** Pools with inactive placement groups. The monitors report the total before the number for each pool is known. */
function findInactivePgs(
  { health, osds = [], pools = [] }: Partial<CephFacts>,
  { facts, target }: TargetInput,
): readonly Fault[] {
  const hosts = [...new Set(osds.flatMap(({ member, up }) => (up === false && member !== '' ? member : [])))];
  const working = new Set(onlineMembers(facts).map(({ name }) => name));
  // If an OSD of a working server is down as well, an absent server alone does not explain the outage.
  const dependsOn = hosts.some((host) => working.has(host)) ? [] : hosts.map((host) => thingId('server', host));
  const faults = pools
    .filter(({ inactivePgs = 0 }) => inactivePgs > 0)
    .map(
      ({ name }): Fault => ({
        state: 'broken',
        thing: thingId('cephpool', name),
        name,
        text: `${name} does not serve all data`,
        many: 'pools do not serve all data',
        dependsOn,
        ...listAffectedClients(facts, name),
      }),
    );
  if (faults.length > 0 || !health?.inactivePgs) return faults;
  const verb = health.inactivePgs === 1 ? 'does' : 'do';
  const text = `${plural(health.inactivePgs, 'placement group')} of Ceph ${verb} not serve data`;
  const possiblePools = namesOf(pools.filter(({ inactivePgs }) => inactivePgs === undefined));
  return [
    {
      state: 'broken',
      thing: thingId('ceph', target, 'pgs'),
      name: 'Ceph',
      text,
      ...listAffectedPools(facts, possiblePools),
    },
  ];
}

const namesOf = (pools: readonly CephPoolFacts[]): readonly string[] => pools.map(({ name }) => name);

function findSlowOps({ health, osds = [], pools = [] }: Partial<CephFacts>, { facts }: CheckInput) {
  return [...(health?.slowOps ?? [])]
    .filter(([, count]) => count > 0)
    .map(([daemon, count]): Fault => {
      const osd = osds.find(({ id }) => daemon === `osd.${id}`);
      const about = osd ? aboutOsd(osd) : { thing: daemon, name: daemon };
      return {
        ...about,
        state: 'degraded',
        many: 'daemons of Ceph have slow operations',
        text: `${about.name} has ${plural(count, 'slow operation')}`,
        ...(osd ? listAffectedPools(facts, namesOf(pools.filter((pool) => mayHold(pool, osd)))) : {}),
      };
    });
}

function findUnserved({ filesystems = [], mdss = [] }: Partial<CephFacts>): readonly Fault[] {
  return filesystems
    .filter((name) => !mdss.some(({ filesystem, rank }) => filesystem === name && rank !== undefined))
    .map((name) => ({ state: 'broken', thing: thingId('filesystem', name), name, text: `no MDS serves ${name}` }));
}

/** Offline members explain the lost quorum only if the remaining monitors are too few for a majority. */
function findLostQuorum(ceph: Partial<CephFacts>, { facts, target }: TargetInput): readonly Fault[] {
  if (!ceph.staleReasons?.includes('no_quorum')) return [];
  const monitors = monitorsOf(ceph);
  const offline = monitors.filter(({ member }) => isDead(facts, member));
  const isExplained = monitors.length - offline.length < (ceph.mons?.majority ?? majorityOf(monitors.length));
  const dependsOn = isExplained ? offline.map(({ member }) => thingId('server', member)) : [];
  const text = 'Ceph has no quorum';
  return [{ state: 'broken', thing: thingId('ceph', target), name: 'Ceph', text, isAbsent: true, dependsOn }];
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
      isAbsent: true,
      many: 'monitors are down',
      text: `the monitor ${name} ${inQuorum === false ? 'is out of the quorum' : 'does not answer'}`,
    }));
}

const aboutOsd = ({ id, member }: CephOsdFacts) => ({
  thing: thingId('osd', id),
  name: member === '' ? `osd.${id}` : `osd.${id} of ${member}`,
  ...ofMember(member),
});

function describeState({ up }: CephOsdFacts): OsdFault | undefined {
  if (up === undefined) return { state: 'unknown', text: 'has an unknown state', many: 'OSDs have an unknown state' };
  return up ? undefined : { state: 'degraded', text: 'is down', many: 'OSDs are down', isAbsent: true };
}

function describeUsage(osd: CephOsdFacts, limit: number, state: 'broken' | 'degraded'): OsdFault | undefined {
  const ratio = usedRatio(osd);
  if (ratio <= limit) return undefined;
  const text = `is ${Math.floor(ratio * 100)} % full`;
  // A full OSD has both findings. `lost` makes CephOsdFull the cause of CephOsdNearlyFull.
  return state === 'broken'
    ? { state, text, many: 'OSDs are full' }
    : { state, text, many: 'OSDs are nearly full', lost: [thingId('osd', osd.id)] };
}
