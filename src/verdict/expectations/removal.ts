import type { DatedFinding } from '../../checks/framework/finding.ts';
import type { ExpectationsConfig } from '../../config/expectations.ts';
import type { KnownThing } from '../../model/inventories/things.ts';
import { matches } from './memory.ts';

/** Identifies a missing thing that its owner can declare as removed on purpose. */
export type Removal = Pick<KnownThing, 'source' | 'target' | 'kind' | 'name'>;

const keys = ['source', 'target', 'kind', 'name'] as const;

/** Undefined for other faults, and for a thing that stays expected until its entry under `expected` is deleted. */
export function removalOf({ check, subject }: DatedFinding, { expected }: ExpectationsConfig): Removal | undefined {
  if (check !== 'ExpectedMissing') return undefined;
  const [source = '', target = '', kind = '', name = ''] = subject.keys;
  const removal = { source, target, kind, name };
  return expected.some((entry) => matches(entry, removal)) ? undefined : removal;
}

/** The arguments of `rackwatch accept`. A value that begins with a dash would pass for an option. */
export const optionsOf = (removal: Removal): readonly string[] =>
  keys
    .filter((key) => removal[key] !== '')
    .flatMap((key) => (removal[key].startsWith('-') ? `--${key}=${removal[key]}` : [`--${key}`, removal[key]]));
