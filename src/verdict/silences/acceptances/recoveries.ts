import type { CheckInput } from '../../../checks/check.ts';
import { findingKey } from '../../../checks/finding.ts';
import { MINUTE_MS } from '../../../engine/units.ts';
import { opaqueThing, type Thing } from '../../../model/things.ts';
import { timing } from '../../../model/timing.ts';
import { isSeenWorking } from '../../incidents/states/seen-working.ts';
import { allFindingsOf, type Verdict } from '../../incidents/verdict.ts';
import { isFaultOf } from './acceptance.ts';

/** A longer pause between two updates is not all observed time. */
const MAX_STEP_MS = 15 * MINUTE_MS;

export interface StoredRecovery {
  /** Of the accepted finding. */
  readonly key: string;
  readonly subject: Thing;
  readonly healthyMs: number;
}

/** Counts the observed health of accepted outages. The fault resets the count; missing data and restarts pause it. */
export class Recoveries {
  #all: ReadonlyMap<string, StoredRecovery & { readonly workedAtMs?: number | undefined }>;

  constructor(stored: readonly StoredRecovery[] = []) {
    this.#all = new Map(stored.map((recovery) => [recovery.key, recovery]));
  }

  /** The keys of the acceptances that can end. */
  get complete(): ReadonlySet<string> {
    return new Set(
      [...this.#all.values()]
        .filter(({ healthyMs }) => healthyMs >= timing.silence.endAfterHealthy)
        .map(({ key }) => key),
    );
  }

  update(input: CheckInput, verdict: Verdict): void {
    const { nowMs } = input;
    const watched = verdict.acceptances?.filter(({ endsAfterRecovery }) => endsAfterRecovery) ?? [];
    const findings = watched.length > 0 ? allFindingsOf(verdict) : [];
    const next = watched.map((acceptance) => {
      const key = findingKey(acceptance);
      // A lesser finding, such as the lost requests of a probe, can linger long after the last failure.
      const fault = findings.find(
        (finding) => isFaultOf(acceptance, finding) && (finding.key === key || finding.state === 'broken'),
      );
      if (fault) return { key, subject: fault.subject, healthyMs: 0 };
      const { healthyMs = 0, subject = opaqueThing(acceptance.thing), workedAtMs = nowMs } = this.#all.get(key) ?? {};
      if (!isSeenWorking({ check: acceptance.check, subject }, input, verdict)) return { key, subject, healthyMs };
      return { key, subject, healthyMs: healthyMs + Math.min(nowMs - workedAtMs, MAX_STEP_MS), workedAtMs: nowMs };
    });
    this.#all = new Map(next.map((recovery) => [recovery.key, recovery]));
  }

  /** The time until the next update doesn't count. */
  interrupt(): void {
    this.#all = new Map(this.toStored().map((recovery) => [recovery.key, recovery]));
  }

  toStored(): readonly StoredRecovery[] {
    return [...this.#all.values()].map(({ healthyMs, key, subject }) => ({ key, subject, healthyMs }));
  }
}
