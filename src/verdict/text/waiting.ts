import { enumerate, type Finding, titleOf } from '../../checks/framework/finding.ts';
import { isInternetFault } from '../../model/probes/internet.ts';
import type { Incident } from '../incidents/incidents.ts';
import type { Availability } from '../incidents/states/availability.ts';

/*
 * The rule for "All is well": it is never said while an expected instance or service is down. Such a thing has a fault
 * that affects the state, or is part of an accepted outage, or gets a clause here. A clause sends no notification.
 */

const isDown = ({ condition }: Availability): boolean =>
  condition === 'down' || condition === 'planned' || condition === 'unconfirmed';

const hasStopped = ({ faults, kind }: Availability): boolean =>
  kind === 'instance' && faults?.some(({ isOutOfService }) => isOutOfService) === true;

/** `waiting for web/www to run again, and for blog.example.net to answer`. Undefined if nothing else is down. */
export function describeWaiting(
  availability: readonly Availability[],
  acceptedOutages: readonly Incident[],
  findings: readonly Finding[],
): string | undefined {
  const named = new Set(acceptedOutages.flatMap(({ losses }) => losses));
  const down = availability.filter((entry) => isDown(entry) && !named.has(entry));
  const instances = down.filter(({ kind }) => kind === 'instance');
  const services = down.filter(({ kind }) => kind !== 'instance');
  // The title of a service names its instances.
  const serving = new Set(
    services.flatMap(({ faults = [] }) => faults.flatMap(({ affects = [] }) => affects.map(({ name }) => name))),
  );
  const unusable = instances.filter((entry) => !hasStopped(entry) && !serving.has(entry.name));
  const offline = new Set(findings.filter(isInternetFault).map(({ name }) => name));
  const awaited = new Set(findings.flatMap(({ wait }) => wait?.forServer ?? []));
  // The reads about a server decide on everything else.
  if (awaited.size > 0) return `waiting for newer data about ${enumerate([...awaited].sort())}`;
  const clauses = [
    waitFor(instances.filter(hasStopped).map(titleOf), 'run again'),
    waitFor(unusable.filter(({ name }) => offline.has(name)).map(titleOf), 'reach the internet'),
    waitFor(unusable.filter(({ name }) => !offline.has(name)).map(titleOf), 'be usable again'),
    waitFor(
      services.map((entry) => titleOf(entry.faults?.[0] ?? entry)),
      'answer',
    ),
  ].flat();
  return clauses.length > 0 ? `waiting ${clauses.join(', and ')}` : undefined;
}

const waitFor = (names: readonly string[], verb: string): readonly string[] =>
  names.length > 0 ? [`for ${enumerate(names)} to ${verb}`] : [];
