import { listDrives } from '../../model/hardware/drives/drives.ts';
import { UNKNOWN_POOL } from '../../model/network/paths/path.ts';
import { describeCheck } from '../../model/storage/ceph-checks.ts';
import { mayHoldData } from '../../model/storage/ceph-layout.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { missingThing } from '../../model/things-of-facts.ts';
import type { CephCheckFacts, CephFacts } from '../../sources/ceph/facts.ts';
import type { TargetInput } from '../framework/check.ts';
import { enumerate, type Fault } from '../framework/finding.ts';
import { oneOf } from '../framework/pattern.ts';
import { previousCauseOf } from '../members/earlier-faults.ts';
import { findWrongClocks } from '../members/hosts.ts';
import { serversInMaintenance } from '../members/worst-fault.ts';
import { listAffectedPools } from './affected-clients.ts';
import { harmlessFlags } from './flags.ts';
import { findPlannedOsds } from './osd-work.ts';
import { osdLimits, usedRatio } from './osds.ts';
import { namesOf } from './pools.ts';

type Ceph = Partial<CephFacts>;

type HealthAlert = 'CephHealthError' | 'CephHealthWarning' | 'CephWritesRefused';

/**
 * Since 19.2.6 and 20.2.4, Ceph reports keys of old, insecure types as an error. rackwatch only warns, because they do
 * not endanger data and may be needed for weeks.
 */
export const oldKeyChecks = oneOf('AUTH_EMERGENCY_CIPHERS.*', 'AUTH_INSECURE_.*(KEY|TICKETS).*');

/** A full OSD also raises POOL_FULL, so that check does not always mean a further fault. */
export const alwaysRefusingChecks = oneOf('OSD_FULL', 'MDS_READ_ONLY');

const refusesWrites = (name: string): boolean => name === 'POOL_FULL' || alwaysRefusingChecks.matches(name);

/** Returns one finding for each Ceph health check that the given alert covers. */
export const findHealthFaults =
  (alert: HealthAlert) =>
  (ceph: Ceph, input: TargetInput): readonly Fault[] => {
    const { target } = input;
    const { checks = [], status } = ceph.health ?? {};
    const thing = thingOf('ceph', target);
    if (!ceph.health) return [];
    if (status === undefined) {
      const text = 'the health of Ceph is unknown';
      return alert === 'CephHealthError' ? [{ state: 'unknown', thing, name: 'Ceph', text }] : [];
    }
    if (checks.length === 0 && alert === alertsByStatus[status]) {
      if (status === 'error') return [{ ...describeHealthFault(alert, 'HEALTH_ERR'), thing }];
      // Any known fault or flag can be the reason for the warning.
      const possibleCauses = relatedThings.flatMap(([, listThings]) => listThings(ceph, input));
      return [{ ...describeHealthFault(alert, 'HEALTH_WARN'), thing, possibleCauses }];
    }
    return checks
      .filter((check) => alertsOf(check, ceph).includes(alert))
      .map((check) => {
        const thing = thingOf('ceph', target, check.name);
        return {
          ...describeHealthFault(alert, check.name),
          thing,
          ...(oldKeyChecks.matches(check.name) ? { text: describeOldKeys(check) } : {}),
          ...(check.name === 'OSDMAP_FLAGS' && hasOnlyHarmlessFlags(ceph) && { state: 'info' as const }),
          ...(check.name === 'POOL_FULL' ? describeQuotas(ceph) : {}),
          ...(alert === 'CephWritesRefused' && describeRefusal(check, ceph, input)),
          possibleCauses: [...listRelatedThings(check, ceph, input), ...listIndependentCauses(check, input)],
          dependsOn: listExplainingServers(check, thing.id, ceph, input),
          ...(check.summary === undefined ? {} : { details: describeCheck(check) }),
        };
      });
  };

