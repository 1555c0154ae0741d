import type { FactsView } from '../../engine/insight.ts';
import { groupBy } from '../../engine/list-at.ts';
import { DAY_MS, errorKinds, type Unread } from '../../sources/lxd/facts.ts';
import type { NotVerified } from '../not-verified/item.ts';
import type { Drive } from './drives.ts';
import { describeDrive, listDrives } from './drives.ts';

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
export function symptomsOf({ failsByMs, reports }: Drive, nowMs: number): ReadonlyMap<string, string> {
  const symptoms = new Map(reports.flatMap(({ smart }) => (smart ? [...symptomsIn(smart)] : [])));
  if (failsByMs !== undefined && failsByMs - nowMs <= PREDICTION_MS)
    symptoms.set('prediction', `Ceph expects its end by ${new Date(failsByMs).toISOString().slice(0, 10)}`);
  return symptoms;
}

function* symptomsIn(smart: NonNullable<Drive['smart']>): Generator<readonly [string, string]> {
  if (smart.hasPassed === false) yield ['status', 'failed SMART self-assessment'];
  if (smart.hasCriticalWarning) yield ['warning', describeWarning(smart)];
  if (smart.isSpareLow) yield ['spare', 'too few spare blocks'];
  for (const kind of errorKinds) {
    // These sectors are unreadable now. Healthy drives can have hundreds of old errors of the other kinds.
    const isCurrent = kind === 'pending' || kind === 'uncorrectable';
    const count = (isCurrent ? smart.errors : smart.growth)?.[kind];
    if (count) yield [kind, `${count} ${isCurrent ? '' : 'new '}${errorNouns[kind]}${count === 1 ? '' : 's'}`];
  }
}

const withoutSource: Unread = {
  reason: 'no source reports it',
  remedy:
    'read the BMC by Redfish, or set `incusos_smart` on IncusOS. Otherwise run smartd, which the pages cannot see',
};

/** Why the health of a drive, or the SMART data beside the health from its BMC, is unknown. */
export function whyUnverified({ isVerified, reports }: Drive): (Unread & { readonly source: string }) | undefined {
  if (reports.some((report) => report.isVerified && !report.component)) return undefined;
  const { source = '', unread = isVerified ? undefined : withoutSource } =
    reports.find((report) => report.unread) ?? reports[0] ?? {};
  return unread && { ...unread, source: source === 'incusos' ? 'incus' : source };
}

const MAX_NAMES = 3;

export function drivesNotVerified(facts: FactsView): readonly NotVerified[] {
  const entries = listDrives(facts).flatMap((drive) => {
    const why = drive.isRemovable && drive.daemons.length === 0 ? undefined : whyUnverified(drive);
    return why ? [{ drive, ...why }] : [];
  });
  return [...groupBy(entries, ({ reason }) => reason).values()].flatMap((same) => {
    const names =
      same.length > MAX_NAMES ? `${same.length} drives` : same.map(({ drive }) => describeDrive(drive)).join(', ');
    return same.slice(0, 1).map(({ reason, remedy, source }) => ({
      source,
      subject: `the SMART health of ${names}`,
      reason,
      remedy,
      input: 'smart',
    }));
  });
}

const describeWarning = ({ isTooHot }: NonNullable<Drive['smart']>): string =>
  isTooHot ? 'critical warning about its temperature' : 'critical warning';
