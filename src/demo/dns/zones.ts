import { MINUTE_MS } from '../../engine/units.ts';
import type { RackState } from '../state.ts';

/** Zones that NSD serves as a secondary server in the instances dns1 to dns3. */
export const zones = ['example.net', '113.0.203.in-addr.arpa'];

/** The serial increases every minute. A server whose zone transfers fail keeps its last serial. */
export const zoneSerial = ({ clock, faults }: RackState, instanceKey: string): number =>
  Math.floor((faults.staleZones.get(instanceKey) ?? clock.now()) / MINUTE_MS);