/** Things whose faults raise the health check, and which rackwatch detects independently of Ceph's current data. */
function listIndependentCauses({ name }: CephCheckFacts, input: TargetInput): readonly string[] {
  if (name === 'MON_CLOCK_SKEW') return findWrongClocks(input).map(({ thing }) => thing.id);
  if (name.startsWith('DEVICE_HEALTH'))
    return listDrives(input.facts).flatMap(({ failsByMs, thing }) => (failsByMs ? thing.id : []));
  const isCausedByMds = /^(FS_DEGRADED|FS_WITH_FAILED_MDS|MDS_INSUFFICIENT_STANDBY|MDS_UP_LESS_THAN_MAX)$/.test(name);
  return isCausedByMds ? input.missing.filter(({ kind }) => kind === 'mds').map((one) => missingThing(one).id) : [];
}

/** Managers before 16.2.8 report that there is a warning or an error, but not the names of the checks. */
const alertsByStatus = { ok: undefined, warn: 'CephHealthWarning', error: 'CephHealthError' } as const;

/** Warnings that can stand for weeks, and neither affect clients nor use up redundancy. */
const harmlessChecks = oneOf(
  ...[
    'RECENT_(MGR_MODULE_)?CRASH',
    'PG_NOT_(DEEP_)?SCRUBBED',
    'PG_SLOW_SNAP_TRIMMING',
    'OBJECT_MISPLACED',
    'LARGE_OMAP_OBJECTS',
  ],
  ...[
    '(POOL_)?TOO_(FEW|MANY)_PGS',
    'MANY_OBJECTS_PER_PG',
    'SMALLER_PGP_NUM',
    'POOL_(APP_NOT_ENABLED|PG_NUM_.*|.*TARGET_SIZE.*)',
  ],
  ...[
    'BLUESTORE_(SLOW_OP_ALERT|(FREE_)?FRAGMENTATION|LEGACY_STATFS|NO_PER_.*_OMAP|NO_COMPRESSION)',
    'BLUEFS_SPILLOVER',
  ],
  ...[
    '(BLOCK|DB|WAL)_DEVICE_STALLED_READ_ALERT',
    'AUTH_INSECURE_.*',
    'AUTH_EMERGENCY_CIPHERS.*',
    'DAEMON_OLD_VERSION',
    'OSD_UPGRADE_FINISHED',
  ],
  ...['MON_(MSGR2_NOT_ENABLED|DISK_BIG)', 'OLD_CRUSH_.*', 'TELEMETRY_CHANGED', 'DASHBOARD_DEBUG', 'CEPHADM_STRAY_.*'],
);

const hasOnlyHarmlessFlags = ({ health }: Ceph): boolean =>
  health !== undefined && health.flags.length > 0 && health.flags.every((flag) => harmlessFlags.matches(flag));

/** Errors that use up redundancy or margin, while clients are still served. */
const errorsWithoutOutage = oneOf(
  'OSD_SCRUB_ERRORS',
  'PG_(DAMAGED|RECOVERY_FULL)',
  'MGR_MODULE_ERROR',
  'MON_DISK_CRIT',
  'OSD_OUT_OF_ORDER_FULL',
);

function stateOfCheck(alert: HealthAlert, name: string): Fault['state'] {
  if (alert === 'CephHealthWarning') return harmlessChecks.matches(name) ? 'info' : 'degraded';
  return errorsWithoutOutage.matches(name) ? 'degraded' : 'broken';
}

/** An operator raises these during a maintenance. Old managers report each warning as HEALTH_WARN. */
export const causedByWork = oneOf('OSD(MAP)?_FLAGS', 'UPGRADE_.*', 'HEALTH_WARN');

const describeHealthFault = (alert: HealthAlert, name: string) => ({
  state: stateOfCheck(alert, name),
  name,
  labels: { check: name, maintenance: causedByAbsence.matches(name) || causedByWork.matches(name) ? 'expected' : '' },
  ...(alert === 'CephWritesRefused'
    ? { text: `Ceph refuses writes (${name})`, affectsAll: true }
    : { text: `Ceph reports ${name}`, plural: 'Ceph health checks are failing' }),
});

