import type { AlertSeries } from '../checks/alert-series.ts';
import { seriesOfFindings } from '../checks/alert-series.ts';
import type { DatedFinding } from '../checks/finding.ts';
import { enumerate } from '../checks/finding.ts';
import { faultsWithoutPromql } from '../checks/index.ts';
import type { FactsView } from '../engine/insight.ts';
import { listAt } from '../engine/list-at.ts';
import { plainText } from '../engine/plain-text.ts';
import { isRunning } from '../model/cluster-view.ts';
import { instanceName, instancesByName, knownInstances } from '../model/index-of-instances.ts';
import { instanceThing } from '../model/things-of-facts.ts';
import type { Incident } from './incidents.ts';
import type { Evaluation } from './records.ts';
import { States } from './states/states.ts';
import type { Verdict } from './verdict.ts';
import { findingsOf } from './verdict.ts';

/** What the notification of one series of an alert starts with. Each text has only names and words of rackwatch. */
export interface Diagnosis extends Pick<AlertSeries, 'alert' | 'labels'> {
  /** `langara is powered off`. Empty if the alert itself reports the cause, or has several. */
  readonly cause: string;
  /** The first services that clients have lost, and the first instances that have lost something. */
  readonly affected: string;
  readonly hint: string;
}

const MAX_LENGTH = 160;
const alertsOfFindings = new Set(faultsWithoutPromql.map(({ name }) => name));

export function listDiagnoses({ input, verdict }: Evaluation): readonly Diagnosis[] {
  if (verdict.incidents.length === 0) return [];
  const incidentOf = new Map(verdict.incidents.flatMap((one) => findingsIn(one).map((finding) => [finding, one])));
  const faults = [...incidentOf.keys()].filter(({ isPending, isUnconfirmed }) => !isPending && !isUnconfirmed);
  // An alert can report a copy of a finding, with other labels.
  const incidentByKey = new Map([...incidentOf].map(([{ key }, incident]) => [key, incident]));
  const affectedBy = findAffected(verdict, input.facts, incidentOf);
  const series: readonly AlertSeries[] = [
    ...seriesOfFindings(faults, input).values(),
    ...faults
      .filter(({ check }) => alertsOfFindings.has(check))
      .map((finding) => ({ alert: finding.check, labels: { thing: finding.thing }, findings: [finding] })),
  ];
  return series.flatMap(({ alert, findings, labels }) => {
    const silent = findings.find(({ silence }) => silence);
    const own = findings.filter((one) => (silent ? one === silent : one.check === alert));
    const [finding, ...others] = own.length > 0 ? own : findings;
    const incident = finding && incidentByKey.get(finding.key);
    if (!incident) return [];
    const isOfInstance = finding.subject.kind === 'instance' || finding.subject.kind === 'nic';
    const hasOneCause = others.every((other) => incidentByKey.get(other.key) === incident);
    const cause = incident.cause.check === alert || !hasOneCause ? '' : describeCause(incident.cause);
    const texts = {
      // The alerts about a silent cluster have no label that names its servers.
      cause: plainText(silent?.text ?? cause, MAX_LENGTH),
      affected: [listLostServices(incident, finding), isOfInstance ? '' : affectedBy.get(incident)]
        .filter(Boolean)
        .join('; '),
      hint: plainText(hintOf(incident, finding) ?? '', MAX_LENGTH),
    };
    return Object.values(texts).some(Boolean) ? [{ alert, labels, ...texts }] : [];
  });
}

const findingsIn = ({ cause, effects }: Incident): readonly DatedFinding[] => [cause, ...effects];

function listLostServices({ effects }: Incident, { thing }: DatedFinding): string {
  const names = effects.flatMap((one) => (one.subject.kind === 'probe' && one.thing !== thing ? one.name : []));
  return names.length === 0 ? '' : plainText(`clients of ${enumerate(names)}`, MAX_LENGTH);
}

/** The log of the BMC tells why a server is absent. The cables of that server are not the problem. */
export const hintOf = ({ cause, effects }: Incident, finding = cause): string | undefined =>
  cause.subject.kind === 'server'
    ? effects.find(({ check }) => check === 'BmcLogCritical')?.hint
    : (finding.hint ?? cause.hint);

/** The text without the words of the system. A count or a duration would change the label in each scrape. */
function describeCause({ brief, check, name, text }: DatedFinding): string {
  const [clause = ''] = text.replace(/ \(.*\)/, '').split(/: | \(/);
  const isStable = (words: string) => !/"|(^| )\d(\d+|\d*\.\d+)( [^%]|$)/.test(words.replace(name, ''));
  return [clause, brief].find((words) => words !== undefined && isStable(words)) ?? `${name} (${check})`;
}

/** The instances that are down, whose state is unknown, or whose paths are cut, the worst first. */
function findAffected(verdict: Verdict, facts: FactsView, incidentOf: ReadonlyMap<DatedFinding, Incident>) {
  const names = new Map<Incident | undefined, string[]>();
  const isIdle = (name: string) => instancesByName(facts).get(name)?.lastKnownState === 'stopped';
  for (const [{ cause, name, subject }, incident] of incidentOf)
    if (cause && subject.kind === 'instance' && !isIdle(name)) listAt(names, incident).push(name);
  if (verdict.incidents.some((one) => one.state === 'broken' && !names.has(one) && one.cause.part !== 'instances')) {
    // A step can be down by its facts alone, such as the providers without a session.
    const ofAll = verdict.incidents.filter((one) => findingsIn(one).some(({ affectsAll }) => affectsAll));
    for (const { fault, name } of listCuts(verdict, facts))
      for (const incident of fault ? [incidentOf.get(fault as DatedFinding)] : ofAll)
        listAt(names, incident).push(name);
  }
  return new Map([...names].map(([incident, all]) => [incident, plainText(enumerate([...new Set(all)]), MAX_LENGTH)]));
}

function listCuts(verdict: Verdict, facts: FactsView) {
  const states = new States(facts, findingsOf(verdict));
  return (knownInstances(facts) ?? [])
    .filter(isRunning)
    .flatMap((one) => states.cutsOf(instanceThing(one)).map(({ fault }) => ({ fault, name: instanceName(one) })));
}
