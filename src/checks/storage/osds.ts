import { drivesOfDaemon, nameWithBay } from '../../model/hardware/drives/drives.ts';
import { currentList } from '../../model/known-list.ts';
import { isOsdUp } from '../../model/storage/ceph-layout.ts';
import { thingId } from '../../model/things.ts';
import { type CephFacts, type CephOsdFacts, cephFacts } from '../../sources/ceph/facts.ts';
import type { Find, TargetInput } from '../framework/check.ts';
import { defineFault, type FaultDefinition, mutedWithMember, type SelectFindings } from '../framework/definition.ts';
import type { Fault } from '../framework/finding.ts';
import { flappingCheck } from '../framework/flapping.ts';
import type { Limits } from '../framework/limit.ts';
import { amountLimit, ratioLimit } from '../framework/limit.ts';
import { driveCausesOf } from '../hardware/drives.ts';
import { previousCauseOf } from '../members/earlier-faults.ts';
import { serversInMaintenance } from '../members/worst-fault.ts';
import { duringAnOutage, ifFresh } from './freshness.ts';
import { findPlannedOsds, identifyOsd } from './osd-work.ts';

/** `text` is the part of the message after the name of the OSD. */
type OsdFault = Pick<Fault, 'state' | 'text' | 'value' | 'plural' | 'isOutOfService' | 'dependsOn' | 'possibleCauses'>;

const forEachOsd = (
  findFault: (osd: CephOsdFacts, ceph: Partial<CephFacts>, input: TargetInput) => OsdFault | undefined,
): Find =>
  ifFresh((ceph, input) =>
    (ceph.osds ?? []).flatMap((osd) => {
      const fault = findFault(osd, ceph, input);
      if (!fault) return [];
      const identity = identifyOsd(osd);
      return [{ ...identity, ...fault, text: `${identity.name} ${fault.text}` }];
    }),
  );

/** The check also reports the steps of a replacement in which the OSD runs, or does not exist. */
const downOsds: SelectFindings = (findings, { facts }) => {
  const isDown = (thing: string) =>
    currentList(facts, cephFacts, 'osds').some(({ id, up }) => up === false && thingId('osd', id) === thing);
  return findings.filter(({ check, planned, thing }) => check === 'CephOsdDown' && (!planned || isDown(thing)));
};

const cephOsdDown = defineFault({
  name: 'CephOsdDown',
  action: 'Start or replace NAME',
  metrics: ['rackwatch_ceph_osd_up'],
  check: {
    part: 'storage',
    needs: { source: cephFacts, collectors: ['osds'], subject: 'the state of the OSDs' },
    lacksInput: duringAnOutage,
    find: (context) => {
      const planned = ifFresh(findPlannedOsds)(context);
      const failed = forEachOsd(describeOsdState)(context);
      return [...planned, ...failed.filter(({ thing }) => !planned.some((one) => one.thing.id === thing.id))];
    },
  },
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'warning',
    for: ['5m', 'an OSD restarts within one or two minutes'],
    labels: mutedWithMember,
    thingLabels: ['osd'],
    otherLabels: ['member', 'device_class'],
    firesFor: downOsds,
    dashboard: ['rackwatch-storage', 'OSDs'],
  },
});

function describeOsdState(osd: CephOsdFacts, ceph: Partial<CephFacts>, input: TargetInput): OsdFault | undefined {
  if (osd.up === undefined)
    return { state: 'unknown', text: 'has an unknown state', plural: 'OSDs have an unknown state' };
  if (isOsdUp(osd)) return undefined;
  const drives = drivesOfDaemon(input.facts, `osd.${osd.id}`).map((drive) => `drive ${nameWithBay(drive)}`);
  const text = drives.length > 0 ? `is down (${drives.join(', ')})` : 'is down';
  const possibleCauses = driveCausesOf(`osd.${osd.id}`, input);
  const fault = { state: 'degraded', text, plural: 'OSDs are down', isOutOfService: true, possibleCauses } as const;
  return hasFailedAlone(osd, ceph, input) ? { ...fault, dependsOn: [] } : fault;
}

/** An evacuation stops no OSD. After the reboot, however, the OSDs of the server return one by one. */
function hasFailedAlone({ id, member }: CephOsdFacts, { osds = [] }: Partial<CephFacts>, input: TargetInput): boolean {
  const server = thingId('server', member);
  return (
    serversInMaintenance(input.facts, 'running').includes(server) &&
    osds.some((other) => other.member === member && isOsdUp(other)) &&
    previousCauseOf(thingId('osd', id), input) !== server
  );
}

