import type { FactsView } from '../engine/insight.ts';
import { findCables } from '../insights/cables.ts';
import { meshLinks } from '../insights/survival/absences.ts';
import { type LinkFacts, lxdFacts } from '../sources/lxd/facts.ts';
import { type Check, checkTargetsOf, type TargetCheckOptions } from './check.ts';
import type { Fault } from './finding.ts';
import { thingId } from './things.ts';

const checkLxd = checkTargetsOf(lxdFacts, 'network');

/** Checks the host links of members that answer. */
const checkLinks = (
  options: TargetCheckOptions,
  isFaulty: (link: LinkFacts) => boolean,
  describe: (link: LinkFacts) => Pick<Fault, 'state' | 'text' | 'isAbsent'>,
): Check =>
  checkLxd(options, ({ links = [] }, { facts, previousFindings = [] }) =>
    links.filter(isFaulty).map((link) => {
      const { device, member } = link;
      const thing = linkId(link);
      // A mesh link is also down if its peer is off. rackwatch forgets that peer after some minutes, so the causes of
      // the previous finding are kept.
      const peers = meshLinks(facts).filter((other) => other.member === member && other.device === device);
      const servers = [member, ...peers.map(({ absent }) => absent)].map((name) => thingId('server', name));
      const previousCauses = previousFindings.find((finding) => finding.thing === thing)?.dependsOn ?? [];
      const dependsOn = [...new Set([...servers, ...findLowerLink(link, links), ...previousCauses])];
      // Both ends of a mesh link report the same fault, so the end on the member that sorts first is the cause.
      const farEnds = meshLinks(facts).filter(
        (other) =>
          other.absent === member && other.member < member && peers.some(({ absent }) => absent === other.member),
      );
      const lost = [...listLostLegs(link), ...listDisabledPorts(facts, link), ...farEnds.map(linkId)];
      return { thing, name: `${device} of ${member}`, member, dependsOn, lost, ...describe(link) };
    }),
  );

/**
 * If all ports of a link are down, so are the other links that use them, such as the VLANs of a bond. Returns the lowest
 * of these links: the bond, a port, or the first VLAN.
 */
function findLowerLink({ device, ports }: LinkFacts, links: readonly LinkFacts[]): readonly string[] {
  if (ports.some(({ up }) => up)) return [];
  const names = ports.map((port) => port.device);
  const layerOf = (link: LinkFacts) => (link.bondLegs ? 0 : names.includes(link.device) ? 1 : 2);
  const [lowest] = links
    .filter((link) => !link.up && link.ports.some((port) => names.includes(port.device)))
    .toSorted((a, b) => layerOf(a) - layerOf(b) || (a.device < b.device ? -1 : 1));
  return lowest && lowest.device !== device ? [linkId(lowest)] : [];
}

/** Ids of the failed legs of a working bond. They have their own findings if they are configured as links. */
const listLostLegs = ({ member, ports, up }: LinkFacts): readonly string[] =>
  up ? ports.filter((port) => !port.up).map(({ device }) => linkId({ device, member })) : [];

/** Ports of switches at the other end of the link, if it is down because the switches have disabled them. */
function listDisabledPorts(facts: FactsView, { member, ports }: LinkFacts): readonly string[] {
  const down = ports.filter(({ up }) => !up).map(({ device }) => device);
  const disabled = findCables(facts).filter(
    (cable) => cable.isErrDisabled && cable.member === member && down.includes(cable.device),
  );
  return disabled.length < down.length ? [] : disabled.map((cable) => thingId('port', cable.switch, cable.ifName));
}

export const linkId = ({ device, member }: Pick<LinkFacts, 'device' | 'member'>): string =>
  thingId('link', member, device);

const isMesh = ({ role }: LinkFacts): boolean => role === 'mesh';

const countLostLegs = ({ bondLegs = 0, bondLegsUp = bondLegs, up }: LinkFacts): number =>
  up ? bondLegs - bondLegsUp : 0;

const describeDown = ({ device, member, role }: LinkFacts) => ({
  ...({ state: 'degraded', isAbsent: true } as const),
  text: `the ${role === '' ? '' : `${role} `}link ${device} of ${member} is down`,
});

const describeLostLegs = (link: LinkFacts) => ({
  state: 'degraded' as const,
  text: `the bond ${link.device} of ${link.member} has lost ${countLostLegs(link)} of its ${link.bondLegs} legs`,
});

export const linkChecks: readonly Check[] = [
  checkLinks(
    { name: 'LinkDown', needs: ['links'], subject: 'the state of the links' },
    (link) => !link.up && !isMesh(link),
    describeDown,
  ),
  checkLinks({ name: 'MeshLinkDown' }, (link) => !link.up && isMesh(link), describeDown),
  checkLinks({ name: 'BondLegLost' }, (link) => countLostLegs(link) > 0 && !isMesh(link), describeLostLegs),
  checkLinks({ name: 'MeshBondLegLost' }, (link) => countLostLegs(link) > 0 && isMesh(link), describeLostLegs),
  checkLxd({ name: 'NetworkPeerDown' }, ({ networkPeers = [] }) =>
    networkPeers
      .filter(({ state }) => state === 'pending' || state === 'errored')
      .map(({ name, network, project }) => ({
        state: 'degraded',
        thing: thingId('network', project, network, name),
        name: `${project}/${network} ${name}`,
        text: `the peer ${name} of network ${project}/${network} leads to no other network`,
      })),
  ),
];
