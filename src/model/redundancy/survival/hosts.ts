import type { FactsView } from '../../../engine/insight.ts';
import { lookUp } from '../../../engine/look-up.ts';
import type { InstanceFacts } from '../../../sources/lxd/facts.ts';
import { isRunning } from '../../cluster-view.ts';
import {
  instanceName,
  instancesByAddress,
  instancesByName,
  knownInstances,
} from '../../instances/index-of-instances.ts';
import { membersByName } from '../../members/index-of-members.ts';
import { oncePerView } from '../../once-per-view.ts';
import type { Thing } from '../../things.ts';
import { thingOf } from '../../things.ts';
import { instanceThing } from '../../things-of-facts.ts';
import { createMemberLookup, hostOf, type ServerMembers } from './server-members.ts';

/** Where a daemon runs. */
export interface Host {
  /** The host's name in the system that reports it. */
  readonly name: string;
  /** The server on which the host runs, which need not be a member. Undefined if unknown. */
  readonly member?: string;
  readonly instance?: InstanceFacts;
  /** Set if `name` is the name of a machine rather than an address. */
  readonly isMachine?: boolean;
}

/** The server whose loss stops the host, under the name by which rackwatch knows it. */
export const serverOf = ({ isMachine, member, name }: Host): string | undefined =>
  member ?? (isMachine ? name : undefined);

export const hostOfMember = (member: string): Host => ({ name: member, member });

/** What a source knows about the host of a daemon. */
export interface HostHints {
  /** Name of a host or an instance, or an address with or without port. */
  readonly name: string;
  /** Set if the daemon is known to run in an instance of this project. */
  readonly project?: string | undefined;
  readonly member?: string | undefined;
  readonly address?: string | undefined;
}

export type Locate = (hints: HostHints) => Host;

/** Returns a function that finds the member or instance of a daemon. Names have precedence over addresses. */
export function createLocator(facts: FactsView, configured: ServerMembers): Locate {
  const memberAt = createMemberLookup(facts, configured);
  const members = new Map([...membersByName(facts).keys()].map((name) => [shortName(name), name]));
  return ({ address, member, name, project }) => {
    const onMember = (found: string | undefined) => (found ? { name, member: found } : undefined);
    const inInstance = (found: InstanceFacts | undefined) => found && { name, member: found.member, instance: found };
    const atAddress = (at: string) =>
      onMember(memberAt(at)) ?? inInstance(onlyInstance(instancesByAddress(facts).get(hostOf(at))));
    return (
      (project ? inInstance(instancesByName(facts).get(instanceName({ project, name }))) : undefined) ??
      onMember(member || lookUp(configured, name)) ??
      onMember(membersByName(facts).has(name) ? name : undefined) ??
      inInstance(onlyInstance(instancesByShortName(facts).get(shortName(name)))) ??
      onMember(members.get(shortName(name))) ??
      atAddress(name) ??
      (address ? atAddress(address) : undefined) ?? { name }
    );
  };
}

export const hostOfInstance = (instance: InstanceFacts): Host => ({
  name: instanceName(instance),
  member: instance.member,
  instance,
});

/** A host name without its domain and port, in lower case. An address stays as it is. */
const shortName = (name: string): string => {
  const host = hostOf(name).toLowerCase();
  return /^[\d.]+$/.test(host) ? host : host.replace(/\..*/, '');
};

const instancesByShortName = oncePerView((facts) =>
  Map.groupBy(knownInstances(facts) ?? [], ({ name }) => shortName(name)),
);

/** Names and addresses can repeat in other projects. A stopped instance runs no daemon. */
function onlyInstance(candidates: readonly InstanceFacts[] = []): InstanceFacts | undefined {
  const [instance, ...others] = candidates.length > 1 ? candidates.filter(isRunning) : candidates;
  return others.length === 0 ? instance : undefined;
}

/** The instance and the server of a host, as far as they are known. */
export const thingsOfHost = ({ instance, member }: Host): readonly Thing[] => [
  ...(instance ? [instanceThing(instance)] : []),
  ...(member ? [thingOf('server', member)] : []),
];
