import { readFixture } from '../../demo/recordings/recorded-fault.ts';
import type { Rows } from './replicas.ts';

/** Rows of both databases in the wire format. */
export interface RecordedDatabases {
  readonly northbound: Rows;
  readonly southbound: Rows;
}

/** A server of a RAFT cluster; null if it does not run. */
export type RecordedServer = {
  readonly database: Readonly<Record<string, unknown>>;
  /** Output of `cluster/status`. */
  readonly status: string;
} | null;

export const recordingPath = (name: string): string => `ovn-25.03/${name}.json`;
export const readDatabases = (path: string): RecordedDatabases => JSON.parse(readFixture(path));
export const readServers = (path: string): readonly RecordedServer[] => JSON.parse(readFixture(path));
