import type { WallClock } from '../engine/clock.ts';
import { HOUR_MS } from '../engine/units.ts';
import { noFaults } from './faults.ts';
import { Outages, type Span } from './outages.ts';
import { type Placement, Placements } from './placements.ts';
import { type DemoInstance, type DemoNetwork, instances, members } from './rack.ts';
import { fractionOf } from './wave.ts';

/** An evacuation, healing or restore. The member's status changes at `from`, and its instances move until `to`. */
export interface Maintenance extends Required<Span> {
  readonly kind: 'evacuate' | 'heal' | 'restore';
  readonly member: string;
}

export interface DemoWarning {
  readonly type: string;
  readonly severity: 'low' | 'moderate' | 'high';
  readonly message: string;
  readonly member: string;
  readonly project?: string;
}

export type LxdFlavor = 'lxd' | 'incus';

interface MemberState {
  readonly bootedAt: number;
  readonly evacuated: boolean;
  readonly powered: boolean;
}

const MOVE_MS_PER_INSTANCE = 2000;

/**
 * State of the simulated cluster, shared by all simulated systems, so that a failed member is down in every layer.
 * Queries return the state at the current time of `clock`, and changes take effect at that time.
 */
export class RackState {
  readonly clock: WallClock;
  /** Speeds up instance moves and failovers: 2 halves their duration. */
  readonly speed: number;
  readonly server: LxdFlavor;
  readonly faults = noFaults();
  /** Server configuration of LXD, such as the addresses of OVN. */
  readonly lxdConfig = new Map<string, string>();
  readonly #members = new Map<string, MemberState>();
  readonly #outages = new Outages();
  readonly #placements: Placements;
  /** Outages of routing sessions, by the address of the peer. */
  readonly sessionOutages = new Outages();
  /** Periods in which a network port was saturated. Keys have the form `abydos/enp3s0f0` (member/port). */
  readonly saturatedPeriods = new Outages();
  /** Unresolved warnings of LXD. */
  readonly warnings = new Set<DemoWarning & { readonly at: number }>();
  readonly #linkOutages = new Outages();
  #maintenance: readonly Maintenance[] = [];

