import type { Finding, FindingId } from '../../../checks/framework/finding.ts';

type Named = Pick<Finding, 'thing' | 'name'>;

export const equalsIgnoringCase = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();

/** Returns the result of the first test that selects any fault. */
function firstMatches<F>(faults: readonly F[], tests: readonly ((fault: F) => boolean)[]): readonly F[] {
  for (const test of tests) {
    const matches = faults.filter(test);
    if (matches.length > 0) return matches;
  }
  return [];
}

/** Finds faults by the id or the display name of their thing. The case, and the project of an instance, only matter if they tell them apart. */
export const findByName = <F extends Named>(faults: readonly F[], word: string): readonly F[] =>
  firstMatches(faults, [
    ({ thing }) => thing === word,
    ({ name }) => name === word,
    ({ name, thing }) => equalsIgnoringCase(thing, word) || equalsIgnoringCase(name, word),
    ({ name, thing }) => thing.startsWith('instance.') && equalsIgnoringCase(name.replace(/^[^/]*\//, ''), word),
  ]);

/** What the operator has typed. */
export interface FaultQuery {
  readonly check: string | undefined;
  /** The id or the display name of the thing. */
  readonly word: string;
}

export const findByQuery = <F extends Named & FindingId>(
  faults: readonly F[],
  { check, word }: FaultQuery,
): readonly F[] =>
  findByName(
    faults.filter((fault) => check === undefined || equalsIgnoringCase(fault.check, check)),
    word,
  );
