import { completeFacts, type FactsView } from '../../engine/insight.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import type { Drive, DriveLabel } from '../hardware/drives/drives.ts';
import { drivesByMember, drivesOfDaemon } from '../hardware/drives/drives.ts';
import { isSameDrive, normalSerial } from '../hardware/drives/join.ts';
import type { Thing } from '../things.ts';
import { missingThing } from '../things-of-facts.ts';
import type { KnownThing, ListedThing, Lister } from './things.ts';

/**
 * Stores the details that no source reports once a drive is gone. State files have them as the name of a parent.
 */
export function rememberDrive(drive: Drive | undefined, path?: string): Pick<ListedThing, 'of'> {
  const { bay, component, daemons, serial } = drive ?? {};
  const fields = Object.entries({ serial, bay, path, part: component?.id, daemons: daemons?.join() });
  const name = String(new URLSearchParams(fields.filter((field): field is [string, string] => Boolean(field[1]))));
  return name === '' ? {} : { of: { kind: 'drive_details', name } };
}

const recall = (thing: KnownThing, field: 'serial' | 'bay' | 'path' | 'part' | 'daemons'): string | undefined =>
  new URLSearchParams(thing.of?.name).get(field) ?? undefined;

/** The drives of each host, except for removable drives and drives that are only known by their device name. */
export const hostDriveThings: Lister = (facts) =>
  facts.of(lxdFacts).flatMap((read) => {
    const { source = lxdFacts.source, target: member } = read;
    if (!completeFacts(read).drives) return [];
    const joined = drivesByMember(facts).get(member) ?? [];
    const ofHost = joined.flatMap(({ reports }) => reports.find((report) => report.source === source) ?? []);
    const things = joined.flatMap((drive): ListedThing[] => {
      const { isRemovable, path, serial, wwn } = drive.reports.find((report) => report.source === source) ?? {};
      const isShared = ofHost.filter((other) => other.serial === serial).length > 1;
      const name = (isShared ? undefined : serial) ?? wwn ?? path;
      if (name === undefined || isRemovable) return [];
      const replaces = (old: KnownThing) =>
        name === path || path === recall(old, 'path') || (drive.bay !== undefined && drive.bay === recall(old, 'bay'));
      return [{ name, member, replaces, ...rememberDrive(drive, path) }];
    });
    return { source, target: member, inventories: [{ kind: 'drive', things }] };
  });

const findListed = (facts: FactsView, member: string, serial: string | undefined): Drive | undefined =>
  drivesByMember(facts)
    .get(member)
    ?.find(({ reports }) => reports.some((report) => isSameDrive(report, { id: '', serial })));

/** Whether another drive has the bay of a missing one, or its daemons have moved to other drives. */
export function isDriveReplaced(thing: KnownThing, facts: FactsView): boolean {
  const [daemons, serial, bay] = [recall(thing, 'daemons')?.split(','), recall(thing, 'serial'), recall(thing, 'bay')];
  const { member = '' } = thing;
  if (!serial || findListed(facts, member, serial)) return false;
  const isPresent = ({ reports }: Drive) => reports.some(({ source }) => source === thing.source);
  // The BMC may give the new drive another id, and report its bay later than the host lists it.
  const isSuccessor = (drive: Drive) => drive.bay === bay && drive.serial !== undefined && isPresent(drive);
  if (bay !== undefined && drivesByMember(facts).get(member)?.some(isSuccessor)) return true;
  if (!daemons) return false;
  return daemons
    .map((daemon) => drivesOfDaemon(facts, daemon))
    .every((drives) => drives.length > 0 && drives.every(isPresent));
}

export interface MissingDrive extends DriveLabel {
  /** One entry for each source in which the drive is missing. */
  readonly known: readonly KnownThing[];
  /** Derived from the first entry of `known`. Its fault explains the drive's other faults. */
  readonly thing: Thing;
  /** The drive's id in the BMC. */
  readonly partId: string | undefined;
  /** Set while another source still lists the drive. */
  readonly listed: Drive | undefined;
}

export function listMissingDrives(missing: readonly KnownThing[], facts?: FactsView): readonly MissingDrive[] {
  const keyOf = (thing: KnownThing) =>
    `${thing.member || thing.target} ${normalSerial(recall(thing, 'serial') ?? thing.name)}`;
  return [
    ...Map.groupBy(
      missing.filter(({ kind }) => kind === 'drive'),
      keyOf,
    ).values(),
  ].map((known) => {
    const [first] = known as [KnownThing];
    const [serial, bay, partId, daemons] = (['serial', 'bay', 'part', 'daemons'] as const).map(
      (field) => known.flatMap((thing) => recall(thing, field) ?? [])[0],
    );
    const member = first.member || first.target;
    const listed = facts && findListed(facts, member, serial);
    // If the bay is unknown, the BMC's name for the drive shows its location.
    const name = serial && !bay && first.source === 'bmc' ? `${serial}, ${first.name}` : (serial ?? first.name);
    return {
      known,
      thing: missingThing(first),
      partId,
      listed,
      member,
      name,
      serial,
      bay,
      daemons: daemons?.split(',') ?? listed?.daemons ?? [],
    };
  });
}
