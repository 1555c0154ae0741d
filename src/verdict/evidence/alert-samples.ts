import type { DatedFinding } from '../../checks/finding.ts';
import type { Families, SealedFamily } from '../../engine/text/family-text.ts';
import { missingSeries } from '../../engine/text/missing-series.ts';
import { shippedFaults } from '../fault-index.ts';

/** A chain of failed reads must not keep a sample for ever. Alerts continue for as long without samples. */
const MAX_AGE_MS = 300_000;

interface Exposed {
  readonly families: Families;
  /** When nothing had to be added, in milliseconds of the monotonic clock. */
  readonly completeAt: number;
}

/**
 * A silent target has no samples, and no insight is derived from it. That would restart the delay of an alert. So the
 * metrics that an alert reads keep their last samples for as long as a finding of that alert is kept.
 */
export class AlertSamples {
  /** By target or insight. */
  readonly #exposed = new Map<string, Exposed>();

  /** Returns the samples to add to those of a scrape. @param texts by the name of their target or insight */
  missingIn(
    texts: ReadonlyMap<string, readonly Families[]>,
    findings: readonly DatedFinding[],
    now: number,
  ): Families[] {
    for (const [origin, { completeAt }] of this.#exposed)
      if (now - completeAt > MAX_AGE_MS) this.#exposed.delete(origin);
    const faults = findings.filter(({ part, state }) => part !== 'watching' && state !== 'unknown');
    const open = new Set(faults.map(({ check }) => check));
    const kept = new Set(faults.filter(({ oldEvidence }) => oldEvidence).map(({ check }) => check));
    return Array.from(texts, ([origin, own]) => {
      const current = inputsOf(open, own);
      const last = this.#exposed.get(origin);
      const missing = missingSeries(inputsOf(kept, last ? [last.families] : []), current);
      const completeAt = last && missing.size > 0 ? last.completeAt : now;
      this.#exposed.set(origin, { families: inputsOf(open, [current, missing]), completeAt });
      return missing;
    });
  }
}

/** The families that these alerts read. */
function inputsOf(alerts: ReadonlySet<string>, texts: readonly Families[]): Families {
  const inputs = new Map<string, SealedFamily>();
  if (alerts.size === 0) return inputs;
  for (const families of texts)
    for (const [name, { chunks, header, series }] of families) {
      if (!shippedFaults.ofMetrics([name]).some((fault) => alerts.has(fault.name))) continue;
      const other = inputs.get(name);
      inputs.set(name, {
        header,
        series: series + (other?.series ?? 0),
        chunks: [...(other?.chunks ?? []), ...chunks],
      });
    }
  return inputs;
}
