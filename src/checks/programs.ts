import type { SearchFacts, Service } from '../config/services.ts';
import type { FactsOf } from '../engine/insight.ts';
import { type Check, checkTargetsOf } from './check.ts';
import { dependingOn, type Fault, ofMember } from './finding.ts';
import { thingId } from './things.ts';

/** The member of a service, and the things whose absence explains its failure. */
export function placeOf({ member, name, project }: Service): Pick<Fault, 'member' | 'dependsOn'> {
  const { dependsOn = [], ...place } = ofMember(member);
  return { ...place, dependsOn: [...(project === '' ? [] : [thingId('instance', project, name)]), ...dependsOn] };
}

/** Things whose absence explains the failure of a service. */
export const hostsOf = (service: Service | undefined): readonly string[] =>
  (service && placeOf(service).dependsOn) ?? [];

/** Reports that discovery finds no running instance. No other check does, because stopped instances are not read. */
export const findUnmatchedRules = (serviceTitle: string, instanceCount: number | undefined): readonly Fault[] =>
  instanceCount === 0
    ? [
        {
          state: 'degraded',
          thing: thingId('program', serviceTitle),
          name: serviceTitle,
          text: `no running instance matches the rules for ${serviceTitle}`,
        },
      ]
    : [];

interface ProgramFacts extends SearchFacts {
  readonly service: Service;
  readonly answers: boolean;
}

export const programId = (program: string, { name, project }: Service): string =>
  thingId('program', program, project, name);

/**
 * Defines a check for programs that do not answer on their control channel. Other checks, such as those of DNS, report
 * whether clients are affected.
 * @param listServed ids of things that the program serves to clients, such as its DNS servers. If one of them is absent
 * as well, its finding counts as the cause of this one.
 */
export function checkProgram(
  name: string,
  program: string,
  source: FactsOf<ProgramFacts>,
  listServed: (service: Service) => readonly string[] = () => [],
): Check {
  const check = checkTargetsOf(source, 'services');
  // `statistics` belongs to unbound and NSD, `proxies` to HAProxy, and `instances` to all three.
  const needs = ['statistics', 'proxies', 'instances'];
  return check({ name, needs, subject: `the state of ${program}` }, ({ answers, found, service }) => {
    // The target `discovery` has no service.
    if (!service) return findUnmatchedRules(program, found);
    if (answers !== false) return [];
    const title = `${program} in ${service.name}`;
    const text = `${title} does not answer its control channel`;
    const place = dependingOn(placeOf(service), listServed(service));
    return [{ state: 'degraded', thing: programId(program, service), name: title, text, ...place }];
  });
}
