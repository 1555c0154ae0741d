import type { CephCheckFacts } from '../../sources/ceph/facts.ts';

const MAX_DETAILS = 5;
/** Most of Ceph's messages are short, except for lists of daemons. */
const MAX_LINE_LENGTH = 300;

/** Describes an active health check of Ceph: its summary, and a line for each detail. */
export function describeCheck({ details = [], muted, name, summary = '' }: CephCheckFacts): readonly string[] {
  const omittedCount = details.length - MAX_DETAILS;
  const headline = `${name}${muted ? ' (muted)' : ''}${summary && `: ${summary}`}`;
  const lines = [headline, ...details.slice(0, MAX_DETAILS), ...(omittedCount > 0 ? [`and ${omittedCount} more`] : [])];
  return lines.map((line) => (line.length > MAX_LINE_LENGTH ? `${line.slice(0, MAX_LINE_LENGTH)} …` : line));
}
