import type { CheckInput } from '../../checks/framework/check.ts';
import { enumerate, type FindingState, plural, type VerdictState } from '../../checks/framework/finding.ts';
import type { Incident } from '../incidents/incidents.ts';
import type { InstanceCounts } from '../incidents/states/counts.ts';

/** The states as words at the start of a sentence. */
export const stateNames: Readonly<Record<VerdictState | FindingState, string>> = {
  broken: 'Broken',
  unknown: 'Unknown',
  degraded: 'Degraded',
  info: 'Information',
  ok: 'OK',
};

/** The word for the state of a verdict, a part, an incident or a finding. */
export const stateWord = (subject: {
  readonly state: VerdictState | FindingState;
  readonly isMaintenance?: boolean;
}) => (subject.isMaintenance ? 'Maintenance' : stateNames[subject.state]);

/** Number of further faults that a sentence names unless they are outages, which it always names. */
const MAX_OTHER_FAULTS = 2;

/**
 * Describes incidents in a headline, and in sentences about the rest: `langara is powered off, and 19 instances are
 * down.` and `Also: web/www has no gateway. 2 more faults.`
 * @param incidents at least one, from `groupIncidents`
 */
export function describeIncidents(incidents: readonly Incident[]): { headline: string; rest: string } {
  const [first, ...later] = incidents as readonly [Incident, ...Incident[]];
  // The headline names silent servers beside any worse fault.
  const silent = later.find(({ cause }) => cause.silence);
  const coincident = first.coincident === silent ? undefined : first.coincident;
  const others = later.filter((incident) => incident !== silent && incident !== coincident);
  const isBroken = ({ state }: Incident) => state === 'broken';
  const named = incidents.some(isBroken) ? others.filter(isBroken) : others.slice(0, MAX_OTHER_FAULTS);
  const clauses = new Set([
    ...first.otherOutages,
    ...(coincident?.otherOutages ?? []),
    ...(silent?.otherOutages ?? []),
    ...named.flatMap(({ otherOutages, title }) => [title, ...otherOutages]),
  ]);
  for (const repeated of [first.what, first.worstEffect]) clauses.delete(repeated ?? '');
  const omitted = others.filter((incident) => !named.includes(incident)).flatMap(({ causes }) => causes);
  const omittedCount = omitted.filter(({ state }) => state !== 'unknown').length;
  const rest = [
    ...(clauses.size > 0 ? [`Also: ${[...clauses].join('; ')}.`] : []),
    ...(omittedCount > 0 ? [`${plural(omittedCount, 'more fault')}.`] : []),
    ...(omitted.length > omittedCount ? ['Some data are missing.'] : []),
  ];
  const titles = [first.title, coincident && `at the same time, ${coincident.title}`, silent?.title];
  return { headline: `${titles.filter(Boolean).join('; ')}.`, rest: rest.join(' ') };
}

/** A silent server is only an outage if something shows that clients are affected, as in the history. */
export const nameAccepted = ({ findings, state }: Incident): string =>
  `accepted ${state === 'broken' || findings.some(({ work }) => work?.state === 'broken') ? 'outage' : 'fault'}`;

/** `accepted outage: web/www is down`. Undefined without any. */
export function describeAcceptedOutages([first, ...others]: readonly Incident[]): string | undefined {
  if (!first) return undefined;
  return `${nameAccepted(first)}: ${first.title}${others.length > 0 ? `; and ${others.length} more` : ''}`;
}

export function describeUnreadLayers(layers: CheckInput['layers']): string | undefined {
  const titles = layers.flatMap(({ coverage, title }) => (coverage === 'unread' ? title : []));
  if (titles.length === 0) return undefined;
  return `${enumerate(titles, titles.length)} ${titles.length === 1 ? 'is' : 'are'} in use and not monitored`;
}

/** `61 of 63 running, 22 of them affected` */
export const describeCounts = (
  { affected, running, total }: InstanceCounts,
  format: (count: number) => string = String,
): string =>
  `${format(running)} of ${format(total)} running${affected ? `, ${format(affected)} of them affected` : ''}`;
