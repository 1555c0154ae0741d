import {
  type NotifyEntry,
  pagers,
  type ReceiverKind,
  type ReceiverSettings,
  receiverKinds,
  type Severity,
} from '../../config/notify.ts';
import type { QuietHours } from '../../config/quiet-hours.ts';

/** An entry of `notify:` with its defaults. */
export interface Receiver<Kind extends ReceiverKind = ReceiverKind> {
  readonly kind: Kind;
  /** The kind, with a number from the second receiver of this kind: `mail-2`. */
  readonly name: string;
  readonly settings: ReceiverSettings[Kind];
  /** Empty for a heartbeat. */
  readonly severities: readonly Severity[];
  /** Undefined if it gets the alerts of the whole cluster. */
  readonly projects: readonly string[] | undefined;
  readonly quietHours: QuietHours | undefined;
  readonly getsReport: boolean;
}

/** The webhook of Alertmanager has no templates, so ntfy gets the finished title and text of a message for Discord. */
const integrations: Partial<Record<ReceiverKind, string>> = { mail: 'email', ntfy: 'discord', heartbeat: 'webhook' };

/** The name under which Alertmanager configures and counts this kind of receiver. */
export const integrationOf = (kind: ReceiverKind): string => integrations[kind] ?? kind;

export const isHeldBack = ({ quietHours }: Receiver, severity: Severity): boolean =>
  quietHours !== undefined && (severity !== 'critical' || quietHours.hold_critical);

const kindOf = (entry: NotifyEntry) => receiverKinds.find((kind) => entry[kind] !== undefined) as ReceiverKind;

function usualSeverities(kind: ReceiverKind): readonly Severity[] {
  if (kind === 'heartbeat') return [];
  if (kind === 'mail') return ['critical', 'warning', 'info'];
  return pagers.includes(kind) ? ['critical'] : ['critical', 'warning'];
}

export function listReceivers(entries: readonly NotifyEntry[]): readonly Receiver[] {
  const areWarningsSent = entries.some(
    (entry) => !entry.projects && (entry.severities ?? usualSeverities(kindOf(entry))).includes('warning'),
  );
  return entries.map((entry, index) => {
    const kind = kindOf(entry);
    const number = entries.slice(0, index + 1).filter((other) => kindOf(other) === kind).length;
    const defaults = pagers.includes(kind) && !areWarningsSent ? usualSeverities('webhook') : usualSeverities(kind);
    return {
      kind,
      name: number === 1 ? kind : `${kind}-${number}`,
      settings: entry[kind] as ReceiverSettings[ReceiverKind],
      severities: entry.severities ?? defaults,
      projects: entry.projects,
      quietHours: entry.quiet_hours,
      getsReport: entry.weekly_report === true,
    };
  });
}

/** One line for each receiver, and for each important severity that reaches nobody. Only a test earns a tick. */
export function describeReceivers(receivers: readonly Receiver[]): readonly string[] {
  if (receivers.length === 0) return ['– no receiver: alerts reach nobody until you add one to notify:'];
  const unsent = (['critical', 'warning'] as const).filter((severity) =>
    receivers.every(({ projects, severities }) => projects || !severities.includes(severity)),
  );
  const scope = receivers.some(({ projects }) => projects) ? ' for the whole cluster' : '';
  return [
    ...receivers.map(describeReceiver),
    ...unsent.map((severity) => `! no receiver gets the severity ${severity}${scope}`),
  ];
}

function describeReceiver(receiver: Receiver): string {
  const { getsReport, name, projects, quietHours, severities } = receiver;
  const scope = projects ? ` of the ${projects.length > 1 ? 'projects' : 'project'} ${projects.join(', ')}` : '';
  const text = `${name} is set to get ${severities.join(', ') || 'a request every minute'}${scope}${getsReport ? ' and the weekly report' : ''}`;
  if (!quietHours) return `– ${text}`;
  const held = [...severities.filter((severity) => isHeldBack(receiver, severity)), ...(getsReport ? ['report'] : [])];
  return held.length > 0
    ? `– ${text}; no ${held.join(' or ')} from ${quietHours.from} to ${quietHours.to} (${quietHours.time_zone})`
    : `! ${text}, so its quiet hours have no effect unless you set hold_critical`;
}
