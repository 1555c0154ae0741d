import { codeOf } from '../../engine/errors.ts';
import type { Memo } from '../memo.ts';
import { maxAge, maxAgeAfter } from './ages.ts';
import type { NetworkPort, Resources } from './api.ts';
import { type NetworkState, networkNamesOf } from './network-api.ts';

/** A network device of a host, with the devices between it and its cables. */
export interface HostDevice {
  readonly name: string;
  /** `virtual` is any other device without hardware, such as a veth or a tunnel. */
  readonly kind: 'port' | 'bond' | 'vlan' | 'bridge' | 'virtual' | 'missing';
  /** Absent for a missing device, and for a lower port that `/1.0/resources` describes completely. */
  readonly state?: NetworkState;
  /** Only for ports, and only with its current values. */
  readonly port?: NetworkPort;
  /** Only for ports whose state was read more than once. */
  readonly reception?: Reception;
  /** The device is the host's end of an interface of an instance. */
  readonly isOfInstance?: true;
  readonly lower: readonly HostDevice[];
}

/** Whether a port has received packets since the previous read, or none for `SILENCE_MS`. */
type Reception = 'receiving' | 'silent';

/** Three intervals of slow LACP, after which the kernel also removes a port from its bond (IEEE 802.1AX). */
const SILENCE_MS = 90_000;

/** The names that the server generates for the interfaces of instances without `host_name`. */
const instancePort = /^(veth|tap)[0-9a-f]{8}$/;

/** Other ports of a bridge that lead to no cable: Open vSwitch, the host of IncusOS, and the dummy for the MTU. */
const innerPort = /^(lxd|incus)ovn\d+a$|^_i[0-9a-f]{12}$|-mtu$/;

interface Reading {
  readonly at: number;
  readonly state: NetworkState;
  /** When the receive counters last differed from the previous reading, or the time of the first reading. */
  readonly changedAt: number;
  readonly reception: Reception | undefined;
}

/** Ports by name; undefined if `/1.0/resources` cannot be read. */
type Ports = ReadonlyMap<string, NetworkPort> | undefined;

interface Walk {
  /** Identifies the cycle, in which each device is requested at most once. */
  readonly cycle: AbortSignal;
  readonly signal: AbortSignal;
  readonly ports: Ports;
  /** The devices above the current one. */
  readonly above: readonly string[];
}

/** The part of `LxdMember` that `HostDevices` uses. */
interface Host {
  readonly name: string;
  readonly memo: Memo;
  readonly cluster: {
    readonly frozenRelease: string | undefined;
    isHostNameOfInstance(member: string, device: string, signal: AbortSignal): Promise<boolean>;
  };
  get<T>(path: string, signal: AbortSignal): Promise<T>;
  resources(signal: AbortSignal, maxAgeMs: number): Promise<Resources>;
  forgetResources(): void;
}

export interface DeviceReadOptions extends Pick<Walk, 'cycle' | 'signal'> {
  readonly onResourcesError: (error: unknown) => void;
}

/**
 * Reads the network devices of a member. Requested devices, bonds, VLANs and bridges are read in each cycle, and the
 * ports below them once a minute.
 */
export class HostDevices {
  readonly #member: Host;
  readonly #readings = new Map<string, Reading>();
  /** When a bond last lost or regained its carrier. */
  #bondChangedAt = Number.NEGATIVE_INFINITY;
  /** When a read last used the carrier of a port, or found a new device, which could be a port. */
  #portNeededAt = Number.NEGATIVE_INFINITY;

  constructor(member: Host) {
    this.#member = member;
  }

