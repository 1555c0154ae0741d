import type { FactsView } from '../../../engine/insight.ts';
import type { LinkFacts } from '../../../sources/lxd/facts.ts';
import type { Cable } from '../cables.ts';
import { findCables } from '../cables.ts';
import { linksAndBonds } from '../links.ts';
import { meshLinks } from '../mesh-links.ts';

/** Both ends of a cable, as far as they are known. */
export const describeCable = ({ device, ifName, member, switch: name }: Cable): string =>
  `from ${device === '' ? member : `${device} of ${member}`} to ${ifName} of ${name}`;

const downPortsOf = ({ ports }: LinkFacts): readonly string[] =>
  ports.flatMap(({ device, up }) => (up === false ? device : []));

/** The cables of the ports of a link that have no carrier. */
export function describeLostCables(facts: FactsView, link: LinkFacts): readonly string[] {
  if (link.isVirtual) return [];
  const { member } = link;
  const peerOf = (end: LinkFacts) =>
    meshLinks(facts).find((mesh) => mesh.member === end.member && mesh.device === end.device)?.peerMember;
  const peer = peerOf(link);
  const farEnds = peer ? linksAndBonds(facts).filter((end) => end.member === peer && peerOf(end) === member) : [];
  const farPorts = farEnds.flatMap(downPortsOf).join(' or ');
  return downPortsOf(link).map((device) => {
    const cable = findCables(facts).find((candidate) => candidate.member === member && candidate.device === device);
    if (cable) return describeCable(cable);
    return peer
      ? `from ${device} of ${member} to ${farPorts && `${farPorts} of `}${peer}`
      : `at ${device} of ${member}`;
  });
}
