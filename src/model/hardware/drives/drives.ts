import type { FactsView } from '../../../engine/insight.ts';
import type { BmcFacts } from '../../../sources/bmc/facts.ts';
import { bmcFacts } from '../../../sources/bmc/facts.ts';
import { cephFacts } from '../../../sources/ceph/facts.ts';
import { type DriveReport, isDrive, lxdFacts, serialOf } from '../../../sources/lxd/facts.ts';
import { describeBay, nodeFacts } from '../../../sources/node/facts.ts';
import { oncePerView } from '../../once-per-view.ts';
import type { Thing } from '../../things.ts';
import { thingOf } from '../../things.ts';
import { joinReports, normalSerial } from './join.ts';
import { isRemoved, listNodeReports, withoutOutdatedSample } from './node-reports.ts';
import { distrustRaidVolume } from './raid-volumes.ts';

interface Report extends DriveReport {
  readonly source: string;
  readonly member: string;
  /** Whether the source currently reports the drive's health, good or bad. */
  readonly isVerified: boolean;
  readonly component?: BmcFacts['components'][number];
}

/** A physical drive, combined from the reports of all sources. Its id is unique on its member. */
export interface Drive extends Omit<Report, 'source'> {
  readonly thing: Thing;
  /** The serial number, or else the best name that a source has. */
  readonly name: string;
  readonly daemons: readonly string[];
  readonly reports: readonly Report[];
}

export const drivesByMember = oncePerView((facts): ReadonlyMap<string, readonly Drive[]> => {
  // The first report gives a drive its id, which must not change when the SMART collectors are installed.
  const all: readonly Report[] = [...reportsOfSystems(facts), ...reportsOfBmcs(facts), ...listNodeReports(facts)];
  const byMember = Map.groupBy(all.map(distrustRaidVolume), ({ member }) => member);
  return new Map(
    [...byMember].map(([member, reports]) => {
      const groups = joinReports(Map.groupBy(reports, ({ source }) => source).values())
        .filter((group) => !isRemoved(group, member, facts))
        .map(withoutOutdatedSample);
      const ids = groups.map(idsOf);
      const isOnlyOfNode = (index: number) => groups[index]?.[0]?.source === nodeFacts.source;
      const competingIdsOf = (index: number) =>
        ids.filter((_, i) => i !== index && (isOnlyOfNode(index) || !isOnlyOfNode(i)));
      const uniqueId = (index: number) =>
        ids[index]?.find((id, rank) => competingIdsOf(index).every((other) => other[rank] !== id)) ?? String(index);
      return [member, groups.map((group, index) => toDrive(member, uniqueId(index), group))];
    }),
  );
});

export const listDrives = oncePerView((facts): readonly Drive[] => [...drivesByMember(facts).values()].flat());

const drivesByDaemon = oncePerView((facts) => {
  const index = new Map<string, Drive[]>();
  for (const drive of listDrives(facts)) for (const daemon of drive.daemons) index.getOrInsert(daemon, []).push(drive);
  return index;
});

/** @param daemon such as `osd.5` */
export const drivesOfDaemon = (facts: FactsView, daemon: string): readonly Drive[] =>
  drivesByDaemon(facts).get(daemon) ?? [];

export const driveOfComponent = (facts: FactsView, member: string, id: string): Drive | undefined =>
  drivesByMember(facts)
    .get(member)
    ?.find(({ component }) => component?.id === id);

/** The drive, and the component under which the findings of its BMC are filed. */
export const thingsOfDrive = ({ component, member, thing }: Drive): readonly Thing[] =>
  component ? [thing, thingOf('part', member, 'drive', component.id)] : [thing];

function* reportsOfSystems(facts: FactsView): Generator<Report> {
  const hasHealth = ({ smart, unread }: DriveReport) => !unread && smart?.hasPassed !== undefined;
  for (const { facts: ceph, up } of facts.of(cephFacts))
    for (const drive of ceph.drives ?? []) yield { source: 'ceph', isVerified: up && hasHealth(drive), ...drive };
  for (const { facts: host, source = lxdFacts.source, target: member, up } of facts.of(lxdFacts)) {
    for (const drive of host.osDrives ?? [])
      yield { source: 'incusos', member, isVerified: up && hasHealth(drive), ...drive };
    for (const drive of host.drives ?? []) {
      const pool = host.poolSources?.find(({ file }) => drive.files.includes(file))?.pool;
      yield { source, member, isVerified: false, pool, ...drive };
    }
  }
}

const reportsOfBmcs = (facts: FactsView): readonly Report[] =>
  facts.of(bmcFacts).flatMap(({ facts: bmc, target, up }) =>
    (bmc.components ?? []).flatMap((component) => {
      const { details: { media, model, serial, slot: bay } = {}, drive, health, id, kind, name } = component;
      if (kind !== 'drive' || health === 'absent' || !isDrive({ model: model ?? name })) return [];
      const isVerified = up && bmc.reachable !== false && health !== undefined;
      return {
        source: 'bmc',
        member: bmc.member || target,
        isVerified,
        component,
        id,
        serial: serialOf(serial),
        model,
        media,
        bay,
        ...drive,
      };
    }),
  );

