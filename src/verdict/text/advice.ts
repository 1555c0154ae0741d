import type { DatedFinding } from '../../checks/framework/finding.ts';
import { fillIn } from '../../checks/index.ts';
import type { IncidentParts } from './description.ts';

/** What the owner has to do, as the web UI, the weekly report and the notifications say it. */
interface Advice {
  /** `Start web/www` */
  readonly action: string;
  /** For a shell: `lxc start www --project web`. */
  readonly commands: readonly string[];
  /** Undefined if the hint has become the action. */
  readonly hint: string | undefined;
}

/** A maintenance is being done already. */
export const needsAction = (incident: { readonly cause: DatedFinding; readonly isMaintenance?: boolean }): boolean =>
  !incident.isMaintenance && !incident.cause.awaitsFirstRead && !incident.cause.isUnconfirmed;

export function adviceOf(causes: IncidentParts['causes'], hint?: string): Advice {
  const [first] = causes;
  const isHintAction = first.action !== undefined && first.action === first.hint;
  // Such an action names the cable or the options of one finding, so it only fits if the incident has that hint.
  if (isHintAction && hint && hint === first.hint) return { action: hint, commands: [], hint: undefined };
  const ownAction = isHintAction ? undefined : first.action;
  // The action of a check would repair a fault that it has not seen.
  const isUnread = first.state === 'unknown' && !['target', 'server'].includes(first.subject.kind);
  const action = isUnread ? undefined : (ownAction ?? fillIn('action', causes));
  if (!action) return { action: 'Find out with rackwatch doctor why data are missing', commands: [], hint };
  return { action, commands: [...new Set(causes.flatMap(({ command }) => command ?? []))], hint };
}
