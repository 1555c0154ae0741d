import type { Drive } from '../../model/hardware/drives/drives.ts';
import {
  describeDrive,
  driveOfComponent,
  drivesOfDaemon,
  driveTitle,
  listDrives,
  samplesOf,
  thingsOfDrive,
} from '../../model/hardware/drives/drives.ts';
import { symptomsOf } from '../../model/hardware/drives/health.ts';
import { sensorsOfDrive } from '../../model/hardware/sensors/sensors.ts';
import { listMissingDrives } from '../../model/inventories/drive-things.ts';
import { isUnhealthy } from '../../sources/bmc/facts.ts';
import type { CheckContext, CheckInput, Find } from '../framework/check.ts';
import type { FaultDefinition } from '../framework/definition.ts';
import { defineFault } from '../framework/definition.ts';
import type { DatedFinding, Fault } from '../framework/finding.ts';
import { severityItems } from '../framework/finding.ts';
import { ratioLimit } from '../framework/limit.ts';
import { awaitedIf } from '../framework/missing-input.ts';
import type { Server } from './servers.ts';
import { componentLabels, componentThing, forEachServer, identifyComponent, needsBmc } from './servers.ts';

/** A drive that is gone explains its other faults. */
const goneAs = (drive: Drive | undefined, { facts, missing }: CheckInput): readonly string[] =>
  listMissingDrives(missing, facts).flatMap(({ listed, thing }) => (drive && listed === drive ? thing.id : []));

/** The things whose faults explain why a daemon of Ceph is down. */
export const driveCausesOf = (daemon: string, { facts, missing }: CheckInput): readonly string[] => [
  ...listMissingDrives(missing, facts).flatMap(({ daemons, thing }) => (daemons.includes(daemon) ? thing.id : [])),
  ...drivesOfDaemon(facts, daemon)
    .flatMap(thingsOfDrive)
    .map(({ id }) => id),
];

const minLifeLeft = ratioLimit(0.1, 'Minimum remaining write endurance of a drive, as a ratio.');

function judgeComponent(
  { health = 'ok', lifeLeftRatio = 1 }: NonNullable<Drive['component']>,
  { limits }: CheckInput,
): DriveFault | undefined {
  if (health === 'critical' || health === 'warning')
    return {
      text: health === 'critical' ? 'has failed' : 'has a warning',
      items: severityItems(health === 'critical'),
    };
  const isWorn = health === 'ok' && lifeLeftRatio < limits.of(minLifeLeft);
  return isWorn ? { text: `has ${Math.round(100 * lifeLeftRatio)} % of its rated writes left` } : undefined;
}

const findDrivesOfBmc = ({ bmc: { components = [] }, owner }: Server, input: CheckContext): readonly Fault[] =>
  components.flatMap((component) => {
    const fault = component.kind === 'drive' && judgeComponent(component, input);
    if (!fault) return [];
    const [drive, name] = [driveOfComponent(input.facts, owner, component.id), `${component.name} of ${owner}`];
    return {
      ...fault,
      state: 'degraded',
      ...identifyComponent(owner, component, input.check),
      labels: componentLabels(component),
      isEarlyWarning: component.health !== 'critical',
      name,
      title: drive ? driveTitle(drive) : name,
      text: `${drive ? describeDrive(drive) : `drive ${name}`} ${fault.text}`,
      possibleCauses: [...goneAs(drive, input), ...(drive && !isUnhealthy(component) ? [drive.thing.id] : [])],
    };
  });

const bmcDriveUnhealthy = defineFault({
  name: 'BmcDriveUnhealthy',
  action: 'Replace the disk(s) NAME',
  stableText: 'drive NAME is unhealthy',
  limit: minLifeLeft,
  check: {
    part: 'hardware',
    needs: needsBmc('components'),
    find: forEachServer(findDrivesOfBmc),
  },
  alert: {
    group: 'bmc',
    component: 'hardware',
    severity: 'warning',
    for: ['5m', 'two readings of a slow BMC'],
    thingLabels: ['member', 'id'],
    otherLabels: ['drive'],
    dashboard: ['rackwatch-hardware', 'Drives'],
  },
});

/** `text` is the part of the message after the name of the drive. */
type DriveFault = Pick<Fault, 'text' | 'items' | 'plural' | 'possibleCauses'>;

const forEachDrive =
  (find: (drive: Drive, input: CheckInput) => DriveFault | undefined): Find =>
  (input) =>
    listDrives(input.facts).flatMap((drive) => {
      const fault = find(drive, input);
      return fault ? [toFault(drive, fault, input)] : [];
    });

