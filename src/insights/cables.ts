import { defineInsight, type FactsView } from '../engine/insight.ts';
import { listAt } from '../engine/list-at.ts';
import { gauge } from '../engine/metric.ts';
import { type SwitchFacts, switchFacts } from '../sources/switch/facts.ts';
import { createEndFinder, type End } from './cables/ends.ts';
import { oncePerView } from './once-per-view.ts';

const cableLabels = ['switch', 'ifName', 'member', 'device'] as const;

const endUp = gauge('rackwatch_cable_end_up', {
  help: '1 if the end of a cable between a switch and a member has a link.',
  labels: [...cableLabels, 'end'],
});
const cableFault = gauge('rackwatch_cable_fault', {
  help: '1 if the switch and the member disagree about a cable in the way that the label fault names.',
  labels: [...cableLabels, 'fault'],
});

/** Compares both ends of each cable, because each end only reports its own configuration. */
export const cables = defineInsight({
  name: 'cables',
  help: 'Cables between switches and members, and contradictions between both ends.',
  metrics: [endUp, cableFault],
  derive({ emit, facts }) {
    for (const cable of findCables(facts)) {
      const { device, faults, ifName, isUpAtMember, isUpAtSwitch, member } = cable;
      const labels = { switch: cable.switch, ifName, member, device };
      emit(endUp, { ...labels, end: 'switch' }, isUpAtSwitch ? 1 : 0);
      if (isUpAtMember !== undefined) emit(endUp, { ...labels, end: 'member' }, isUpAtMember ? 1 : 0);
      for (const [fault, isPresent] of Object.entries(faults))
        emit(cableFault, { ...labels, fault }, isPresent ? 1 : 0);
    }
  },
});

/** A port of a switch, and the member's port at the other end. */
export interface Cable {
  readonly switch: string;
  readonly ifName: string;
  readonly ifAlias: string;
  readonly member: string;
  /** Empty if only the member is known, `bmc` for its BMC. */
  readonly device: string;
  /** Bond of the device. */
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
 * `wrong_port`: the description of the switch port names another device. `wrong_bundle`: the bundle on the switch and
 * the bond on the member do not contain the same cables.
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
  readonly end: End;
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
  const connected = ports.flatMap((port): ConnectedPort[] => {
    const reported = byNeighbors(neighbors.filter(({ ifName }) => ifName === port.ifName));
    const described = byDescription(port);
    const isWrongPort = reported && described && !isSameEnd(reported, described);
    const end = reported?.device || isWrongPort ? reported : (described ?? reported);
    return end ? [{ port, end, isWrongPort, bundle: bundles.get(port.ifName) }] : [];
  });
  const isMiswired = createMiswiringTest(connected.filter(({ isWrongPort }) => !isWrongPort));
  return connected.map((connectedPort): Cable => {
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
const isSameEnd = (a: End, b: End): boolean =>
  a.member === b.member && (a.device === b.device || a.device === '' || b.device === '');

/**
 * Returns a test for miswired ports. A bundle belongs to the bond of most of its ports, so only the odd port out is
 * reported. If several bundles belong to one bond, all their ports are reported.
 */
function createMiswiringTest(ports: readonly ConnectedPort[]): (port: ConnectedPort) => boolean {
  const bondsByBundle = new Map<string, string[]>();
  for (const { bundle, end } of ports)
    if (bundle !== undefined && end.bond !== undefined) listAt(bondsByBundle, bundle).push(bondOf(end));
  const owners = new Map([...bondsByBundle].map(([bundle, bonds]) => [bundle, findMajority(bonds)]));
  const isSplit = (bond: string) => [...owners.values()].filter((owner) => owner === bond).length > 1;
  return ({ bundle = '', end }) => owners.get(bundle) !== bondOf(end) || isSplit(bondOf(end));
}

/** Returns the name that makes up more than half of the list. */
const findMajority = (names: readonly string[]): string | undefined =>
  names.find((name) => 2 * names.filter((other) => other === name).length > names.length);

const bondOf = ({ bond = '', member }: End): string => JSON.stringify([member, bond]);
