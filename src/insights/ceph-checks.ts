import type { CephCheckFacts } from '../sources/ceph/facts.ts';

/** Maximum number of details in a description. */
const MAX_DETAILS = 5;
/** Maximum length of a line. Most of Ceph's messages are short, except for lists of daemons. */
const MAX_LENGTH = 300;

/** Describes an active health check of Ceph: its summary, and a line for each detail. */
export function describeCheck({ details = [], muted, name, summary = '' }: CephCheckFacts): readonly string[] {
  const omitted = details.length - MAX_DETAILS;
  const head = `${name}${muted ? ' (muted)' : ''}${summary && `: ${summary}`}`;
  const lines = [head, ...details.slice(0, MAX_DETAILS), ...(omitted > 0 ? [`and ${omitted} more`] : [])];
  return lines.map((line) => (line.length > MAX_LENGTH ? `${line.slice(0, MAX_LENGTH)} …` : line));
}
