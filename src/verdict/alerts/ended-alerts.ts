import { identityOf } from '../../checks/alert-series.ts';
import type { DatedFinding } from '../../checks/finding.ts';
import { faultsByName } from '../../checks/index.ts';
import { timing } from '../../model/timing.ts';
import { type EndReason, EndReasons } from '../end-reasons.ts';
import type { Evaluation } from '../records.ts';
import { type Diagnosis, listDiagnoses } from './diagnoses.ts';
import { type FindingSeries, keyOfSeries, selectSeries } from './series.ts';

interface Ended extends FindingSeries {
  readonly endedAtMs: number;
  /** The keys of all findings in the last update that exposed it. */
  readonly known: ReadonlySet<string>;
  /** Prometheus renders all annotations again when it takes over the reason, and some titles need this. */
  readonly diagnosis: Diagnosis | undefined;
  readonly ending?: EndReason | undefined;
}

export type EndedAlert = Ended & { readonly ending: EndReason };

export interface StoredEnd {
  readonly alert: string;
  readonly labels: FindingSeries['labels'];
  readonly ending: EndReason;
}

/** Follows the series of `rackwatch_alert` that have just ended, so that their closing messages can say why. */
export class EndedAlerts {
  readonly #ended = new Map<string, Ended>();
  #last: { readonly exposed: readonly FindingSeries[]; readonly evaluation: Evaluation } | undefined;

  /** @param stored those of the last process, which Prometheus may not have scraped before it stopped */
  constructor(stored: readonly StoredEnd[] = [], nowMs = 0) {
    for (const { alert, ending, labels } of stored) {
      const fault = faultsByName.get(alert);
      const rest = {
        labels,
        ending,
        findings: [],
        value: 1,
        endedAtMs: nowMs,
        known: new Set<string>(),
        diagnosis: undefined,
      };
      if (fault) this.#ended.set(keyOfSeries({ fault, labels }), { fault, ...rest });
    }
  }

  toStored(): readonly StoredEnd[] {
    return this.explained.map(({ ending, fault, labels }) => ({ alert: fault.name, labels, ending }));
  }

  /** Those whose reason is known. */
  get explained(): readonly EndedAlert[] {
    return [...this.#ended.values()].filter((one): one is EndedAlert => one.ending !== undefined);
  }

  followClock(stepMs: number): void {
    for (const [key, one] of this.#ended) this.#ended.set(key, { ...one, endedAtMs: one.endedAtMs + stepMs });
  }

  /** @param previous the findings of the last verdict, which may be from before a restart */
  update(exposed: readonly FindingSeries[], evaluation: Evaluation, previous: readonly DatedFinding[]): void {
    const { input, verdict } = evaluation;
    const current = new Set(exposed.map(keyOfSeries));
    const earlier = this.#last?.exposed ?? [...selectSeries(previous, input).values()];
    const gone = earlier.filter((series) => !current.has(keyOfSeries(series)));
    if (gone.length > 0) this.#add(gone, previous, input.nowMs);
    this.#last = { exposed, evaluation };
    if (this.#ended.size === 0) return;
    // The sources show a repair one by one, so each update judges again.
    const endings = new EndReasons(input, verdict);
    for (const [key, one] of this.#ended) {
      if (current.has(key) || input.nowMs - one.endedAtMs >= timing.alert.keepResolved) this.#ended.delete(key);
      else if (one.findings.length > 0) this.#ended.set(key, { ...one, ending: explain(one, endings) });
    }
  }

  #add(gone: readonly FindingSeries[], previous: readonly DatedFinding[], endedAtMs: number): void {
    const known = new Set(previous.map(({ key }) => key));
    const all = this.#last ? listDiagnoses(this.#last.evaluation) : [];
    const diagnoses = new Map(all.map((one) => [JSON.stringify([one.alert, Object.values(one.labels)]), one]));
    for (const series of gone) {
      const { fault, findings, labels, value } = series;
      const identity = (identityOf(fault) ?? []).map((name) => labels[name]);
      const diagnosis = diagnoses.get(JSON.stringify([fault.name, identity]));
      this.#ended.set(keyOfSeries(series), { fault, findings, labels, value, endedAtMs, known, diagnosis });
    }
  }
}

const explain = ({ fault, findings, known }: Ended, endings: EndReasons): EndReason | undefined =>
  endings.findMuting(findings) ?? endings.findRecovery(findings, fault.judgedAs ? 'any' : 'all', known);
