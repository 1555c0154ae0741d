import type { FactsView } from '../../engine/insight.ts';
import { describeLostCables } from '../../model/network/cables/describe.ts';
import { findCables } from '../../model/network/cables.ts';
import { networksByName } from '../../model/network/index-of-networks.ts';
import { linksAndBonds } from '../../model/network/links.ts';
import { meshLinks } from '../../model/network/mesh-links.ts';
import { oncePerView } from '../../model/once-per-view.ts';
import { thingId } from '../../model/things.ts';
import { linkThing } from '../../model/things-of-facts.ts';
import { type LinkFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { withSeveralServers } from '../framework/applies.ts';
import { type Find, forEachTarget } from '../framework/check.ts';
import { defineFault, type FaultDefinition, mutedInMaintenance, mutedWithMember } from '../framework/definition.ts';
import { afterAChange } from '../framework/delay-rules.ts';
import type { Fault } from '../framework/finding.ts';
import { cableAction } from './cable-action.ts';

const linksByMember = oncePerView((facts) => Map.groupBy(linksAndBonds(facts), ({ member }) => member));

/** The server lists a managed bridge before it has created it. */
const isBeingCreated = (facts: FactsView, { device }: LinkFacts): boolean =>
  networksByName(facts).get(`default/${device}`)?.isIncomplete === true;

/** Ids of the failed legs (ports) of a bond that is up. A leg has its own finding if it is configured as a link. */
const listFailedLegs = ({ member, ports, up }: LinkFacts): readonly string[] =>
  up ? ports.filter((port) => port.up === false).map(({ device }) => linkThing({ device, member }).id) : [];

/** Reports faulty network links of all reachable members. */
const findLinks = (
  isFaulty: (link: LinkFacts) => boolean,
  describe: (link: LinkFacts) => Pick<Fault, 'state' | 'text' | 'isOutOfService'>,
): Find =>
  forEachTarget(lxdFacts, (_, { facts, previousFindings = [], target }) => {
    const links = linksByMember(facts).get(target) ?? [];
    const faulty = links.filter((link) => isFaulty(link) && !isBeingCreated(facts, link));
    return faulty.map((link) => {
      const { device, member } = link;
      const thing = linkThing(link);
      // A mesh link also goes down when the member at its other end (`peerMember`) is off. The facts about that member
      // expire after some minutes, so `dependsOn` of the previous finding is kept.
      const peers = meshLinks(facts).filter((other) => other.member === member && other.device === device);
      const servers = [member, ...peers.map(({ peerMember }) => peerMember)].map((name) => thingId('server', name));
      const previousCauses = previousFindings.find((finding) => finding.thing === thing.id)?.dependsOn ?? [];
      const dependsOn = [...new Set([...servers, ...findUnderlyingLink(link, links), ...previousCauses])];
      // Both ends of a mesh link report the same fault, so the end on the member that sorts first is the cause.
      const farEnds = meshLinks(facts).filter(
        (other) =>
          other.peerMember === member &&
          other.member < member &&
          peers.some(({ peerMember }) => peerMember === other.member),
      );
      const possibleCauses = [
        ...listFailedLegs(link),
        ...listDisabledPorts(facts, link),
        ...farEnds.map((end) => linkThing(end).id),
      ];
      return {
        thing,
        name: `${device} of ${member}`,
        labels: { device, role: link.role },
        member,
        dependsOn,
        possibleCauses,
        ...cableAction(describeLostCables(facts, link)),
        ...describe(link),
      };
    });
  });

const isMesh = ({ role }: LinkFacts): boolean => role === 'mesh';

const describeDown = ({ device, member, role }: LinkFacts) => ({
  ...({ state: 'degraded', isOutOfService: true } as const),
  text: `the ${role === '' ? '' : `${role} `}link ${device} of ${member} is down`,
});

const linkDown = defineFault({
  name: 'LinkDown',
  action: 'Check the cable and the switch port of NAME',
  subject: 'failed network links',
  inputs: ['port-carrier', 'virtual-carrier'],
  delays: [afterAChange],
  metrics: ['lxd_link_up'],
  check: {
    part: 'network',
    needs: { source: lxdFacts, collectors: ['links'], subject: 'the state of the links' },
    find: findLinks((link) => link.up === false && !isMesh(link), describeDown),
  },
  alert: {
    group: 'lxd',
    component: 'network',
    severity: 'warning',
    for: ['2m', 'spanning tree and LACP take up to a minute'],
    labels: mutedWithMember,
    thingLabels: ['member', 'device'],
    otherLabels: ['role'],
    dashboard: ['rackwatch-network', 'Links by member'],
  },
});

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
  return lowest && lowest.device !== device ? [linkThing(lowest).id] : [];
}

