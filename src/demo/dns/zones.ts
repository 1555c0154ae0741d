import type { RackState } from '../state.ts';

/** Zones for which NSD in dns1 to dns3 is a secondary. */
export const zones = ['example.net', '113.0.203.in-addr.arpa'];

const MINUTE_MS = 60_000;

/** The zones change every minute. A server that cannot transfer them keeps its last version. */
export const zoneSerial = ({ clock, faults }: RackState, server: string): number =>
  Math.floor((faults.staleZones.get(server) ?? clock.now()) / MINUTE_MS);
