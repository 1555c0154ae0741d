import type { FactsView } from '../../engine/insight.ts';
import { type SwitchFacts, switchFacts } from '../../sources/switch/facts.ts';
import { oncePerView } from '../once-per-view.ts';
import { type CableEnd, createEndFinder } from './cables/ends.ts';

/** A port of a switch, and the member's port at the other end. */
export interface Cable {
  readonly switch: string;
  readonly ifName: string;
  readonly ifAlias: string;
  readonly member: string;
  /** The member's network interface, or `bmc` for its BMC. Empty if only the member is known. */
  readonly device: string;
  /** The bond that `device` belongs to. */
  readonly bond: string | undefined;
  readonly isUpAtSwitch: boolean;
  /** Whether the switch has disabled its port because of an error. */
  readonly isErrDisabled: boolean;
  /** Undefined if the member does not report it. */
  readonly isUpAtMember: boolean | undefined;
  /** Whether each fault is present. A fault is omitted if it cannot be tested. */
  readonly faults: Readonly<Partial<Record<CableFault, boolean>>>;
}

/**
 * `wrong_port`: the description of the switch port names a device other than the connected one.
 * `wrong_bundle`: the bundle (LAG) on the switch and the bond on the member do not contain the same cables.
 */
type CableFault = 'wrong_port' | 'wrong_bundle' | 'one_end_down';

/** Cables of all reachable switches. Empty while LXD is unreachable, because the members are then unknown. */
export const findCables = oncePerView((facts: FactsView): readonly Cable[] => {
  const switches = facts.of(switchFacts);
  if (switches.length === 0) return [];
  const finder = createEndFinder(facts);
  return switches.flatMap((target) => cablesOf(target.facts, target.target, finder));
});

interface ConnectedPort {
  readonly port: SwitchFacts['ports'][number];
  readonly end: CableEnd;
  /** Whether the port description contradicts the neighbour that the switch sees; undefined if either is unknown. */
  readonly isWrongPort: boolean | undefined;
  readonly bundle: string | undefined;
}

function cablesOf(
  { lagPorts = [], neighbors = [], ports = [] }: Partial<SwitchFacts>,
  switchName: string,
  { byDescription, byNeighbors }: ReturnType<typeof createEndFinder>,
): readonly Cable[] {
  const bundles = new Map(lagPorts.map(({ bundle, ifName }) => [ifName, bundle || undefined]));
  const connectedPorts = ports.flatMap((port): ConnectedPort[] => {
    const neighborEnd = byNeighbors(neighbors.filter(({ ifName }) => ifName === port.ifName));
    const describedEnd = byDescription(port);
    const isWrongPort = neighborEnd && describedEnd && !isSameEnd(neighborEnd, describedEnd);
    const end = neighborEnd?.device || isWrongPort ? neighborEnd : (describedEnd ?? neighborEnd);
    return end ? [{ port, end, isWrongPort, bundle: bundles.get(port.ifName) }] : [];
  });
  const isMiswired = createMiswiredPredicate(connectedPorts.filter(({ isWrongPort }) => !isWrongPort));
  return connectedPorts.map((connectedPort): Cable => {
    const { bundle, end, isWrongPort, port } = connectedPort;
    const { bond, device, isUp: isUpAtMember, member } = end;
    const { ifAlias, ifName, isErrDisabled = false, isUp: isUpAtSwitch } = port;
    const faults = {
      ...(isWrongPort === undefined ? {} : { wrong_port: isWrongPort }),
      ...(bond === undefined || bundle === undefined || isWrongPort ? {} : { wrong_bundle: isMiswired(connectedPort) }),
      ...(isUpAtMember === undefined ? {} : { one_end_down: isUpAtMember !== isUpAtSwitch }),
    };
    const ends = { switch: switchName, ifName, ifAlias, member, device, bond };
    return { ...ends, isUpAtSwitch, isErrDisabled, isUpAtMember, faults };
  });
}

/** An unknown device matches any device. */
const isSameEnd = (a: CableEnd, b: CableEnd): boolean =>
  a.member === b.member && (a.device === b.device || a.device === '' || b.device === '');

/**
 * Returns a predicate for miswired ports. A bundle belongs to the bond that most of its ports are connected to, so only
 * its other ports are reported. If several bundles belong to one bond, all their ports are reported.
 */
function createMiswiredPredicate(ports: readonly ConnectedPort[]): (port: ConnectedPort) => boolean {
  const bondsByBundle = new Map<string, string[]>();
  for (const { bundle, end } of ports)
    if (bundle !== undefined && end.bond !== undefined) bondsByBundle.getOrInsert(bundle, []).push(bondKey(end));
  const ownerByBundle = new Map([...bondsByBundle].map(([bundle, bonds]) => [bundle, findMajority(bonds)]));
  const isSplit = (bond: string) => [...ownerByBundle.values()].filter((owner) => owner === bond).length > 1;
  return ({ bundle = '', end }) => ownerByBundle.get(bundle) !== bondKey(end) || isSplit(bondKey(end));
}

/** Returns the name that occurs in more than half of the entries, if any. */
const findMajority = (names: readonly string[]): string | undefined =>
  names.find((name) => 2 * names.filter((other) => other === name).length > names.length);

const bondKey = ({ bond = '', member }: CableEnd): string => JSON.stringify([member, bond]);