/**
 * The possible ids of a drive, best first. Ceph's id takes precedence over the serial number, because it is known
 * earlier and an id must not change during a fault.
 */
const idsOf = (group: readonly Report[]): readonly string[] =>
  group
    .slice(0, 1)
    .flatMap(({ device, id, serial, source, wwn }) => [
      source === 'ceph' ? id : serial ? normalSerial(serial) : (wwn ?? id),
      `${source}.${id}`,
      `${source}.${device}`,
    ]);

function toDrive(member: string, id: string, reports: readonly Report[]): Drive {
  const first = <K extends keyof Report>(key: K, among = reports) =>
    among.find((report) => report[key] !== undefined)?.[key];
  const component = first('component');
  // node_exporter can report an outdated device name, or the name of an NVMe controller.
  const hostsFirst = reports.filter(({ source }) => source !== nodeFacts.source).toReversed();
  // smartctl and the BMC report the serial number that is printed on the drive. udev may report a different one.
  const serial =
    first(
      'serial',
      reports.filter((report) => report.smart ?? report.component),
    ) ?? first('serial');
  // Ceph reports the name that the device had when the daemon started, which may be outdated.
  const device = first('device', hostsFirst) ?? first('device');
  // Ceph derives its wear value from the same SMART statistics, so it is implausible whenever they are.
  const isImplausible = reports.some(({ smart }) => smart?.hasImplausibleWear);
  const wear = reports
    .map(
      ({ smart, source, wearRatio }) =>
        smart?.wearRatio ?? (isImplausible && source === 'ceph' ? undefined : wearRatio),
    )
    .filter((ratio) => ratio !== undefined);
  const sampled = reports.filter(({ isVerified, smart }) => isVerified && smart?.atMs);
  return {
    id,
    member,
    thing: thingOf('drive', member, id),
    name: serial ?? component?.name ?? (reports[0]?.source === 'ceph' ? id : (device ?? id)),
    serial,
    device,
    model: first('model'),
    media: first('media', hostsFirst) ?? first('media'),
    sizeBytes: first('sizeBytes'),
    bay: first('bay'),
    daemons: first('daemons') ?? [],
    pool: first('pool'),
    isRemovable: reports.some(({ isRemovable }) => isRemovable),
    wearRatio: wear.length > 0 ? Math.max(...wear) : undefined,
    failsByMs: first('failsByMs'),
    smart: first('smart', sampled) ?? first('smart'),
    isVerified: reports.some(({ isVerified }) => isVerified),
    reports,
    ...(component && { component }),
  };
}

/**
 * The highest reported wear. Unlike `wearRatio`, this includes the BMC's remaining life, which has a separate check.
 */
export const wearOf = ({ component, wearRatio }: Drive): number | undefined =>
  component?.lifeLeftRatio === undefined
    ? wearRatio
    : Math.max(wearRatio ?? 0, Number((1 - component.lifeLeftRatio).toFixed(4)));

/**
 * The SMART samples to check for overheating and exceeded write endurance. node_exporter's sample is usually newer than
 * Ceph's.
 */
export const samplesOf = ({ reports, smart }: Drive): readonly NonNullable<Drive['smart']>[] =>
  [reports.find(({ source }) => source === nodeFacts.source)?.smart, smart].filter((sample) => sample !== undefined);

/** An SSD whose health is known, but not its wear. */
export const lacksWear = (drive: Drive): boolean =>
  drive.isVerified && (drive.media === 'SSD' || drive.smart?.isSsd === true) && wearOf(drive) === undefined;

export type DriveLabel = Pick<Drive, 'name' | 'serial' | 'member' | 'bay' | 'daemons' | 'component'>;

/** `WKD3F8K2 in bay 1`. If the bay is unknown, adds the BMC's name for the drive, which often shows its location. */
export function nameWithBay({ bay, component, name }: DriveLabel): string {
  if (bay !== undefined) return name.includes(`(${describeBay(bay)})`) ? name : `${name} in ${describeBay(bay)}`;
  return component && component.name !== name ? `${name} (${component.name})` : name;
}

/** `WKD3F8K2 in bay 1 of langara` */
export const driveTitle = (drive: DriveLabel): string =>
  `${nameWithBay(drive)}${drive.member && ` of ${drive.member}`}`;

/** `drive WKD3F8K2 in bay 1 of langara (osd.5)` */
export const describeDrive = (drive: DriveLabel): string =>
  `drive ${driveTitle(drive)}${drive.daemons.length > 0 ? ` (${drive.daemons.join(', ')})` : ''}`;