const flappingChanges = amountLimit(4, 'Number of times that an OSD goes down or returns within half an hour.');

const cephOsdFlapping = defineFault({
  name: 'CephOsdFlapping',
  action: 'Check the disk and the log of NAME',
  stableText: 'NAME repeatedly goes down and returns',
  explains: 'CephOsdDown',
  subject: 'flapping OSDs',
  limit: flappingChanges,
  metrics: ['rackwatch_ceph_osd_up'],
  check: flappingCheck({
    part: 'storage',
    metric: 'rackwatch_ceph_osd_up',
    labels: ['osd', 'member'],
    counts: 'changes',
    windowMinutes: 30,
    losses: ['CephOsdDown'],
    isTooOften: (count, limits) => count >= limits.of(flappingChanges),
    describe({ member, osd }) {
      const identity = identifyOsd({ id: osd, member });
      return {
        ...identity,
        text: `${identity.name} has gone down or returned`,
        plural: 'OSDs repeatedly go down and return',
      };
    },
  }),
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'warning',
    for: ['1m', 'the count already delays the alert'],
    thingLabels: ['osd'],
    otherLabels: ['member', 'device_class'],
    dashboard: ['rackwatch-storage', 'OSDs'],
  },
});

const osdNearlyFull = ratioLimit(
  0.8,
  "Used space of an OSD, as a ratio. Ceph's own nearfull ratio applies if it is lower.",
);

/** CephOsdFull fires at least this far below the ratio at which Ceph stops writes. */
const FULL_MARGIN = 0.05;

const osdFull = ratioLimit(
  0.9,
  `Used space of an OSD that is about to stop writes, as a ratio. At most Ceph's own full ratio minus ${FULL_MARGIN} applies.`,
);

/** The thresholds are lower if Ceph's own ratios are low. */
export const osdLimits = ({ fullRatios: { full = 1, nearfull = 1 } = {} }: Partial<CephFacts>, limits: Limits) => ({
  nearlyFull: Math.min(limits.of(osdNearlyFull), nearfull),
  full: Math.min(limits.of(osdFull), full - FULL_MARGIN),
});

const cephOsdFull = defineFault({
  name: 'CephOsdFull',
  action: 'Make room on NAME',
  stableText: 'NAME is full',
  explains: 'CephOsdNearlyFull',
  limit: osdFull,
  metrics: ['rackwatch_ceph_osd_used_ratio'],
  check: {
    part: 'storage',
    lacksInput: duringAnOutage,
    find: forEachOsd((osd, ceph, { limits }) => describeOsdUsage(osd, osdLimits(ceph, limits).full, 'OSDs are full')),
  },
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'critical',
    for: ['5m', 'short, because the remaining space can run out within minutes'],
    thingLabels: ['osd'],
    otherLabels: ['member', 'device_class'],
    dashboard: ['rackwatch-storage', 'Usage by OSD'],
  },
});

/** Fill level as a ratio; 0 if unknown. */
export const usedRatio = ({ sizeBytes, usedBytes }: CephOsdFacts): number =>
  sizeBytes && usedBytes !== undefined ? usedBytes / sizeBytes : 0;

function describeOsdUsage(osd: CephOsdFacts, limit: number, plural: string): OsdFault | undefined {
  const ratio = usedRatio(osd);
  if (ratio <= limit) return undefined;
  const text = `is ${Math.floor(ratio * 100)} % full`;
  return { state: 'degraded', text, plural, value: ratio };
}

const cephOsdNearlyFull = defineFault({
  name: 'CephOsdNearlyFull',
  action: 'Make room on NAME',
  stableText: 'NAME is nearly full',
  limit: osdNearlyFull,
  metrics: ['rackwatch_ceph_osd_used_ratio'],
  check: {
    part: 'storage',
    lacksInput: duringAnOutage,
    find: forEachOsd((osd, ceph, { limits }) =>
      describeOsdUsage(osd, osdLimits(ceph, limits).nearlyFull, 'OSDs are nearly full'),
    ),
  },
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'warning',
    for: ['15m', 'recovery temporarily fills OSDs'],
    thingLabels: ['osd'],
    otherLabels: ['member', 'device_class'],
    dashboard: ['rackwatch-storage', 'Usage by OSD'],
  },
});

export const osdFaults: readonly FaultDefinition[] = [cephOsdDown, cephOsdFlapping, cephOsdFull, cephOsdNearlyFull];
