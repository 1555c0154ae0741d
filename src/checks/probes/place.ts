import type { FactsView } from '../../engine/insight.ts';
import { familyTitle } from '../../engine/units.ts';
import { instanceName } from '../../model/instances/index-of-instances.ts';
import { isIdle } from '../../model/instances/instances.ts';
import { isSingleServer } from '../../model/members/cluster-size.ts';
import { networkOfNic } from '../../model/network/index-of-networks.ts';
import {
  familyOfProbe,
  isBesideCluster,
  isOutside,
  nicOfProbe,
  stepsToAddress,
  stepsToInstance,
} from '../../model/network/paths/from-client.ts';
import type { PathFaults } from '../../model/network/paths/path.ts';
import { oncePerView } from '../../model/once-per-view.ts';
import { listProbes, type PlacedProbe } from '../../model/probes/probes.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import type { CheckContext } from '../framework/check.ts';
import { enumerate } from '../framework/finding.ts';
import { faultsForPaths } from '../framework/path-faults.ts';

/** A part of the cluster that a probe crosses. */
interface Place {
  /** They also identify it. */
  readonly phrases: readonly string[];
  /** The servers that it names. */
  readonly members?: readonly string[];
  /** It is only stated if it names a further server. */
  readonly isDetail?: true;
  /** It is only stated if no other place remains. */
  readonly isWide?: true;
}

const detail = (phrase: string, ...members: string[]): Place => ({ phrases: [phrase], members, isDetail: true });

const idOf = ({ phrases }: Place): string => phrases.join(' ');

/** Returns a function that lists the ids of the places that a passing probe proves. Each outage asks for all probes. */
const prepareProofs = oncePerView((facts) => {
  const faults = faultsForPaths([], () => []);
  const known = new WeakMap<PlacedProbe, readonly string[]>();
  return (probe: PlacedProbe): readonly string[] => {
    const ids = known.get(probe) ?? commonTo(listWays(facts, probe, faults, true)).map(idOf);
    known.set(probe, ids);
    return ids;
  };
});

/**
 * Where an outage is: the places that all its probes cross, and no probe that passes. Different faults fail the same
 * probes, so this is no cause.
 * @returns `in the network web behind the gateway abydos`, or an empty text
 */
export function locateOutage(failing: readonly PlacedProbe[], context: CheckContext): string {
  const { facts } = context;
  const faults = faultsForPaths([], () => []);
  const isOfSize = failing.every(({ onlyLargeFail }) => onlyLargeFail);
  const passing = listProbes(context).filter(
    (probe) => probe.condition === 'passes' && (!isOfSize || sendsLargeRequests(probe)),
  );
  // A probe with several instances may fail on the way to one of them, but proves only what all its ways share.
  const ways = failing.map((probe) => listWays(facts, probe, faults, failing.length > 1));
  const certain = new Set(ways.flatMap((own) => commonTo(own).map(idOf)));
  const isSingle = isSingleServer(context);
  const shared = commonTo(ways.map((own) => own.flat())).filter(
    (place) => certain.has(idOf(place)) && !(isSingle && place.members),
  );
  const notCrossedBy = (probes: readonly PlacedProbe[]) => {
    const working = new Set(probes.flatMap(prepareProofs(facts)));
    return shared.filter((place) => !working.has(idOf(place)));
  };
  const remaining = notCrossedBy(passing);
  const [family, otherFamily] = new Set(failing.map(familyOfProbe));
  if (!family || otherFamily || remaining.some(({ isWide }) => !isWide)) return describePlaces(remaining);
  // A place can lose one address family alone.
  const ofFamily = describePlaces(notCrossedBy(passing.filter((probe) => familyOfProbe(probe) === family)));
  return ofFamily === describePlaces(remaining) ? ofFamily : `${ofFamily} over ${familyTitle(family)}`;
}

const sendsLargeRequests = ({ owner, protocol }: PlacedProbe): boolean => Boolean(owner) && protocol.startsWith('http');

function commonTo([first = [], ...others]: readonly (readonly Place[])[]): readonly Place[] {
  const ids = others.map((places) => new Set(places.map(idOf)));
  return first.filter((place) => ids.every((own) => own.has(idOf(place))));
}

