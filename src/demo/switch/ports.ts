import { sumOf } from '../../engine/lists.ts';
import type { SwitchPortFault } from '../faults.ts';
import { findLink, linkStateOf } from '../links.ts';
import { members } from '../rack.ts';
import type { RackState } from '../state.ts';
import { fractionOf, totalOver } from '../wave.ts';

/** A port or port channel of the simulated switch, and what is connected to it. */
export interface SwitchPort {
  readonly index: number;
  readonly name: string;
  readonly alias: string;
  /** In Mbit/s. */
  readonly speed: number;
  /** Index of the port channel to which the port belongs. */
  readonly bundle?: number;
  readonly member?: string;
  /** Network interface of the member. Undefined if the port is connected to the member's BMC. */
  readonly device?: string;
}

const FIRST_PORT_INDEX = 10_101;
/** Seven members fit, with two bonded interfaces and a BMC each. Further members use unmonitored switches. */
const connectedMembers = members.slice(0, 7);
const FIRST_BUNDLE_INDEX = 5001;

const bondPorts = connectedMembers.flatMap(({ name: member }, index) =>
  findLink('bond-sw01').lower.map((device) => {
    return { alias: `${member} ${device}`, member, device, bundle: FIRST_BUNDLE_INDEX + index };
  }),
);
const bmcPorts = connectedMembers.map(({ name: member }) => ({ alias: `${member} bmc`, member }));

/** The 24 ports of a WS-C3750X-24: for the servers' bonded interfaces, their BMCs, and two uplinks to the provider. */
export const ports: readonly SwitchPort[] = Array.from({ length: 24 }, (_, index) => {
  const peer = [...bondPorts, ...bmcPorts][index] ?? { alias: { 22: 'WAN core1', 23: 'WAN core2' }[index] ?? '' };
  return { index: FIRST_PORT_INDEX + index, name: `Gi1/0/${index + 1}`, speed: 1000, ...peer };
});

export const bundles: readonly SwitchPort[] = connectedMembers.map(({ name }, index) => ({
  index: FIRST_BUNDLE_INDEX + index,
  name: `Po${index + 1}`,
  alias: `${name} bond-sw01`,
  speed: 2000,
}));

/** Uptime of the switch at the start of the demo. */
const UPTIME_MS = 41 * 86_400_000;

interface Traffic {
  readonly received: number;
  readonly sent: number;
}

export class SwitchState {
  readonly #rack: RackState;
  readonly #startedAt: number;
  readonly #faultySince = new Map<string, number>();
  readonly #counters = new Map<SwitchPort, { readonly ofPeer: Traffic; readonly counted: Traffic }>();

  constructor(rack: RackState) {
    this.#rack = rack;
    this.#startedAt = rack.clock.now() - UPTIME_MS;
  }

  get uptimeSeconds(): number {
    return Math.floor((this.#rack.clock.now() - this.#startedAt) / 1000);
  }

  faultOf({ name }: SwitchPort): SwitchPortFault | undefined {
    return this.#rack.faults.switchPorts.get(name);
  }

  isHardwareFaulty(component: string): boolean {
    return this.#rack.faults.faultySwitchComponents.has(component);
  }

  isUp(port: SwitchPort): boolean {
    const { alias, device, member } = port;
    if (bundles.includes(port)) return ports.some((leg) => leg.bundle === port.index && this.isUp(leg));
    const fault = this.faultOf(port);
    if (alias === '' || fault === 'down' || fault === 'err_disabled') return false;
    if (member === undefined || device === undefined) return true;
    return this.#rack.isPowered(member) && linkStateOf(member, findLink(device), this.#rack).up;
  }

  /** Whether LACP has bundled the port. This requires that the operating system of the server is running. */
  isBundled(port: SwitchPort): boolean {
    const isPeerRunning = port.member === undefined || this.#rack.isReachable(port.member);
    return this.isUp(port) && isPeerRunning && this.faultOf(port) !== 'unbundled';
  }

  /** Total bytes that the switch has received and sent on the port. They stand still while it is down. */
  traffic(port: SwitchPort): Traffic {
    if (bundles.includes(port)) {
      const legs = ports.filter(({ bundle }) => bundle === port.index).map((leg) => this.traffic(leg));
      return { received: sumOf(legs, ({ received }) => received), sent: sumOf(legs, ({ sent }) => sent) };
    }
    const ofPeer = this.#trafficOfPeer(port);
    const last = this.#counters.get(port) ?? { ofPeer, counted: ofPeer };
    const isPeerRunning = port.device === undefined || this.#rack.isReachable(port.member ?? '');
    // The counters of a server start again when it boots, those of the switch do not.
    const count = (direction: keyof Traffic) =>
      last.counted[direction] +
      (this.isUp(port) && isPeerRunning ? Math.max(0, ofPeer[direction] - last.ofPeer[direction]) : 0);
    const counted = { received: count('received'), sent: count('sent') };
    this.#counters.set(port, { ofPeer, counted });
    return counted;
  }

  #trafficOfPeer(port: SwitchPort): Traffic {
    const { device, member, name } = port;
    if (member !== undefined && device !== undefined) {
      const { receivedBytes, sentBytes } = linkStateOf(member, findLink(device), this.#rack);
      return { received: sentBytes, sent: receivedBytes };
    }
    const bytesPerSecond = port.alias === '' ? 0 : member === undefined ? 1.1e7 : 900;
    const total = (direction: string, factor: number) => {
      const wave = { mean: bytesPerSecond * factor, phase: fractionOf(`${name}/${direction}`) };
      return Math.floor(totalOver(wave, this.#startedAt, this.#rack.clock.now()));
    };
    return { received: total('in', 1), sent: total('out', 0.4) };
  }

  /** Counts 50 damaged or dropped frames per second while the port has one of `faults`, from the first call on. */
  damagedFrames(port: SwitchPort, ...faults: readonly SwitchPortFault[]): number {
    const key = `${port.name}/${faults}`;
    const fault = this.faultOf(port);
    if (fault === undefined || !faults.includes(fault)) {
      this.#faultySince.delete(key);
      return 0;
    }
    const now = this.#rack.clock.now();
    const since = this.#faultySince.get(key) ?? now;
    this.#faultySince.set(key, since);
    return Math.floor((now - since) / 20);
  }
}
