import type { DiscoveryFacts, Service } from '../../config/services.ts';
import type { FactsOf } from '../../engine/insight.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { programThing } from '../../model/things-of-facts.ts';
import { allOf, type Check, forEachTarget } from '../framework/check.ts';
import { dependingOn, type Fault, labelSetsOf, ofMember } from '../framework/finding.ts';
import { findUnreachableTargets } from '../watching/unreachable.ts';

/** Returns the member of a service, and the ids of the instance and the server that host it. */
export function memberAndDependenciesOf({ member, name, project }: Service): Pick<Fault, 'member' | 'dependsOn'> {
  const { dependsOn = [], ...rest } = ofMember(member);
  return { ...rest, dependsOn: [...(project === '' ? [] : [thingId('instance', project, name)]), ...dependsOn] };
}

/** Ids of the instance and the server that host a service. Either explains its failure if it is out of service. */
export const dependenciesOf = (service: Service | undefined): readonly string[] =>
  (service && memberAndDependenciesOf(service).dependsOn) ?? [];

/** Reports discovery rules that match no running instance. Other checks miss this: they skip stopped instances. */
export const findUnmatchedRules = (serviceTitle: string, instanceCount: number | undefined): readonly Fault[] =>
  instanceCount === 0
    ? [
        {
          state: 'degraded',
          thing: thingOf('program', serviceTitle),
          name: serviceTitle,
          text: `no running instance matches the rules for ${serviceTitle}`,
        },
      ]
    : [];

interface ProgramFacts extends DiscoveryFacts {
  readonly service: Service;
  readonly answers: boolean;
  readonly hasTimedOut?: true;
}

/**
 * Defines a check that reports a program (unbound, NSD or HAProxy) that does not answer on its control channel. Other
 * checks, such as the DNS checks, report whether clients are affected.
 * @param listServed returns the ids of the things that the program serves to clients, such as its DNS servers. If one
 * of them is out of service as well, its finding counts as the cause of this one.
 */
export function checkControlChannel(
  program: string,
  source: FactsOf<ProgramFacts>,
  listServed: (service: Service) => readonly string[] = () => [],
): Check {
  // unbound and NSD have the collector `statistics`, HAProxy has `proxies`, and all three have `instances`.
  const needs = { source, collectors: ['statistics', 'proxies', 'instances'], subject: `the state of ${program}` };
  const find = forEachTarget(source, ({ answers, found, hasTimedOut, service }, { ageSeconds }) => {
    // The target `discovery` has no service.
    if (!service) return findUnmatchedRules(program, found);
    if (answers !== false) return [];
    const title = `${program} in ${service.name}`;
    const text = `${title} does not answer its control channel`;
    const location = dependingOn(memberAndDependenciesOf(service), listServed(service));
    return [
      {
        state: 'degraded',
        thing: programThing(program, service),
        name: title,
        labels: { project: service.project, name: service.name },
        text,
        ...location,
        ...(hasTimedOut && { timeout: { ageSeconds } }),
      },
    ];
  });
  return { part: 'services', needs, find: allOf(findUnreachableTargets, find) };
}

/** TargetSilent and ExpectedMissing notify of a discovery that fails, or no longer finds an instance. */
export const isOfOneProgram = (fault: Pick<Fault, 'labels'>): boolean => labelSetsOf(fault).some(({ name }) => name);
