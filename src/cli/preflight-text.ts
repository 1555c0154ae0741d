import { enumerate, plural } from '../checks/framework/finding.ts';
import { withoutDefaultProject } from '../checks/framework/lone-project.ts';
import { plainText } from '../engine/plain-text.ts';
import type { PreflightResponse, ReasonResponse } from '../http/responses/preflight.ts';

/** `--json` has all of them. */
const MAX_NOTES = 20;
const MAX_STOPS = 100;
const MAX_LINE_LENGTH = 8000;

/** A yes lists its conditions, and any other answer its reasons. */
export function renderPreflight(result: PreflightResponse): string {
  const { answer, conditions, member, notes, reasons } = result;
  const headline = {
    yes: `yes: ${member} can be rebooted`,
    no: `no: ${member} cannot be rebooted now`,
    unknown: `unknown: not enough information to reboot ${member}`,
  }[answer];
  const omittedNotes = notes.length - MAX_NOTES;
  const lines = [
    line(0, headline),
    ...(answer === 'yes' ? conditions.map(({ text }) => line(2, `holds: ${text}`)) : reasons.flatMap(describeReason)),
    ...notes.slice(0, MAX_NOTES).map(({ text }) => line(2, `note: ${text}`)),
    ...(omittedNotes > 0 ? [line(2, `and ${plural(omittedNotes, 'more note')}`)] : []),
    ...describeImpact(result),
  ];
  return lines.join('');
}

/** The texts contain names from the monitored systems. */
const line = (indent: number, text: string): string => `${' '.repeat(indent)}${plainText(text, MAX_LINE_LENGTH)}\n`;

const describeReason = ({ isUnknown, remedy, text, when }: ReasonResponse): readonly string[] => [
  line(2, `${isUnknown ? 'unknown' : when === 'now' ? 'already' : 'without it'}: ${text}`),
  ...(remedy ? [line(4, `to end this: ${remedy}`)] : []),
];

function describeImpact({ moves, stops }: PreflightResponse): readonly string[] {
  if (moves.length + stops.length === 0) return [];
  const subject =
    moves.length > 0
      ? `${plural(moves.length, 'instance')} can move, ${stops.length}`
      : plural(stops.length, 'instance');
  const counts = `${subject} would stop until it is back`;
  const isLoneProject = moves.length === 0 && stops.every((name) => name.startsWith('default/'));
  const names = isLoneProject ? stops.map(withoutDefaultProject) : stops;
  return [line(0, stops.length > 0 ? `${counts}: ${enumerate(names, MAX_STOPS)}` : counts)];
}