/** Ids of the switch ports behind the link's down ports. Empty unless all of these switch ports are err-disabled. */
function listDisabledPorts(facts: FactsView, { member, ports }: LinkFacts): readonly string[] {
  const down = ports.filter(({ up }) => up === false).map(({ device }) => device);
  const disabled = findCables(facts).filter(
    (cable) => cable.isErrDisabled && cable.member === member && down.includes(cable.device),
  );
  return disabled.length < down.length ? [] : disabled.map((cable) => thingId('port', cable.switch, cable.ifName));
}

const meshLinkDown = defineFault({
  name: 'MeshLinkDown',
  action: 'Check the cable of NAME',
  subject: 'failed network links',
  applies: withSeveralServers,
  inputs: ['port-carrier', 'virtual-carrier'],
  metrics: ['lxd_link_up'],
  check: {
    part: 'network',
    find: findLinks((link) => link.up === false && isMesh(link), describeDown),
  },
  alert: {
    group: 'lxd',
    component: 'network',
    severity: 'warning',
    for: ['2m', 'LACP takes up to a minute'],
    labels: mutedInMaintenance,
    thingLabels: ['member', 'device'],
    otherLabels: ['role', 'absent'],
    dashboard: ['rackwatch-network', 'Links by member'],
  },
});

const countFailedLegs = ({ bondLegs = 0, bondLegsUp = bondLegs, up }: LinkFacts): number =>
  up ? bondLegs - bondLegsUp : 0;

const describeFailedLegs = (link: LinkFacts) => ({
  state: 'degraded' as const,
  value: countFailedLegs(link),
  text: `the bond ${link.device} of ${link.member} has lost ${countFailedLegs(link)} of its ${link.bondLegs} legs`,
});

const bondLegLost = defineFault({
  name: 'BondLegLost',
  action: 'Check the cables of NAME',
  subject: 'failed network links',
  inputs: ['port-carrier'],
  metrics: ['lxd_link_bond_legs'],
  check: {
    part: 'network',
    find: findLinks((link) => countFailedLegs(link) > 0 && !isMesh(link), describeFailedLegs),
  },
  alert: {
    group: 'lxd',
    component: 'network',
    severity: 'warning',
    for: ['2m', 'LACP takes up to a minute'],
    labels: mutedWithMember,
    thingLabels: ['member', 'device'],
    otherLabels: ['role'],
    dashboard: ['rackwatch-network', 'Links by member'],
  },
});

const meshBondLegLost = defineFault({
  name: 'MeshBondLegLost',
  action: 'Check the cables of NAME',
  subject: 'failed network links',
  applies: withSeveralServers,
  inputs: ['port-carrier'],
  metrics: ['lxd_link_bond_legs'],
  check: {
    part: 'network',
    find: findLinks((link) => countFailedLegs(link) > 0 && isMesh(link), describeFailedLegs),
  },
  alert: {
    group: 'lxd',
    component: 'network',
    severity: 'warning',
    for: ['2m', 'LACP takes up to a minute'],
    labels: mutedInMaintenance,
    thingLabels: ['member', 'device'],
    otherLabels: ['role', 'absent'],
    dashboard: ['rackwatch-network', 'Links by member'],
  },
});

export const linkFaults: readonly FaultDefinition[] = [linkDown, meshLinkDown, bondLegLost, meshBondLegLost];
