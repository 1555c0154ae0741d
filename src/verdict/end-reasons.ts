import type { CheckInput } from '../checks/framework/check.ts';
import { type DatedFinding, findingKey, isWorse, labelSetsOf, mutedUntilOf } from '../checks/framework/finding.ts';
import { faultsByName } from '../checks/index.ts';
import { hidesOtherFaults, isSeenWorking } from './incidents/states/seen-working.ts';
import { allFindingsOf, type Verdict } from './incidents/verdict.ts';

/** `quiet`: a fault that counts events has had no further one, which doesn't show that its cause is gone. */
export const endReasons = ['repaired', 'quiet', 'accepted', 'planned'] as const;

/** Why an alert or an outage has ended. Without one, its closing message is neutral. */
export interface EndReason {
  readonly reason: (typeof endReasons)[number];
  /** The end of the acceptance or the planned work. */
  readonly untilMs?: number | undefined;
}

/** Compares earlier findings with the current verdict. This is the only place that calls something a repair. */
export class EndReasons {
  readonly #input: CheckInput;
  readonly #verdict: Verdict;
  readonly #byThing: ReadonlyMap<string, readonly DatedFinding[]>;
  /** The keys that the current findings had in an earlier release. */
  readonly #formerKeys: ReadonlySet<string>;

  constructor(input: CheckInput, verdict: Verdict) {
    this.#input = input;
    this.#verdict = verdict;
    const findings = allFindingsOf(verdict);
    this.#byThing = Map.groupBy(findings, ({ thing }) => thing);
    this.#formerKeys = new Set(findings.flatMap(({ formerId }) => (formerId ? findingKey(formerId) : [])));
  }

  /** The acceptance or planned work that covers any of these faults, unless that fault has become milder. */
  findMuting(earlier: readonly DatedFinding[]): EndReason | undefined {
    for (const old of earlier) {
      const muted = this.#byThing
        .get(old.thing)
        ?.find((finding) => mutedUntilOf(finding) !== undefined && continues(finding, old));
      if (muted)
        return { reason: muted.acceptedUntilMs === undefined ? 'planned' : 'accepted', untilMs: mutedUntilOf(muted) };
    }
    return undefined;
  }

  /**
   * Undefined unless rackwatch sees that the faults are over.
   * @param needed whether one recovery is enough, as for "all routers are silent"
   * @param known the keys of all findings when these were last seen. Any other finding may have taken their place.
   */
  findRecovery(
    earlier: readonly DatedFinding[],
    needed: 'all' | 'any',
    known?: ReadonlySet<string>,
  ): EndReason | undefined {
    const over = earlier.filter((old) => this.#isOver(old, known));
    if (over.length === 0 || (needed === 'all' && over.length < earlier.length)) return undefined;
    return { reason: over.some(countsEvents) ? 'quiet' : 'repaired' };
  }

  #isOver(old: DatedFinding, known: ReadonlySet<string> | undefined): boolean {
    // The fault goes on under a new id.
    if (this.#formerKeys.has(old.key) && !this.#byThing.has(old.thing)) return false;
    // The check may only have forgotten what it expected.
    if (old.sinceMs < (this.#input.memoryLostAtMs ?? -Infinity)) return false;
    const mayReplace = (finding: DatedFinding) => known?.has(finding.key) === false && !isMilder(finding, old);
    const current = this.#byThing.get(old.thing) ?? [];
    if (current.some((finding) => continues(finding, old) || mayReplace(finding))) return false;
    return !this.#input.limits.isOff(old.check) && isSeenWorking(old, this.#input, this.#verdict);
  }
}

const isMilder = (finding: DatedFinding, old: DatedFinding): boolean =>
  isWorse((old.ifConfirmed ?? old).state, (finding.ifConfirmed ?? finding).state);

/** Whether a finding about the same thing is still the old fault, or hides it. */
function continues(finding: DatedFinding, old: DatedFinding): boolean {
  if (hidesOtherFaults(finding) || finding.check === old.supersededBy) return true;
  // A finding can bundle several alerts, such as those of two full file systems.
  return finding.key === old.key && !isMilder(finding, old) && labelSetsOf(finding).length >= labelSetsOf(old).length;
}

function countsEvents({ check, isEarlyWarning }: DatedFinding): boolean {
  const fault = faultsByName.get(check);
  const isFlapping = isEarlyWarning === true && fault?.check?.counter !== undefined;
  return isFlapping || fault?.reportsPastEvents === true;
}
