import { defineFacts } from '../../engine/insight.ts';

/** Facts of one switch. A field is missing if its value is unknown. */
export interface SwitchFacts {
  readonly ports: readonly SwitchPortFacts[];
  readonly neighbors: readonly NeighborFacts[];
  readonly lagPorts: readonly LagPortFacts[];
  /** Power supplies, fans and temperature sensors with the state that the switch reports. */
  readonly components: readonly SwitchComponentFacts[];
  readonly transceivers: readonly TransceiverFacts[];
  /** Whether the ring of cables that connects stacked switches is interrupted. */
  readonly isRingOpen: boolean;
  /** Empty without CISCO-STACKWISE-MIB. */
  readonly stackMembers: readonly StackMemberFacts[];
}

export interface StackMemberFacts {
  /** Number of the switch in its stack. */
  readonly unit: string;
  /** `ready`, `provisioned` (only in the configuration), `unknown`, or another state in words. */
  readonly state: string;
  /** Whether one of its StackPower cables works. */
  readonly sharesPower: boolean;
}

export interface SwitchPortFacts {
  readonly ifName: string;
  /** Description of the port. */
  readonly ifAlias: string;
  /** Role from the configuration key `roles`, such as `wan` or `uplink`. */
  readonly role?: string;
  readonly isEnabled: boolean;
  readonly isUp: boolean;
  readonly isHalfDuplex?: boolean;
  /** Whether the switch has disabled the port because of an error. */
  readonly isErrDisabled?: boolean;
  /** Damaged frames since the previous read. */
  readonly newErrors?: number;
}

/** Device at the other end of a port, according to LLDP or CDP. */
export interface NeighborFacts {
  readonly ifName: string;
  readonly protocol: 'lldp' | 'cdp';
  readonly name: string;
  readonly port: string;
  /** MAC addresses of the device and its port, if LLDP uses them as the chassis id or port id. */
  readonly hwaddrs: readonly string[];
}

export interface LagPortFacts {
  readonly ifName: string;
  /** Name of the bundle (link aggregation group). Empty until the port has joined one. */
  readonly bundle: string;
  readonly isInSync: boolean;
  /** Identifies the LACP partner. It is the same for all ports of a bond, even on different switches. */
  readonly partner?: string;
}

export interface SwitchComponentFacts {
  readonly kind: 'supply' | 'fan' | 'temperature';
  readonly name: string;
  readonly health: 'ok' | 'warning' | 'failed' | 'absent' | 'unknown';
  /** The switch of a stack that contains it. */
  readonly unit?: string;
  /** Temperature in °C. Only set for temperature sensors. */
  readonly reading?: number;
}

/** A reading of a transceiver: optical power in watts, or temperature in °C. */
export interface TransceiverFacts {
  readonly ifName: string;
  readonly kind: 'received' | 'transmitted' | 'temperature';
  /** Lane number. Empty unless the transceiver has several lanes. */
  readonly lane: string;
  readonly value: number;
  /** Limits that the transceiver specifies. */
  readonly minimum?: number;
  readonly maximum?: number;
}

export const switchFacts = defineFacts<SwitchFacts>('switch');
