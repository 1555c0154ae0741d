import { distance as levenshtein } from 'fastest-levenshtein';
import type { z } from 'zod';

/** Returns the default message for a Zod issue. A message that the schema defines takes precedence. */
export function describeIssue(issue: z.core.$ZodRawIssue): string | undefined {
  switch (issue.code) {
    case 'invalid_type':
      return issue.input === undefined
        ? 'missing'
        : `expected ${typeNames[issue.expected] ?? issue.expected}, not ${describeType(issue.input)}`;
    case 'invalid_value':
      return describeChoice(issue.values.map(String), issue.input);
    case 'too_small':
      return describeBound(issue.inclusive === false ? 'more than' : 'at least', issue.origin, issue.minimum);
    case 'too_big':
      return describeBound('at most', issue.origin, issue.maximum);
    case 'invalid_union':
      return `invalid value: ${describeType(issue.input)} that matches none of the allowed formats`;
    default:
      return undefined;
  }
}

function describeChoice(values: readonly string[], input: unknown): string {
  return `expected one of ${values.join(', ')}${typeof input === 'string' ? suggest(input, values) : ''}`;
}

function describeBound(
  direction: 'at least' | 'more than' | 'at most',
  origin: string,
  bound: number | bigint,
): string {
  const units: Readonly<Record<string, string>> = { string: ' characters', array: ' entries', set: ' entries' };
  if (direction === 'at least' && Number(bound) === 1 && origin in units)
    return origin === 'string' ? 'must not be empty' : 'must have at least one entry';
  return `must be ${direction} ${bound}${units[origin] ?? ''}`;
}

const typeNames: Readonly<Record<string, string>> = {
  string: 'text',
  number: 'a number',
  int: 'a whole number',
  boolean: 'true or false',
  object: 'a mapping of keys',
  record: 'a mapping of keys',
  array: 'a list',
  null: 'nothing',
};

function describeType(value: unknown): string {
  if (value === null || value === undefined) return 'nothing';
  if (Array.isArray(value)) return 'a list';
  return typeNames[typeof value] ?? typeof value;
}

/** Returns the most similar known word, for "did you mean", or undefined if none is similar. */
export function closestMatch(word: string, known: readonly string[]): string | undefined {
  // Such as `CephOsdDown.for` for `CephOsdDown`.
  const withSuffix = known.find((entry) => entry.startsWith(`${word}.`));
  if (withSuffix !== undefined && !known.includes(word)) return withSuffix;
  const maxDistance = Math.max(1, Math.floor((word.length + 1) / 3));
  const entries = known.map((entry) => ({ entry, distance: levenshtein(word.toLowerCase(), entry.toLowerCase()) }));
  const similar = entries.filter(({ distance }) => distance <= maxDistance);
  return similar.sort((a, b) => a.distance - b.distance)[0]?.entry;
}

/** Returns a suffix such as `: did you mean ceph?`, or an empty string if no known word is similar. */
export function suggest(word: string, known: readonly string[]): string {
  const suggestion = closestMatch(word, known);
  return suggestion === undefined ? '' : `: did you mean ${suggestion}?`;
}
