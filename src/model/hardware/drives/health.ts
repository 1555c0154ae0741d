import type { FactsView } from '../../../engine/insight.ts';
import { DAY_MS } from '../../../engine/units.ts';
import { errorKinds, type Unread } from '../../../sources/lxd/facts.ts';
import { isVirtualDrive, nodeFacts } from '../../../sources/node/facts.ts';
import type { NotVerified } from '../../watching/not-verified/item.ts';
import type { Drive } from './drives.ts';
import { describeDrive, lacksWear, listDrives } from './drives.ts';
import { listServersWithoutDrives, virtualDrive, whyUnreported } from './unreported.ts';

const errorNouns = {
  reallocated: 'reallocated sector',
  pending: 'pending sector',
  uncorrectable: 'uncorrectable sector',
  reported: 'uncorrected error',
  media: 'media error',
} as const;

/** Ceph's default of `mgr/devicehealth/warn_threshold`. */
const PREDICTION_MS = 12 * 7 * DAY_MS;

/** The signs that a drive is failing, by their kind. */
export function symptomsOf({ failsByMs, media, reports }: Drive, nowMs: number): ReadonlyMap<string, string> {
  const symptoms = new Map(
    reports.flatMap(({ smart }) => (smart ? [...symptomsIn(smart), ...errorsIn(smart, media)] : [])),
  );
  if (failsByMs !== undefined && failsByMs - nowMs <= PREDICTION_MS)
    symptoms.set('prediction', `Ceph expects its end by ${new Date(failsByMs).toISOString().slice(0, 10)}`);
  return symptoms;
}

function* symptomsIn(smart: NonNullable<Drive['smart']>): Generator<readonly [string, string]> {
  if (smart.hasPassed === false) yield ['status', 'failed SMART self-assessment'];
  else if (smart.failingAttributes?.length)
    yield ['attribute', `failed attribute ${smart.failingAttributes.join(' and ')}`];
  if (smart.hasCriticalWarning) yield ['warning', 'critical warning'];
  if (smart.isSpareLow) yield ['spare', 'too few spare blocks'];
  if (smart.hasFailedSelfTest) yield ['self-test', 'failed self-test'];
}

function* errorsIn(smart: NonNullable<Drive['smart']>, media: Drive['media']): Generator<readonly [string, string]> {
  const isSsd = smart.isSsd ?? media === 'SSD';
  for (const kind of errorKinds) {
    // On a hard disk, these sectors are unreadable now. All other counts include old errors, which healthy drives have.
    const isCurrent = !isSsd && (kind === 'pending' || kind === 'uncorrectable');
    const count = (isCurrent ? smart.errors : smart.growth)?.[kind];
    if (count) yield [kind, `${count} ${isCurrent ? '' : 'new '}${errorNouns[kind]}${count === 1 ? '' : 's'}`];
  }
}

type Why = Unread & { readonly source: string };

/**
 * Explains why the health of a drive is unknown, or why its SMART data is missing although the BMC reports its health.
 */
export function whyUnverified(drive: Drive, facts: FactsView): Why | undefined {
  const { isVerified, reports } = drive;
  if (reports.some((report) => report.isVerified && !report.component)) return undefined;
  const { source, unread } = reports.find((report) => report.unread) ?? reports[0] ?? {};
  if (isVerified && !unread) return undefined;
  const why =
    isVirtualDrive(drive) && (!unread || source === nodeFacts.source)
      ? virtualDrive
      : (unread ?? whyUnreported(drive, facts));
  return { ...why, source: configuredAs(source) };
}

const configuredAs = (source = ''): string => (source === 'incusos' ? 'incus' : source);

const MAX_NAMES = 3;

const nameDrives = (drives: readonly Drive[]): string =>
  drives.length > MAX_NAMES ? `${drives.length} drives` : drives.map(describeDrive).join(', ');

export function drivesNotVerified(facts: FactsView): readonly NotVerified[] {
  const drives = listDrives(facts).filter(({ daemons, isRemovable }) => !isRemovable || daemons.length > 0);
  return [
    ...healthNotVerified(drives, facts),
    ...listServersWithoutDrives(facts),
    ...wearNotVerified(drives.filter(lacksWear)),
  ];
}

function healthNotVerified(drives: readonly Drive[], facts: FactsView): readonly NotVerified[] {
  const entries = drives.flatMap((drive) => {
    const why = whyUnverified(drive, facts);
    return why ? [{ drive, ...why }] : [];
  });
  return [...Map.groupBy(entries, ({ reason, remedy }) => `${reason} ${remedy}`).values()].flatMap((same) =>
    same.slice(0, 1).map(({ reason, remedy, source }) => ({
      source,
      subject: `the SMART health of ${nameDrives(same.map(({ drive }) => drive))}`,
      reason,
      remedy,
      input: 'smart',
    })),
  );
}

const wearRemedies: Readonly<Record<string, string>> = {
  ceph: 'run update-smart-drivedb on the server, which may know the model, or ',
  node: 'for an NVMe drive, install nvme-cli and jq. For others, read `sudo smartctl -x /dev/DISK` or ',
};

function wearNotVerified(drives: readonly Drive[]): readonly NotVerified[] {
  const bySource = Map.groupBy(drives, ({ reports }) =>
    configuredAs(reports.find(({ isVerified }) => isVerified)?.source),
  );
  return [...bySource].map(([source, same]) => ({
    source,
    subject: `the wear of ${nameDrives(same)}`,
    reason: 'no source has a usable value',
    remedy: `${wearRemedies[source] ?? ''}use the tool of the vendor, which the pages cannot see`,
    input: 'drive-wear',
  }));
}
