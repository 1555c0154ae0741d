import { type DatedFinding, enumerate, plural, titleOf } from '../../checks/framework/finding.ts';
import { plainText } from '../../engine/plain-text.ts';
import type { Incident } from '../incidents/incidents.ts';
import { countLostInstances, type Verdict } from '../incidents/verdict.ts';
import { describeGroup } from '../text/clauses.ts';
import { affectedBeyond, hintOf } from '../text/description.ts';
import { describeAction, joinSentences } from '../text/outage-texts.ts';
import type { AlertSeries } from './series.ts';

/** What the notification of an alert says. It is what the web UI says about its findings. */
export interface AlertTexts {
  readonly summary: string;
  /** The cause, a hint, the first step, and who is affected. */
  readonly description: string;
  /** One sentence about the state of the cluster. */
  readonly verdict: string;
  /** When the fault began. */
  readonly sinceMs: number;
}

/** alerts/templates/page.tmpl cuts a longer summary. */
const MAX_SUMMARY_LENGTH = 180;
const MAX_SENTENCE_LENGTH = 200;

/** Returns a function that describes the alerts of this verdict. It only indexes the incidents if it is called. */
export function prepareTexts(verdict: Verdict): (series: AlertSeries) => AlertTexts {
  let incidents: ReadonlyMap<string, Incident> | undefined;
  return (series) => {
    incidents ??= new Map(verdict.incidents.flatMap((incident) => incident.findings.map(({ key }) => [key, incident])));
    const findings = selectDescribed(series);
    const [incident, ...others] = new Set(findings.map(({ key }) => incidents?.get(key)));
    const summary = plainText(describeGroup(findings, true), MAX_SUMMARY_LENGTH);
    const starts = findings.map(({ sinceMs }) => sinceMs);
    return {
      summary,
      description: describeFault(series, findings, summary, others.length === 0 ? incident : undefined),
      verdict: describeState(verdict),
      // An alert that sums findings up needs them all, so it begins with the last one.
      sinceMs: starts.reduce((a, b) => (series.fault.judgedAs ? Math.max(a, b) : Math.min(a, b))),
    };
  };
}

type Findings = readonly [DatedFinding, ...DatedFinding[]];

/** The finding that names all silent servers, or else those of the alert's own check, if it has any. */
function selectDescribed({ fault, findings }: AlertSeries): Findings {
  const silent = findings.filter(({ silence }) => silence).slice(0, 1);
  const own = findings.filter(({ check }) => check === (fault.judgedAs ?? fault.name));
  const selected = [silent, own].find(({ length }) => length > 0) ?? findings;
  return selected.map((finding) => ({ ...finding, ...finding.ifConfirmed })) as unknown as Findings;
}

/** @param incident undefined if the findings have none, or several */
function describeFault({ fault }: AlertSeries, findings: Findings, summary: string, incident?: Incident): string {
  const [finding] = findings;
  const cause = incident && finding.cause && !summary.includes(incident.what) ? incident.what : undefined;
  // Each instance of a dead server has an alert of its own, which need not name the others.
  const isOneOfMany = ['instance', 'nic', 'probe'].includes(finding.subject.kind) && finding.cause !== undefined;
  const affected = isOneOfMany ? '' : affectedBeyond(summary, incident?.affected ?? '');
  const toRepair = cause && incident ? incident.causes : findings;
  const { action, hint } = describeAction(toRepair, incident ? hintOf(incident, finding) : finding.hint);
  const [conclusion, ofCause, ofHint, ofAffected] = [
    fault.alert.conclusion,
    cause && `Cause: ${cause}`,
    hint,
    affected && `Affected: ${affected}`,
  ].map((sentence) => plainText(sentence ?? '', MAX_SENTENCE_LENGTH));
  return joinSentences(conclusion, ofCause, ofHint, action, ofAffected);
}

/** `The overall state is broken, with 19 instances down, mainly because of langara.` */
export function describeState(verdict: Verdict): string {
  const { groups, state } = verdict;
  if (state === 'ok') return 'rackwatch finds no outage.';
  if (state === 'unknown') return 'The overall state is unknown.';
  const lost = countLostInstances(verdict) ?? 0;
  const [worst] = groups;
  const reason = worst?.effects.length ? enumerate(worst.causes.map(titleOf)) : undefined;
  const clauses = [
    `The overall state is ${state}`,
    lost > 0 && `with ${plural(lost, 'instance')} down`,
    reason && `mainly because of ${worst?.isMaintenance ? 'the maintenance of ' : ''}${reason}`,
  ];
  return `${plainText(clauses.filter(Boolean).join(', '), MAX_SENTENCE_LENGTH)}.`;
}
