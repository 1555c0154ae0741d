import type { EndReason } from '../verdict/end-reasons.ts';
import { formatLocalTime } from './local-time.ts';

const phrases: Readonly<Record<EndReason['reason'], string>> = {
  repaired: 'repaired',
  quiet: 'no further events',
  accepted: 'accepted',
  planned: 'planned work',
};

/** `repaired`, or `accepted until 2027-01-02 08:00 +0100`. alerts/templates/page.tmpl parses this. */
export function formatEndReason(ending: EndReason | undefined): string {
  if (!ending) return '';
  const { reason, untilMs } = ending;
  return untilMs === undefined ? phrases[reason] : `${phrases[reason]} until ${formatLocalTime(untilMs)}`;
}
