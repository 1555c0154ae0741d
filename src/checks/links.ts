import type { FactsView } from '../engine/insight.ts';
import { groupBy } from '../engine/list-at.ts';
import { findCables } from '../model/cables.ts';
import { networksByName } from '../model/index-of-networks.ts';
import { linksAndBonds } from '../model/links.ts';
import { meshLinks } from '../model/mesh-links.ts';
import { oncePerView } from '../model/once-per-view.ts';
import { type LinkFacts, lxdFacts } from '../sources/lxd/facts.ts';
import { type Check, checkTargetsOf, type TargetCheckOptions } from './check.ts';
import { type Fault, ofMember } from './finding.ts';
import { thingId } from './things.ts';

const checkLxd = checkTargetsOf(lxdFacts, 'network');

const linksByMember = oncePerView((facts) => groupBy(linksAndBonds(facts), ({ member }) => member));

/** Defines a check of the network links of all reachable members. */
const checkLinks = (
  options: TargetCheckOptions,
  isFaulty: (link: LinkFacts) => boolean,
  describe: (link: LinkFacts) => Pick<Fault, 'state' | 'text' | 'isOutOfService'>,
): Check =>
  checkLxd(options, (_, { facts, previousFindings = [], target }) => {
    const links = linksByMember(facts).get(target) ?? [];
    const faulty = links.filter((link) => isFaulty(link) && !isBeingCreated(facts, link));
    return faulty.map((link) => {
      const { device, member } = link;
      const thing = linkId(link);
      // A mesh link also goes down when the member at its other end (`peerMember`) is off. The facts about that member
      // expire after some minutes, so `dependsOn` of the previous finding is kept.
      const peers = meshLinks(facts).filter((other) => other.member === member && other.device === device);
      const servers = [member, ...peers.map(({ peerMember }) => peerMember)].map((name) => thingId('server', name));
      const previousCauses = previousFindings.find((finding) => finding.thing === thing)?.dependsOn ?? [];
      const dependsOn = [...new Set([...servers, ...findUnderlyingLink(link, links), ...previousCauses])];
      // Both ends of a mesh link report the same fault, so the end on the member that sorts first is the cause.
      const farEnds = meshLinks(facts).filter(
        (other) =>
          other.peerMember === member &&
          other.member < member &&
          peers.some(({ peerMember }) => peerMember === other.member),
      );
      const possibleCauses = [...listFailedLegs(link), ...listDisabledPorts(facts, link), ...farEnds.map(linkId)];
      return { thing, name: `${device} of ${member}`, member, dependsOn, possibleCauses, ...describe(link) };
    });
  });

/** The server lists a managed bridge before it has created it. */
const isBeingCreated = (facts: FactsView, { device }: LinkFacts): boolean =>
  networksByName(facts).get(`default/${device}`)?.isIncomplete === true;

/**
 * A link fails with the links below it, and with all other links that use its ports, such as the VLANs of a bond.
 * Returns the id of the link that counts as their cause: the bond, or else a port, or else the lowest one, by name.
 */
function findUnderlyingLink(link: LinkFacts, links: readonly LinkFacts[]): readonly string[] {
  const { device, lowerDevices = [], ports } = link;
  if (link.up !== false) return [];
  const names = ports.map((port) => port.device);
  const mayHaveLostPorts = !ports.some(({ up }) => up);
  const isRelated = (other: LinkFacts) =>
    mayHaveLostPorts ? other.ports.some((port) => names.includes(port.device)) : lowerDevices.includes(other.device);
  const layerOf = (other: LinkFacts) =>
    other.bondLegs ? 0 : names.includes(other.device) ? 1 : 2 + (other.lowerDevices?.length ?? 0);
  const [lowest] = links
    .filter((other) => other.up === false && isRelated(other))
    .toSorted((a, b) => layerOf(a) - layerOf(b) || (a.device < b.device ? -1 : 1));
  return lowest && lowest.device !== device ? [linkId(lowest)] : [];
}

/** Ids of the failed legs (ports) of a bond that is up. A leg has its own finding if it is configured as a link. */
const listFailedLegs = ({ member, ports, up }: LinkFacts): readonly string[] =>
  up ? ports.filter((port) => port.up === false).map(({ device }) => linkId({ device, member })) : [];

/** Ids of the switch ports behind the link's down ports. Empty unless all of these switch ports are err-disabled. */
function listDisabledPorts(facts: FactsView, { member, ports }: LinkFacts): readonly string[] {
  const down = ports.filter(({ up }) => up === false).map(({ device }) => device);
  const disabled = findCables(facts).filter(
    (cable) => cable.isErrDisabled && cable.member === member && down.includes(cable.device),
  );
  return disabled.length < down.length ? [] : disabled.map((cable) => thingId('port', cable.switch, cable.ifName));
}

export const linkId = ({ device, member }: Pick<LinkFacts, 'device' | 'member'>): string =>
  thingId('link', member, device);

const isMesh = ({ role }: LinkFacts): boolean => role === 'mesh';

const countFailedLegs = ({ bondLegs = 0, bondLegsUp = bondLegs, up }: LinkFacts): number =>
  up ? bondLegs - bondLegsUp : 0;

const describeDown = ({ device, member, role }: LinkFacts) => ({
  ...({ state: 'degraded', isOutOfService: true } as const),
  text: `the ${role === '' ? '' : `${role} `}link ${device} of ${member} is down`,
});

const describeFailedLegs = (link: LinkFacts) => ({
  state: 'degraded' as const,
  text: `the bond ${link.device} of ${link.member} has lost ${countFailedLegs(link)} of its ${link.bondLegs} legs`,
});

export const linkChecks: readonly Check[] = [
  checkLinks(
    { name: 'LinkDown', needs: ['links'], subject: 'the state of the links' },
    (link) => link.up === false && !isMesh(link),
    describeDown,
  ),
  checkLinks({ name: 'MeshLinkDown' }, (link) => link.up === false && isMesh(link), describeDown),
  checkLinks({ name: 'BondLegLost' }, (link) => countFailedLegs(link) > 0 && !isMesh(link), describeFailedLegs),
  checkLinks({ name: 'MeshBondLegLost' }, (link) => countFailedLegs(link) > 0 && isMesh(link), describeFailedLegs),
  checkLxd({ name: 'NetworkUnavailable' }, ({ failedNetworks = [] }) =>
    failedNetworks.map(({ member, name, project }) => ({
      state: 'degraded',
      thing: thingId('network', project, name, member),
      name: `${project}/${name} on ${member}`,
      text: `the network ${project}/${name} is not started on ${member}`,
      plural: 'networks are not started',
      ...ofMember(member),
    })),
  ),
  checkLxd({ name: 'NetworkPeerDown' }, ({ networkPeers = [] }) =>
    networkPeers
      .filter(({ state }) => state === 'pending' || state === 'errored')
      .map(({ name, network, project }) => ({
        state: 'degraded',
        thing: thingId('network', project, network, name),
        name: `${project}/${network} ${name}`,
        text: `the peer ${name} of network ${project}/${network} is not connected to another network`,
      })),
  ),
];
