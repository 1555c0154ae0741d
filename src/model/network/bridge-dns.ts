import type { FactsView } from '../../engine/insight.ts';
import { dnsFacts, type ServerFacts } from '../../sources/dns/facts.ts';
import { gatewayNameOf, lxdFacts, type NetworkFacts } from '../../sources/lxd/facts.ts';
import { viewCluster } from '../cluster-view.ts';
import { completeList, currentList, knownList } from '../known-list.ts';
import { type KnownMember, membersByName } from '../members/index-of-members.ts';
import { reportedPhase } from '../members/maintenance.ts';
import { oncePerView } from '../once-per-view.ts';
import { isRoutable } from '../probes/published.ts';
import { canonicalAddress } from '../routing/prefix.ts';
import type { NotVerified } from '../watching/not-verified/item.ts';
import type { Port } from './segments.ts';

/**
 * Whether the dnsmasq of a bridge has to answer. `unread`: LXD or Incus doesn't answer, so the bridge may be gone.
 * `stopped`: the bridge is not started, or its member is evacuated or offline. `outdated`: the bridge was deleted, or
 * no longer has the configured address or domain.
 */
export type BridgeDnsCondition = 'expected' | 'unread' | 'stopped' | 'outdated';

/** A configured resolver that is asked only for `_gateway.DOMAIN`, and so is the dnsmasq of a managed bridge. */
export interface BridgeDns {
  readonly server: ServerFacts;
  readonly condition: BridgeDnsCondition;
  /** Undefined if no bridge matches the resolver's address or name. */
  readonly network: NetworkFacts | undefined;
  /** Undefined in a cluster if the configuration doesn't name the member. Each member has a dnsmasq at this address. */
  readonly member: string | undefined;
  readonly isCorrect: boolean;
}

/** Empty without the source `lxd` or `incus`: these servers are then ordinary resolvers. */
export const bridgeDnsByServer = oncePerView((facts): ReadonlyMap<ServerFacts, BridgeDns> => {
  const found = new Map<ServerFacts, BridgeDns>();
  for (const { facts: dns, up } of facts.of(dnsFacts)) {
    const { isCorrectByDomain = [], server } = dns;
    if (!up || !server?.gateway || !readsNetworks(facts)) continue;
    const isCorrect = [...isCorrectByDomain].every(([, isRight]) => isRight);
    found.set(server, { server, isCorrect, ...locate(facts, server, server.gateway) });
  }
  return found;
});

/** A source that answers without a list of networks has that collector switched off, or lacks the permission. */
const readsNetworks = (facts: FactsView): boolean =>
  knownList(facts, lxdFacts, 'networks') !== undefined || isClusterSilent(facts);

const isClusterSilent = (facts: FactsView): boolean =>
  facts.reachability(lxdFacts).some(({ target, up }) => target === 'cluster' && !up);

type Gateway = NonNullable<ServerFacts['gateway']>;

function locate(facts: FactsView, server: ServerFacts, gateway: Gateway) {
  const bridges = (knownList(facts, lxdFacts, 'networks') ?? []).filter(({ kind }) => kind === 'bridge');
  const address = canonicalAddress(gateway.address) ?? '';
  const network =
    bridges.find((bridge) => addressesOf(facts, bridge).includes(address)) ??
    bridges.find(({ name }) => name === server.name);
  const members = [...membersByName(facts).values()];
  const member = members.length === 1 ? members[0] : membersByName(facts).get(server.member);
  return { network, member: member?.name, condition: conditionOf(facts, gateway, network, member) };
}

/**
 * The addresses of a bridge from its settings, or else from its state. The settings can be hidden, and a fan bridge has
 * no address in them.
 */
function addressesOf(facts: FactsView, { ipv4, ipv6, name }: NetworkFacts): readonly string[] {
  const configured = [ipv4.address, ipv6.address].filter((address) => address !== undefined);
  const states = (knownList(facts, lxdFacts, 'bridges') ?? []).filter((bridge) => bridge.name === name);
  const all = configured.length > 0 ? configured : states.flatMap(({ addresses = [] }) => addresses);
  return all.map((address) => canonicalAddress(address.replace(/\/.*/, '')) ?? '');
}

function conditionOf(
  facts: FactsView,
  gateway: Gateway,
  network: NetworkFacts | undefined,
  member: KnownMember | undefined,
): BridgeDnsCondition {
  if (isClusterSilent(facts)) return 'unread';
  if (!network) return completeList(facts, lxdFacts, 'networks') ? 'outdated' : 'unread';
  if (isStopped(facts, network, member)) return 'stopped';
  if (member && !(member.answers && member.status === 'online')) return 'unread';
  return hasChanged(facts, network, gateway) ? 'outdated' : 'expected';
}

/** Without a known member, any member may be the one whose dnsmasq rackwatch reaches. */
function isStopped(facts: FactsView, network: NetworkFacts, member: KnownMember | undefined): boolean {
  const members = member ? [member] : [...membersByName(facts).values()];
  const failedOn = currentList(facts, lxdFacts, 'failedNetworks')
    .filter(({ name, project }) => name === network.name && project === network.project)
    .map((failed) => failed.member);
  return (
    network.up === false ||
    members.some((candidate) => failedOn.includes(candidate.name) || reportedPhase(candidate, viewCluster(facts)))
  );
}

function hasChanged(facts: FactsView, network: NetworkFacts, { address, name }: Gateway): boolean {
  const addresses = addressesOf(facts, network);
  const isUnknown = addresses.length === 0 && (network.isConfigHidden || network.isFan);
  // A loopback address is a port that is forwarded to the bridge.
  if (!isUnknown && isRoutable(address) && !addresses.includes(canonicalAddress(address) ?? '')) return true;
  const server = facts.of(lxdFacts).find((target) => target.facts.server)?.facts.server;
  return !network.isConfigHidden && server !== undefined && gatewayNameOf(network.dns ?? {}, server) !== name;
}

/**
 * Whether the server is a bridge's dnsmasq that fails but need not work. It gets no finding, and doesn't count as
 * downtime.
 */
export function isExcused(facts: FactsView, server: ServerFacts): boolean {
  const bridge = bridgeDnsByServer(facts).get(server);
  return bridge !== undefined && !bridge.isCorrect && bridge.condition !== 'expected';
}

/** The monitored dnsmasq that serves DNS and DHCP to an interface. */
export const dnsOfPort = (facts: FactsView, port: Pick<Port, 'instance' | 'network'>): readonly ServerFacts[] =>
  [...bridgeDnsByServer(facts).values()]
    .filter(
      ({ member = port.instance.member, network }) =>
        network && network === port.network && member === port.instance.member,
    )
    .map(({ server }) => server);

export const bridgeDnsNotVerified = (facts: FactsView): readonly NotVerified[] =>
  [...bridgeDnsByServer(facts).values()]
    .filter(({ condition, isCorrect }) => condition === 'outdated' && !isCorrect)
    .map(({ network, server }) => ({
      source: dnsFacts.source,
      subject: `the DNS of the network ${server.name}`,
      reason: network ? 'its address or its DNS settings have changed' : 'the network no longer exists',
      remedy: `remove ${server.name} from \`sources.dns.resolvers\`${network ? ', and run `rackwatch init` to add it again' : ''}`,
      input: 'bridge-dns',
    }));