  constructor(clock: WallClock, speed = 1, server: LxdFlavor = 'lxd') {
    this.clock = clock;
    this.speed = speed;
    this.server = server;
    const now = clock.now();
    for (const [index, { name }] of members.entries())
      this.#members.set(name, { bootedAt: now - (40 + 2 * index) * HOUR_MS, evacuated: false, powered: true });
    this.#placements = new Placements(clock, ({ home, stopped, uuid }) => {
      const since = this.bootedAt(home) + 60_000 + Math.round(fractionOf(uuid) * 1000) * 240;
      return { location: home, running: !stopped, since };
    });
  }

  bootedAt(member: string): number {
    return this.#member(member).bootedAt;
  }

  isReachable(member: string): boolean {
    return !this.#outages.isActive(this.#checkName(member));
  }

  /** A member can be powered on and still be unreachable. */
  isPowered(member: string): boolean {
    return this.#member(member).powered;
  }

  isEvacuated(member: string): boolean {
    return this.#member(member).evacuated;
  }

  /** Outages of a member. The last span has no end while the member is down. */
  outagesOf(member: string): readonly Span[] {
    return this.#outages.spansOf(this.#checkName(member));
  }

  placementOf(instance: DemoInstance): Placement {
    return this.#placements.current(instance);
  }

  lastStartOf(instance: DemoInstance): number {
    return this.#placements.startedAt(instance);
  }

  /** Periods up to now in which the instance ran on a member. */
  runsOn(member: string, instance: DemoInstance): readonly Required<Span>[] {
    return this.#placements.runsOn(member, instance);
  }

  /** Whether an instance really runs. The cluster may still show instances of a failed member as running. */
  isRunning(instance: DemoInstance): boolean {
    const { location, running } = this.placementOf(instance);
    return running && this.isReachable(location);
  }

  /** Whether the instance is on a dead or hung member, where nothing answers or refuses a connection. */
  isSilent(instance: DemoInstance): boolean {
    return !this.isReachable(this.placementOf(instance).location);
  }

  /** The member that hosts the gateway of the network; undefined if the gateway is not bound. */
  gatewayOf(network: DemoNetwork): string | undefined {
    if (this.faults.unboundNetworks.has(network.name)) return undefined;
    const candidates = members.map((_, index) => members[(index + network.id) % members.length]?.name as string);
    return candidates.find((member) => this.#canHost(member));
  }

  /** Whether two members reach each other through the tunnel between them. */
  hasTunnel(member: string, peer: string): boolean {
    const { cutTunnels } = this.faults;
    return this.isReachable(peer) && !cutTunnels.has(`${member}/${peer}`) && !cutTunnels.has(`${peer}/${member}`);
  }

  /** Evacuations, healings and restores that are in progress. */
  get maintenance(): readonly Maintenance[] {
    const now = this.clock.now();
    return this.#maintenance.filter(({ from, to }) => from <= now && now < to);
  }

  addWarning(warning: DemoWarning): void {
    this.warnings.add({ ...warning, at: this.clock.now() });
  }

  /**
   * Moves the instances of a member away one by one, and stops those that cannot be moved (`pinned`).
   * @throws if no other member is available
   */
  evacuate(member: string): void {
    this.#moveAway('evacuate', member);
  }

  #moveAway(kind: 'evacuate' | 'heal', member: string): void {
    const destinations = members.map(({ name }) => name).filter((name) => name !== member && this.#canHost(name));
    if (destinations.length === 0) throw new Error(`no other member is available for the instances of ${member}`);
    this.#updateMember(member, { evacuated: true });
    this.#placements.cancelPlannedMoves(member);
    const affectedInstances = instances.filter((instance) => {
      const { location, running } = this.placementOf(instance);
      return location === member && (running || !instance.pinned);
    });
    this.#scheduleMoves(kind, member, affectedInstances, (instance, index) =>
      instance.pinned
        ? { location: member, running: false }
        : { location: destinations[index % destinations.length] as string, origin: member },
    );
  }

  /** Moves evacuated instances back and starts pinned ones. */
  restore(member: string): void {
    this.#updateMember(member, { evacuated: false });
    this.#placements.cancelPlannedMoves(member);
    const affectedInstances = instances.filter((instance) => {
      const { location, origin, running } = this.placementOf(instance);
      return origin === member || (location === member && instance.pinned && !running);
    });
    this.#scheduleMoves('restore', member, affectedInstances, (instance) => ({
      location: member,
      running: instance.pinned || this.placementOf(instance).running,
    }));
  }

  /** Turns the power of a member off. */
  kill(member: string): void {
    this.hang(member);
    this.#updateMember(member, { powered: false });
  }

  /** Makes a member unreachable with its power on, as during a boot. */
  hang(member: string): void {
    this.#outages.begin(this.#checkName(member), this.clock.now());
  }

  /** Starts the instances of an unreachable member on other members, like LXD after `cluster.healing_threshold`. */
  heal(member: string): void {
    if (!this.isReachable(member)) this.#moveAway('heal', member);
  }

  /** Removes all faults and immediately moves every instance back to its original member (`home`). */
  resetAll(): void {
    for (const fault of Object.values(this.faults)) fault.clear();
    this.warnings.clear();
    this.lxdConfig.delete('cluster.healing_threshold');
    for (const outages of [this.#linkOutages, this.sessionOutages, this.saturatedPeriods])
      for (const name of outages.names) outages.end(name, this.clock.now());
    for (const { name } of members) {
      this.revive(name);
      this.#updateMember(name, { evacuated: false });
      this.#placements.cancelPlannedMoves(name);
    }
    this.#maintenance = [];
    for (const instance of instances) {
      const { location, running } = this.placementOf(instance);
      const placement = { location: instance.home, running: !instance.stopped, since: this.clock.now() };
      if (location !== placement.location || running !== placement.running)
        this.#placements.append(instance, placement);
    }
  }

  /** Boots a member and restarts its instances. */
  revive(member: string): void {
    if (this.isReachable(member)) return;
    const now = this.clock.now();
    this.#outages.end(member, now);
    this.#updateMember(member, { bootedAt: now, powered: true });
    for (const instance of instances)
      if (this.placementOf(instance).location === member) this.#updatePlacement(instance, {});
  }

  /** Moves an instance to `location`, as if it had been evacuated and never moved back. */
  strand(instance: DemoInstance, location: string): void {
    this.#updatePlacement(instance, { location, origin: instance.home });
  }

  bringHome(instance: DemoInstance): void {
    const { running } = this.placementOf(instance);
    this.#placements.append(instance, { location: instance.home, running, since: this.clock.now() });
  }

  stop(instance: DemoInstance, { hasCrashed = false } = {}): void {
    this.#updatePlacement(instance, { running: false, hasCrashed });
  }

  start(instance: DemoInstance): void {
    this.#updatePlacement(instance, { running: true, hasCrashed: false });
  }

  #updatePlacement(instance: DemoInstance, change: Partial<Placement>): void {
    this.#placements.append(instance, { ...this.placementOf(instance), ...change, since: this.clock.now() });
  }

  cutLink(member: string, device: string): void {
    this.#linkOutages.begin(`${member}/${device}`, this.clock.now());
  }

  restoreLink(member: string, device: string): void {
    this.#linkOutages.end(`${member}/${device}`, this.clock.now());
  }

  linkOutagesOf(member: string, device: string): readonly Span[] {
    return this.#linkOutages.spansOf(`${member}/${device}`);
  }

  #canHost(member: string): boolean {
    return this.isReachable(member) && !this.isEvacuated(member);
  }

  /** Moves instances one by one, and ends any evacuation, healing or restore of this member that is in progress. */
  #scheduleMoves(
    kind: Maintenance['kind'],
    member: string,
    affectedInstances: readonly DemoInstance[],
    newPlacementOf: (instance: DemoInstance, index: number) => Partial<Placement> & { location: string },
  ): void {
    const from = this.clock.now();
    const moveMs = MOVE_MS_PER_INSTANCE / this.speed;
    for (const [index, instance] of affectedInstances.entries()) {
      const { running } = this.placementOf(instance);
      const since = from + (index + 1) * moveMs;
      this.#placements.append(instance, { running, ...newPlacementOf(instance, index), since });
    }
    const earlierMaintenance = this.#maintenance
      .filter(({ to }) => to > from)
      .map((maintenance) => (maintenance.member === member ? { ...maintenance, to: from } : maintenance));
    this.#maintenance = [...earlierMaintenance, { kind, member, from, to: from + affectedInstances.length * moveMs }];
  }

  #updateMember(member: string, change: Partial<MemberState>): void {
    this.#members.set(member, { ...this.#member(member), ...change });
  }

  /** @throws for an unknown member */
  #checkName(member: string): string {
    this.#member(member);
    return member;
  }

  #member(name: string): MemberState {
    const member = this.#members.get(name);
    if (!member) throw new Error(`there is no member ${name}`);
    return member;
  }
}
