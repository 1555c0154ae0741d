import { merge } from '../../../engine/merge.ts';
import { type ChassisFacts, ovnFacts } from '../../../sources/ovn/facts.ts';
import { currentList, knownList } from '../../known-list.ts';
import { isMemberDown, membersByName } from '../../members/index-of-members.ts';
import { networkTitle } from '../../network/index-of-networks.ts';
import { uplinkOf } from '../../network/uplinks.ts';
import { thingOf } from '../../things.ts';
import { hostOfMember } from '../survival/hosts.ts';
import type { Service, ServiceKind, Survey, Unit } from './service.ts';

const gateways: ServiceKind = {
  component: 'ovn_gateway',
  resource: 'gateways',
  condition: { kind: 'network', services: 'OVN networks', units: 'gateway chassis', check: 'OvnGatewayUnbound' },
  hasOnePerHost: true,
};

/** Time that a chassis has to confirm a new OVN configuration (`nb_cfg`). */
export const MAX_CONFIRMATION_DELAY_SECONDS = 15;

/**
 * Lists the chassis that OVN allows to host the gateway of each network. One is sufficient. A chassis counts as working
 * if it is registered, confirms new configurations and ports in time, and its server runs and has a working uplink. A
 * failed chassis stays registered but stops confirming.
 */
export function listGateways({ facts, locate, nowMs }: Survey): readonly Service[] {
  const lagging = new Set(facts.of(ovnFacts).flatMap((target) => chassisBehind(target.facts.chassis ?? [], nowMs)));
  const stalled = new Set(knownList(facts, ovnFacts, 'stalledControllers')?.map(({ member }) => member));
  const current = new Set(currentList(facts, ovnFacts, 'gateways'));
  // All networks share the few chassis.
  const chassisOf = new Map<string, Required<Omit<Unit, 'works' | 'isUnproven' | 'isReachable'>>>();
  const toUnit = (member: string, works: boolean | undefined): Unit => {
    const chassis = chassisOf.get(member) ?? {
      name: `the chassis and uplink of ${member}`,
      host: membersByName(facts).size === 0 ? hostOfMember(member) : { ...locate({ name: member }), isMachine: true },
      thing: thingOf('chassis', member),
      needs: [thingOf('controller', member), thingOf('link', member)],
    };
    chassisOf.set(member, chassis);
    return merge(chassis, { works });
  };
  return (knownList(facts, ovnFacts, 'gateways') ?? []).map((gateway) => {
    const { active, candidates, network } = gateway;
    // Without a group of candidates, the gateway cannot move.
    const hosts = candidates.length === 0 && active ? [active] : candidates;
    const available = new Set(hosts.filter(({ chassis }) => !lagging.has(chassis)).map(({ member }) => member));
    const works = (member: string) =>
      available.has(member) &&
      !stalled.has(member) &&
      !isMemberDown(facts, member) &&
      uplinkOf(facts, network, member)?.works !== false;
    const members = new Set([...hosts, active].flatMap((host) => host?.member ?? []));
    const [alias, thing] = [networkTitle(facts, network), thingOf('gateway', network)];
    const unregistered = hosts.find(({ member }) => member === undefined)?.chassis;
    return {
      of: gateways,
      name: network,
      alias,
      ...(current.has(gateway) && { subject: { title: `the network ${alias}`, thing } }),
      // A chassis that lags keeps forwarding for the gateways that it has.
      units: [...members].map((member) =>
        toUnit(member, works(member) || (member === active?.member ? undefined : false)),
      ),
      expected: Math.max(1, hosts.length),
      needs: [thing, ...(unregistered ? causesOfUnregistered : [])],
      hint: unregistered && describeUnregistered(unregistered, network),
    };
  });
}

/** `chassis-del` leaves a chassis in its groups. LXD and Incus name each group after its network. */
const describeUnregistered = (chassis: string, network: string): string =>
  /^(lxd|incus)-net\d+$/.test(network)
    ? `If the unregistered chassis is gone for good, run ovn-nbctl ha-chassis-group-remove-chassis ${network} ${chassis}`
    : `If the unregistered chassis ${chassis} is gone for good, remove it from the gateway ${network}`;

/** ovn-controller removes its chassis when it stops, and its member is unknown from then on. */
const causesOfUnregistered = [thingOf('missing', 'ovn', 'ovn', 'chassis'), thingOf('controller'), thingOf('server')];

/**
 * Chassis that have not confirmed the newest configuration, although another one confirmed it some time ago.
 * @param newestConfigAtSeconds time of the newest configuration; the delay counts from it if no chassis confirmed it
 */
export function chassisBehind(
  allChassis: readonly ChassisFacts[],
  nowMs: number,
  newestConfigAtSeconds = Number.POSITIVE_INFINITY,
): readonly string[] {
  const confirmationTimes = allChassis.flatMap(({ configLag, confirmedAtSeconds = Number.POSITIVE_INFINITY }) =>
    configLag === 0 ? [confirmedAtSeconds] : [],
  );
  const startSeconds = confirmationTimes.length > 0 ? Math.min(...confirmationTimes) : newestConfigAtSeconds;
  if (nowMs / 1000 - startSeconds < MAX_CONFIRMATION_DELAY_SECONDS) return [];
  return allChassis.filter(({ configLag }) => configLag).map(({ chassis }) => chassis);
}