/** A drive does not recover because rackwatch has restarted, or because a source is silent. */
function isUnread({ member, thing }: DatedFinding, { facts, targets }: CheckInput): boolean {
  const drive = listDrives(facts).find((one) => one.thing.id === thing);
  if (drive?.reports.some(({ unread }) => unread?.isPending)) return true;
  const silent = targets.filter(({ up }) => !up);
  if (!drive) return silent.some(({ source, target }) => source === 'ceph' || target === member);
  // If node_exporter is silent, the sample of another source can be from before the fault.
  return silent.some(({ source, target }) => target === member && (!drive.smart || source === 'node'));
}

function toFault(drive: Drive, fault: DriveFault, input: CheckInput): Fault {
  const { component, id, member, smart, thing } = drive;
  const ofBmc = component && isUnhealthy(component) ? [componentThing(member, component).id] : [];
  return {
    ...fault,
    state: 'degraded',
    isEarlyWarning: true,
    thing,
    // It is a label of the alert, so it has nothing that a further source can change.
    name: member ? `${id} of ${member}` : id,
    title: driveTitle(drive),
    text: `${describeDrive(drive)} ${fault.text}`,
    possibleCauses: [...goneAs(drive, input), ...ofBmc, ...(fault.possibleCauses ?? [])],
    ...(member && { member }),
    ...(smart?.atMs && { details: [`SMART data of ${new Date(smart.atMs).toISOString().slice(0, 10)}`] }),
  };
}

const driveAlert = {
  group: 'insights',
  component: 'hardware',
  severity: 'warning',
  sources: ['ceph', 'bmc', 'incus', 'node'],
  dashboard: ['rackwatch-hardware', 'Faults'],
} as const;

const driveFailing = defineFault({
  name: 'DriveFailing',
  action: 'Replace the disk(s) NAME',
  stableText: 'drive NAME is failing',
  inputs: ['smart'],
  collectors: ['drives'],
  explains: ['DriveWornOut', 'DriveTooHot'],
  check: {
    part: 'hardware',
    lacksInput: awaitedIf(isUnread),
    find: forEachDrive((drive, { nowMs }) => {
      const symptoms = symptomsOf(drive, nowMs);
      return symptoms.size === 0
        ? undefined
        : {
            text: `is failing: ${[...symptoms.values()].join(', ')}`,
            items: [...symptoms.keys()],
            plural: 'drives are failing',
          };
    }),
  },
  alert: {
    ...driveAlert,
    for: ['5m', 'the other sources add the bay and the OSD meanwhile'],
  },
});

const maxWear = ratioLimit(0.9, 'Maximum used share of the rated writes of a drive, according to SMART or Ceph.');

const driveWornOut = defineFault({
  name: 'DriveWornOut',
  action: 'Replace the disk(s) NAME',
  stableText: 'drive NAME is worn',
  inputs: ['smart', 'drive-wear'],
  collectors: ['drives'],
  limit: maxWear,
  check: {
    part: 'hardware',
    lacksInput: awaitedIf(isUnread),
    find: forEachDrive((drive, { limits }) => {
      const { wearRatio = 0 } = drive;
      const isWorn = wearRatio > limits.of(maxWear) || samplesOf(drive).some(({ isWornOut }) => isWornOut);
      const text = `is worn: it has used ${Math.round(100 * wearRatio)} % of its rated writes`;
      return isWorn ? { text, plural: 'drives are worn' } : undefined;
    }),
  },
  alert: {
    ...driveAlert,
    for: ['15m', 'DriveFailing fires first'],
  },
});

const driveTooHot = defineFault({
  name: 'DriveTooHot',
  action: 'Improve the cooling of the disk(s) NAME',
  stableText: 'drive NAME is too hot',
  inputs: ['smart'],
  collectors: ['drives'],
  check: {
    part: 'hardware',
    lacksInput: awaitedIf(isUnread),
    find: forEachDrive((drive, { facts }) => {
      const hot = samplesOf(drive).find(({ isTooHot }) => isTooHot);
      if (!hot) return undefined;
      const text = `is too hot${hot.celsius ? `: ${hot.celsius} °C` : ''}`;
      // Its sensor is read more often, and may have been reported first.
      return { text, plural: 'drives are too hot', possibleCauses: sensorsOfDrive(facts, drive) };
    }),
  },
  alert: {
    ...driveAlert,
    sources: ['ceph', 'node'],
    for: ['15m', 'DriveFailing fires first'],
  },
});

export const driveFaults: readonly FaultDefinition[] = [driveFailing, driveWornOut, driveTooHot, bmcDriveUnhealthy];
