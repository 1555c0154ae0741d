import type { DatedFinding } from '../checks/finding.ts';
import { fillIn } from '../checks/index.ts';
import type { Story } from './description.ts';

/** What the owner has to do, in the words of the card, the week and the message. */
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
  !incident.isMaintenance && !incident.cause.isPending && !incident.cause.isUnconfirmed;

export function adviceOf(causes: Story['causes'], hint?: string): Advice {
  const [first] = causes;
  // Such a hint is the same action, with the cable or the options that it needs.
  if (hint && /^(Check|Run|For notifications,) /.test(hint)) return { action: hint, commands: [], hint: undefined };
  // The action of a check would repair a fault that it has not seen.
  const isUnread = first.state === 'unknown' && !['target', 'server'].includes(first.subject.kind);
  const action = isUnread ? undefined : (first.action ?? fillIn('action', causes));
  if (!action) return { action: 'Find out with rackwatch doctor why data are missing', commands: [], hint };
  return { action, commands: [...new Set(causes.flatMap(({ command }) => command ?? []))], hint };
}
