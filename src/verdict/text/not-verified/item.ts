import type { CheckInput } from '../../../checks/framework/check.ts';
import type { FaultDefinition } from '../../../checks/framework/definition.ts';
import { enumerate, plural } from '../../../checks/framework/finding.ts';
import { unique } from '../../../engine/lists.ts';
import type { NotVerified } from '../../../model/watching/not-verified/item.ts';
import { type Faults, sourcesOfFault } from '../../findings/fault-index.ts';

export interface NotVerifiedItem extends Omit<NotVerified, 'input'> {
  /** The faults that can go unnoticed. */
  readonly alerts: readonly string[];
}

/** A missing input, and the faults that need it. Without a subject, it is only listed if one of them applies. */
export interface Gap extends Omit<NotVerified, 'input' | 'subject'> {
  readonly subject?: string;
  readonly input?: NotVerified['input'];
  readonly faults: Faults;
}

export const hasSource = (fault: FaultDefinition, { setup }: CheckInput): boolean =>
  sourcesOfFault(fault).some((source) => !setup?.absentSources.includes(source));

export const applies = (fault: FaultDefinition, input: CheckInput): boolean =>
  !input.limits.isOff(fault.name) && (fault.applies?.(input) ?? true);

export const enumerateAll = (names: readonly string[]): string => enumerate(unique(names), names.length);

export const toItem = ({ reason, remedy, source, subject }: Omit<Gap, 'faults'>, faults: Faults): NotVerifiedItem => ({
  source,
  subject: subject ?? describeFaults(faults),
  reason,
  remedy,
  alerts: faults.map(({ name }) => name),
});

const MAX_SUBJECTS = 6;

function describeFaults(faults: Faults): string {
  const subjects = unique(faults.flatMap(({ subject }) => subject ?? [])).slice(0, MAX_SUBJECTS);
  if (subjects.length === 0) return enumerate(faults.map(({ name }) => name));
  const others = faults.filter(({ subject = '' }) => !subjects.includes(subject));
  return enumerateAll(others.length === 0 ? subjects : [...subjects, plural(others.length, 'other fault')]);
}