function alertsOf({ level, name }: CephCheckFacts, { health, pools = [] }: Ceph): readonly HealthAlert[] {
  if (oldKeyChecks.matches(name)) return ['CephHealthWarning'];
  // A full OSD also raises POOL_FULL, which then only duplicates OSD_FULL unless a quota is reached.
  const isQuotaReached = pools.some(({ usedQuota = 0 }) => usedQuota >= 1);
  const hasFullOsd = health?.checks.some((check) => check.name === 'OSD_FULL');
  const isRefused = refusesWrites(name) && (name !== 'POOL_FULL' || isQuotaReached || !hasFullOsd);
  return [
    ...(isRefused ? ['CephWritesRefused' as const] : []),
    ...(level === 'error' ? ['CephHealthError' as const] : []),
    ...(level === 'warn' && !refusesWrites(name) ? ['CephHealthWarning' as const] : []),
  ];
}

/** Ceph's summary only has the number of clients. The details have a line for each client. */
function describeOldKeys({ details = [], name }: CephCheckFacts): string {
  const clients = details.flatMap((line) => /entity (\S+) using insecure key type/.exec(line)?.[1] ?? []);
  return clients.length > 0
    ? `old keys of Ceph are still used by ${enumerate(clients)}`
    : `Ceph accepts old keys (${name})`;
}

/** What takes no writes: the file system, the full pools, or all pools if these are not known. */
function describeRefusal(
  { name }: CephCheckFacts,
  ceph: Ceph,
  { facts, limits }: TargetInput,
): Pick<Fault, 'affects' | 'cuts' | 'cutsOnly'> {
  if (name === 'MDS_READ_ONLY') return { cuts: 'filesystem' };
  const { osds = [], pools = [] } = ceph;
  const fullOsds = name === 'OSD_FULL' ? osds.filter((osd) => usedRatio(osd) > osdLimits(ceph, limits).full) : [];
  const full = pools.filter((pool) =>
    name === 'POOL_FULL' ? (pool.usedQuota ?? 0) >= 1 : fullOsds.some((osd) => mayHoldData(pool, osd)),
  );
  if (full.length === 0) return { cuts: 'cephPool' };
  const names = namesOf(full);
  // A quota only stops the pool that has it.
  const cutsOnly = name === 'POOL_FULL' ? names : [...names, UNKNOWN_POOL];
  return { cuts: 'cephPool', cutsOnly, affects: listAffectedPools(facts, names).affects };
}

/** Ceph also raises POOL_FULL for a full OSD. */
function describeQuotas({ pools = [] }: Ceph): { readonly text?: string } {
  const names = pools.filter(({ usedQuota = 0 }) => usedQuota >= 1).map(({ name }) => name);
  return names.length > 0 ? { text: `Ceph refuses writes because the quota of ${enumerate(names)} is reached` } : {};
}

/** The health checks that an absent member can raise. */
export const causedByAbsence = oneOf(
  ...['MON_(DOWN|NETSPLIT)', 'MGR_DOWN', 'OSD_([A-Z_]+_)?DOWN', 'OSD_SLOW_PING_TIME_.*', 'PG_(AVAILABILITY|DEGRADED)'],
  ...[
    'OBJECT_MISPLACED',
    'TOO_FEW_OSDS',
    'FS_(DEGRADED|WITH_FAILED_MDS)',
    'MDS_(INSUFFICIENT_STANDBY|UP_LESS_THAN_MAX)',
  ],
  ...['HOST_IN_MAINTENANCE', 'CEPHADM_.*', 'NVMEOF_GATEWAY_DOWN', '(DEGRADED|RECOVERING)_STRETCH_MODE'],
);

/**
 * An evacuated server that runs only explains a health check through a daemon that is down, or if the check began
 * during its reboot.
 */
function listExplainingServers(
  { name }: CephCheckFacts,
  thing: string,
  ceph: Ceph,
  input: TargetInput,
): readonly string[] {
  // Unlike the other checks, this one is raised by an operator: `ceph osd set-group noout HOST`.
  if (name === 'OSD_FLAGS' || name === 'HOST_IN_MAINTENANCE') return serversInMaintenance(input.facts);
  if (!causedByAbsence.matches(name)) return [];
  const running = serversInMaintenance(input.facts, 'running');
  const downOsds = new Set(listDownOsds(ceph));
  const isOfOsds = listRelatedThings({ name }, ceph, input).some((related) => downOsds.has(related));
  const previousCause = isOfOsds ? undefined : previousCauseOf(thing, input);
  return hostsOf(ceph).filter((server) => !running.includes(server) || server === previousCause);
}