  /** Names of the networks and interfaces. With `recursion`, the server would search all instances for each of them. */
  async names(signal: AbortSignal): Promise<readonly string[]> {
    const request = () => this.#member.get<readonly unknown[] | null>('/1.0/networks', signal);
    return networkNamesOf(await this.#member.memo.read('/1.0/networks', maxAge.list, request));
  }

  async read(name: string, options: DeviceReadOptions): Promise<HostDevice> {
    const startedAt = performance.now();
    for (const [device, { at }] of this.#readings) if (startedAt - at > maxAge.state) this.#readings.delete(device);
    const walk = async () => this.#readDevice(name, { ...options, ports: await this.#ports(options), above: [] });
    const device = await walk();
    // A bond that has just changed has made the cached carriers of its ports obsolete.
    return this.#bondChangedAt >= startedAt ? walk() : device;
  }

  /** The state of one device, without those below it. Undefined if it does not exist. */
  async stateOf(
    name: string,
    options: Pick<Walk, 'cycle' | 'signal'>,
    maxAgeMs: number,
  ): Promise<NetworkState | undefined> {
    const last = this.#readings.get(name);
    return (last && performance.now() - last.at < maxAgeMs ? last : await this.#readState(name, options, false))?.state;
  }

  async #ports({ onResourcesError, signal }: DeviceReadOptions): Promise<Ports> {
    try {
      const { network } = await this.#member.resources(signal, maxAgeAfter(this.#portNeededAt));
      const ports = network.cards?.flatMap((card) => card.ports ?? []) ?? [];
      const isFrozen = this.#member.cluster.frozenRelease !== undefined;
      return new Map(ports.map((port) => [port.id, isFrozen ? { id: port.id, address: port.address ?? '' } : port]));
    } catch (error) {
      onResourcesError(error);
      return undefined;
    }
  }

  async #readDevice(name: string, walk: Walk): Promise<HostDevice> {
    const port = walk.ports?.get(name);
    if (port && this.#member.cluster.frozenRelease === undefined) this.#portNeededAt = performance.now();
    const isLower = walk.above.length > 0;
    if (isLower && port?.address && port.link_detected !== undefined) return { name, kind: 'port', port, lower: [] };
    const reading = await this.#readState(name, walk, isLower);
    if (!reading) return { name, kind: 'missing', lower: [] };
    const { reception, state } = reading;
    const above = [...walk.above, name];
    const names = lowerNamesOf(name, state).filter((lower) => lower !== '' && !above.includes(lower));
    const below = await Promise.all(names.map((lowerName) => this.#readDevice(lowerName, { ...walk, above })));
    const lower = below.filter(({ isOfInstance }) => !isOfInstance);
    const kind = kindOf(name, state, walk.ports);
    if (kind === 'virtual' && (await this.#isOfInstance(name, walk.signal)))
      return { name, kind, state, lower, isOfInstance: true };
    return { name, kind, state, lower, ...(port && { port }), ...(kind === 'port' && reception && { reception }) };
  }

  async #isOfInstance(name: string, signal: AbortSignal): Promise<boolean> {
    return instancePort.test(name) || this.#member.cluster.isHostNameOfInstance(this.#member.name, name, signal);
  }

  /** Returns undefined if the device does not exist. */
  async #readState(
    name: string,
    { cycle, signal }: Pick<Walk, 'cycle' | 'signal'>,
    isLower: boolean,
  ): Promise<Reading | undefined> {
    const last = this.#readings.get(name);
    const isCurrent = last && last.at >= this.#bondChangedAt && performance.now() - last.at < maxAge.list;
    if (isLower && isCurrent && lowerNamesOf(name, last.state).length === 0) return last;
    const path = `/1.0/networks/${encodeURIComponent(name)}/state`;
    return this.#member.memo.perCycle(cycle, path, async () => {
      try {
        const state = await this.#member.get<NetworkState>(path, signal);
        // LXD 6 returns this for a physical network whose parent does not exist.
        return state.state === 'unavailable' ? undefined : this.#store(name, state);
      } catch (error) {
        if (codeOf(error) === 'not_found') return undefined;
        throw error;
      }
    });
  }

  #store(name: string, state: NetworkState): Reading {
    const [at, last] = [performance.now(), this.#readings.get(name)];
    if (!last) this.#portNeededAt = at;
    if (last && last.state.bond?.mii_state !== state.bond?.mii_state) {
      this.#bondChangedAt = at;
      this.#member.forgetResources();
    }
    const isUnchanged = last?.state.counters?.bytes_received === state.counters?.bytes_received;
    const changedAt = last && isUnchanged ? last.changedAt : at;
    const reception = last && !isUnchanged ? 'receiving' : at - changedAt >= SILENCE_MS ? 'silent' : undefined;
    const reading: Reading = { at, state, changedAt, reception };
    this.#readings.set(name, reading);
    return reading;
  }
}

function lowerNamesOf(name: string, { bond, bridge, vlan }: NetworkState): readonly string[] {
  if (vlan) return [bridgeOfIncusOs(vlan.lower_device) ?? vlan.lower_device];
  if (bond) return bond.lower_devices ?? [];
  // Despite their name, these are the ports of the bridge.
  if (bridge) return (bridge.upper_devices ?? []).filter((port) => !innerPort.test(port) && !instancePort.test(port));
  return [bridgeOfIncusOs(name) ?? []].flat();
}

/** On IncusOS, the veth `_vNAME` connects the host to the bridge NAME. */
const bridgeOfIncusOs = (name: string): string | undefined => /^_v(.+)$/.exec(name)?.[1];

function kindOf(name: string, { bond, bridge, vlan }: NetworkState, ports: Ports): HostDevice['kind'] {
  if (vlan) return 'vlan';
  if (bond) return 'bond';
  if (bridge || bridgeOfIncusOs(name) !== undefined) return 'bridge';
  return ports?.has(name) === false ? 'virtual' : 'port';
}