function describePlaces(places: readonly Place[]): string {
  const named = new Set(places.filter(({ isDetail }) => !isDetail).flatMap(({ members = [] }) => members));
  const phrases = new Set<string>();
  for (const { isDetail, isWide, members = [], phrases: own } of places) {
    if (isWide || (isDetail && members.every((member) => named.has(member)))) continue;
    for (const member of members) named.add(member);
    for (const phrase of own) phrases.add(phrase);
  }
  return [...(phrases.size > 0 ? phrases : (places[0]?.phrases ?? []))].join(' ');
}

function placesOfAddress(facts: FactsView, probe: PlacedProbe, faults: PathFaults): readonly Place[] {
  if (probe.address === undefined) return [];
  const own: Place = { phrases: [`at ${probe.address}`], isWide: true };
  const steps = stepsToAddress(facts, probe, faults);
  const names = steps.find(({ kind }) => kind === 'routers')?.keys;
  if (!names || isBesideCluster(probe)) return [own];
  const routers = names.length > 1 ? 'the routers' : `the router ${names.join()}`;
  const places: readonly Place[] = [own, { phrases: [`behind ${routers}`], isWide: true }];
  const leaves = isOutside(probe) && steps.some(({ kind }) => kind === 'providers');
  return leaves ? [{ phrases: [`beyond ${routers}`] }, ...places] : places;
}

/** The places on the way to each instance of a probe. The title of a single probe already names its instance. */
function listWays(facts: FactsView, probe: PlacedProbe, faults: PathFaults, namesInstance: boolean) {
  const shared = placesOfAddress(facts, probe, faults);
  const inUse = probe.instances.filter((instance) => !isIdle(instance));
  if (inUse.length === 0) return [shared];
  return inUse.map((instance): readonly Place[] => [
    ...(namesInstance ? [{ phrases: [`in ${instanceName(instance)}`] }] : []),
    ...placesOfInstance(facts, probe, instance, faults),
    ...shared,
  ]);
}

function placesOfInstance(
  facts: FactsView,
  probe: PlacedProbe,
  instance: InstanceFacts,
  faults: PathFaults,
): readonly Place[] {
  const { member } = instance;
  const server: Place = { phrases: [`on ${member}`], members: [member] };
  const nic = nicOfProbe(probe, instance);
  const host = detail(`in the host network of ${member}`, member);
  if (nic?.network === undefined) return [server, host];
  const { kind, project = 'default', uplink } = networkOfNic(facts, instance, nic) ?? {};
  const network: Place = { phrases: [`in the network ${project === 'default' ? '' : `${project}/`}${nic.network}`] };
  // Each member has a bridge of its own.
  if (kind !== 'ovn') return [{ ...server, phrases: [...server.phrases, ...network.phrases] }, server, network, host];
  const [gateway] = stepsToInstance(facts, probe, instance, faults).find((step) => step.kind === 'gateway')?.keys ?? [];
  const places = [server, network, ...placesInOvn(member, gateway)];
  return uplink === undefined ? places : [...places, { phrases: [`behind the uplink ${uplink}`], isWide: true }];
}

/** Open vSwitch and the tunnels of a member carry the traffic of its instances, and that of its gateways. */
function placesInOvn(member: string, gateway: string | undefined): readonly Place[] {
  const ends = [...new Set([member, gateway ?? member])].sort();
  const places = ends.map((end) => detail(`in OVN on ${end}`, end));
  if (gateway !== undefined) places.push({ phrases: [`behind the gateway ${gateway}`], members: [gateway] });
  // It remains if OVN still lists a gateway on a member whose Open vSwitch hangs, while another one does its work.
  const ports = detail(`behind the OVN ports of ${member}`, member);
  if (ends.length === 1) return [...places, ports];
  return [
    ...places,
    detail(`behind the tunnel between ${enumerate(ends)}`, ...ends),
    ...ends.map((end) => detail(`behind the tunnels of ${end}`, end)),
    ports,
  ];
}
