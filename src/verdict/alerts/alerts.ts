import { sourcesOfAlert } from '../../checks/alert-inputs.ts';
import { listAlertSeries } from '../../checks/alert-series.ts';
import { type DatedFinding, findingKey } from '../../checks/finding.ts';
import { allFindingsOf, findingsOf } from '../incidents/verdict.ts';
import type { Outages } from '../outages/lifecycle.ts';
import type { Evaluation } from '../records.ts';
import type { EvaluatorState } from '../state.ts';
import { AcceptedAlerts } from './accepted-alerts.ts';
import { AlertPeriods } from './alert-periods.ts';
import { type Diagnosis, listDiagnoses } from './diagnoses.ts';
import type { EndedAlert } from './ended-alerts.ts';
import { ExplainedAlerts } from './explained-alerts.ts';
import { type FindingAlert, FindingAlerts } from './finding-alerts.ts';

export type AlertReport = NonNullable<ReturnType<Alerts['report']>>;

/** All that the rules read about the verdict. */
export class Alerts {
  readonly #accepted = new AcceptedAlerts();
  readonly #periods = new AlertPeriods();
  readonly #explained = new ExplainedAlerts();
  readonly #ofFindings = new FindingAlerts();
  #latest: (Evaluation & Pick<EvaluatorState, 'endedAlerts' | 'outages'>) | undefined;

  get openOutages(): Outages['open'] {
    return this.#latest?.outages.open ?? [];
  }

  followClock(stepMs: number): void {
    for (const tracker of [this.#accepted, this.#explained, this.#ofFindings]) tracker.followClock(stepMs);
  }

  /** Also updates the outages and the ended alerts. @param previous the findings of the last verdict */
  update(
    { input, verdict }: Evaluation,
    { endedAlerts, outages }: EvaluatorState,
    previous: readonly DatedFinding[],
  ): void {
    const series = listAlertSeries(findingsOf(verdict), input);
    const explain = this.#ofFindings.update(allFindingsOf(verdict), outages.update(verdict, series, input), input);
    this.#explained.update(series, explain, input.nowMs);
    this.#accepted.update(allFindingsOf(verdict), input);
    this.#periods.update(findingsOf(verdict), input);
    endedAlerts.update(this.#ofFindings.exposed, { input, verdict }, previous);
    this.#latest = { input, verdict, outages, endedAlerts };
  }

  /** Undefined before the first update. @param scraped the sources of a scrape that selects some */
  report(configured: readonly string[], scraped?: readonly string[]) {
    if (!this.#latest) return undefined;
    const { exposed } = this.#ofFindings;
    const ended = this.#latest.endedAlerts.explained;
    return {
      outages: this.#latest.outages,
      exposedOutages: this.#latest.outages.listForScrape(),
      targets: this.#latest.input.targets,
      sources: (scraped ?? configured).toSorted().join(),
      knowsMembers: configured.includes('lxd') || configured.includes('incus'),
      alerts: scraped ? selectForSources(exposed, scraped, configured) : exposed,
      explained: this.#explained.series,
      accepted: this.#accepted.series,
      periods: this.#periods.all,
      ended,
      diagnoses: withEnded(listDiagnoses(this.#latest), ended),
    };
  }
}

function withEnded(current: readonly Diagnosis[], ended: readonly EndedAlert[]): readonly Diagnosis[] {
  const all = [...ended.map(({ diagnosis }) => diagnosis).filter((one) => one !== undefined), ...current];
  return [...new Map(all.map((one) => [JSON.stringify([one.alert, one.labels]), one])).values()];
}

/** The alerts about these sources or about none, and those that notify in their place. */
function selectForSources(all: readonly FindingAlert[], scraped: readonly string[], configured: readonly string[]) {
  const isOwn = ({ fault, labels: { source } }: FindingAlert) => {
    const sources = (source ? [source] : sourcesOfAlert(fault.alert)).filter((name) => configured.includes(name));
    // Checks in the file of LXD also judge the certificates and networks of other sources.
    const hasMetrics = (name: string) => fault.metrics?.some((metric) => metric.startsWith(`${name}_`));
    return sources.length === 0 || scraped.some((name) => sources.includes(name) || hasMetrics(name));
  };
  const findings = all.filter(isOwn).flatMap((alert) => alert.findings);
  const keys = new Set(findings.flatMap(({ cause, key }) => (cause ? [key, findingKey(cause)] : key)));
  return all.filter((alert) => alert.findings.some(({ key }) => keys.has(key)));
}
