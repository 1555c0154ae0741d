import type { FactsView } from '../../engine/insight.ts';
import { instancesByName } from '../../model/instances/index-of-instances.ts';
import { networkOfNic, networksByName, networkTitle } from '../../model/network/index-of-networks.ts';
import { type Thing, thingId } from '../../model/things.ts';
import type { InstanceFacts, NetworkFacts } from '../../sources/lxd/facts.ts';
import type { Incident } from '../incidents/incidents.ts';

/** The ids of the faulty and the affected things of an incident, and of the objects that configure them. */
export function thingsOfIncident(facts: FactsView, { findings, losses }: Incident): ReadonlySet<string> {
  const affected = [...findings.flatMap(({ affects = [] }) => affects), ...losses];
  const names = new Set(affected.map(({ name }) => name));
  return new Set([
    ...findings.flatMap(({ subject }) => [subject.id, ...ofSubject(facts, subject)]),
    ...[...names].flatMap((name) => ofInstance(facts, instancesByName(facts).get(name))),
  ]);
}

function ofSubject(facts: FactsView, { keys, kind }: Thing): readonly string[] {
  const name = keys.slice(0, 2).join('/');
  if (kind === 'instance' || kind === 'nic') return ofInstance(facts, instancesByName(facts).get(name));
  if (kind === 'pool') return [thingId('pool', ...keys.slice(-1))];
  const isOfNetwork = kind === 'network' || kind === 'listener' || kind === 'gateway';
  return isOfNetwork ? ofNetwork(networksByName(facts).get(networkTitle(facts, name))) : [];
}

function ofInstance(facts: FactsView, instance: InstanceFacts | undefined): readonly string[] {
  if (!instance) return [];
  const { member, name, nics, pools, profiles = [], project } = instance;
  return [
    thingId('instance', project, name),
    thingId('project', project),
    thingId('server', member),
    ...pools.map((pool) => thingId('pool', pool)),
    // A project can use the profiles of `default`.
    ...profiles.flatMap((profile) => [thingId('profile', project, profile), thingId('profile', 'default', profile)]),
    ...nics.flatMap((nic) => ofNetwork(networkOfNic(facts, instance, nic), nic.acls)),
  ];
}

function ofNetwork(network: NetworkFacts | undefined, aclsOfNic: readonly string[] = []): readonly string[] {
  if (!network) return [];
  const { acls = [], name, parent, project, uplink } = network;
  const ofNetwork = [
    thingId('network', project, name),
    ...[...acls, ...aclsOfNic].map((acl) => thingId('acl', project, acl)),
  ];
  if (parent) ofNetwork.push(thingId('network', ...parent.split('/')));
  return uplink === undefined ? ofNetwork : [...ofNetwork, thingId('network', 'default', uplink)];
}