const hostsOf = ({ mdss = [], mgrs = [], mons, osds = [] }: Ceph): readonly string[] =>
  [...new Set([...osds, ...(mons?.mons ?? []), ...mgrs, ...mdss].map(({ member }) => member))]
    .filter((member) => member !== '')
    .map((member) => thingId('server', member));

/** For each health check, the things whose own findings report the same fault. */
const relatedThings: readonly (readonly [
  check: RegExp,
  listThings: (ceph: Ceph, input: TargetInput) => readonly string[],
])[] = [
  [
    /^(OSD_([A-Z_]+_)?DOWN|PG_AVAILABILITY|PG_DEGRADED|OBJECT_MISPLACED|TOO_FEW_OSDS|OBJECT_UNFOUND)$/,
    (ceph) => listDownOsds(ceph),
  ],
  [
    /^PG_AVAILABILITY$/,
    ({ pools = [] }, { target }) => [
      thingId('ceph', target, 'pgs'),
      ...pools.map(({ name }) => thingId('cephpool', name)),
    ],
  ],
  [/^PG_(AVAILABILITY|DEGRADED)$/, (ceph, input) => findPlannedOsds(ceph, input).map(({ thing }) => thing.id)],
  [
    /^(PG_DAMAGED|OSD_SCRUB_ERRORS)$/,
    ({ pools = [] }) => pools.filter((pool) => pool.inconsistentPgs).map(({ name }) => thingId('cephpool', name)),
  ],
  [/^MON_DOWN$/, ({ mons }) => (mons?.mons ?? []).map(({ name }) => thingId('mon', name))],
  [/^(FS|MDS)_/, ({ filesystems = [] }) => filesystems.map((name) => thingId('filesystem', name))],
  // Ceph keeps counting the slow operations of an OSD that has died.
  [
    /^SLOW_OPS$/,
    (ceph, { target }) => [
      thingId('ceph', target, 'writes'),
      ...(ceph.health?.slowOps?.keys() ?? []),
      ...listDownOsds(ceph),
    ],
  ],
  [/^(OBJECT_UNFOUND|PG_DAMAGED)$/, (_, { target }) => [thingId('ceph', target, 'unfound')]],
  [
    /^OSDMAP_FLAGS$/,
    ({ health }, { target }) => ['pause', ...(health?.flags ?? [])].map((flag) => thingId('ceph', target, flag)),
  ],
  [
    /^(OSD_FULL|(OSD|POOL)_(NEARFULL|BACKFILLFULL)|PG_(BACKFILL|RECOVERY)_FULL)$/,
    (ceph, { limits }) => listOsdsAbove(ceph, osdLimits(ceph, limits).nearlyFull),
  ],
  [
    /^POOL_NEAR_FULL$/,
    ({ pools = [] }) => pools.filter(({ usedQuota }) => usedQuota).map(({ name }) => thingId('cephpool', name)),
  ],
  [/^POOL_FULL$/, (ceph, { limits }) => listOsdsAbove(ceph, osdLimits(ceph, limits).full)],
  // Fallback if the OSD usage is unknown: Ceph's OSD_*FULL health checks are the cause.
  [
    /^(POOL_(NEARFULL|BACKFILLFULL)|PG_(BACKFILL|RECOVERY)_FULL)$/,
    (_, { target }) =>
      ['OSD_NEARFULL', 'OSD_BACKFILLFULL', 'OSD_FULL'].map((osdCheck) => thingId('ceph', target, osdCheck)),
  ],
];

const listDownOsds = ({ osds = [] }: Ceph): readonly string[] =>
  osds.filter(({ up }) => up === false).map(({ id }) => thingId('osd', id));

const listOsdsAbove = ({ osds = [] }: Ceph, limit: number): readonly string[] =>
  osds.filter((osd) => usedRatio(osd) > limit).map(({ id }) => thingId('osd', id));

const listRelatedThings = ({ name }: Pick<CephCheckFacts, 'name'>, ceph: Ceph, input: TargetInput): readonly string[] =>
  relatedThings.flatMap(([check, listThings]) => (check.test(name) ? listThings(ceph, input) : []));
