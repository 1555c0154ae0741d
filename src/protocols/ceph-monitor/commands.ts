import { decodeCrushMap } from './answers/crush-map.ts';
import { decodeDevices, decodeFileSystems, decodeManagers, decodeMetadata, decodeVersions } from './answers/daemons.ts';
import { decodeHealth } from './answers/health.ts';
import { decodeCrashes, decodeLog } from './answers/log.ts';
import { decodeOsdMap } from './answers/osd-map.ts';
import { decodeClocks, decodeQuorum } from './answers/quorum.ts';
import * as usage from './answers/usage.ts';

export type CommandArguments = Readonly<Record<string, string | number>>;

/**
 * A read-only command. The list of commands is fixed, so neither the configuration nor HTTP requests can send
 * other commands to a monitor.
 * https://docs.ceph.com/en/latest/api/mon_command_api/
 */
export interface ReadCommand {
  /** Name of the command, as in the capability `mon 'allow command "…"'`. */
  readonly prefix: string;
  readonly args?: CommandArguments;
  /** Limits the capability to some arguments. */
  readonly restriction?: string;
  /** Keys of earlier releases do not allow the command. This data is then not verified, which is no failure. */
  readonly optional?: { readonly subject: string; readonly alerts: readonly string[] };
  /** The monitor forwards the command to the active manager, and does not answer while no manager is active. */
  readonly manager?: true;
  /** The answer is large and rarely changes, so it is cached. */
  readonly stable?: true;
  readonly decode: (answer: unknown) => unknown;
}

export const readCommands = {
  status: { prefix: 'status', decode: usage.decodePgStates },
  health: { prefix: 'health', args: { detail: 'detail' }, decode: decodeHealth },
  quorum: { prefix: 'quorum_status', decode: decodeQuorum },
  clocks: { prefix: 'time-sync-status', decode: decodeClocks },
  capacity: { prefix: 'df', args: { detail: 'detail' }, decode: usage.decodeCapacity },
  osdMap: { prefix: 'osd dump', decode: decodeOsdMap },
  crushMap: { prefix: 'osd crush dump', decode: decodeCrushMap },
  managers: { prefix: 'mgr stat', decode: decodeManagers },
  filesystems: { prefix: 'fs dump', decode: decodeFileSystems },
  versions: { prefix: 'versions', stable: true, decode: decodeVersions },
  monMetadata: { prefix: 'mon metadata', decode: decodeMetadata },
  mgrMetadata: { prefix: 'mgr metadata', decode: decodeMetadata },
  mdsMetadata: { prefix: 'mds metadata', decode: decodeMetadata },
  osdMetadata: { prefix: 'osd metadata', stable: true, decode: decodeMetadata },
  log: {
    prefix: 'log last',
    // `num` includes the debug line that the manager adds every two seconds, so this is about an hour.
    args: { channel: 'cluster', level: 'info', num: 2000 },
    // The audit log has the commands of all users, with their secrets.
    restriction: 'with channel=cluster',
    optional: { subject: 'the log of Ceph and evicted clients of CephFS', alerts: ['CephClientEvicted'] },
    decode: decodeLog,
  },
  osdUsage: { prefix: 'osd df', manager: true, decode: usage.decodeOsdUsage },
  osdLatency: { prefix: 'osd perf', manager: true, decode: usage.decodeOsdLatency },
  poolActivity: { prefix: 'osd pool stats', manager: true, decode: usage.decodePoolActivity },
  crashes: { prefix: 'crash ls-new', manager: true, decode: decodeCrashes },
  devices: { prefix: 'device ls', manager: true, stable: true, decode: decodeDevices },
} as const satisfies Readonly<Record<string, ReadCommand>>;

export type ReadCommandName = keyof typeof readCommands;

/** Not part of a cycle. It reads stored samples, unlike `device query-daemon-health-metrics`, which wakes the disks. */
export const deviceHealthCommand = { prefix: 'device get-health-metrics' } as const;

export type Command = Omit<ReadCommand, 'decode'>;

export const encodeCommand = ({ prefix, args }: Command, more?: CommandArguments): string =>
  JSON.stringify({ prefix, ...args, ...more, format: 'json' });

/** Minimum `mon` capabilities for these commands, in the format of `ceph auth`. */
export const requiredCapabilities: string = [...Object.values(readCommands), deviceHealthCommand]
  .map(({ prefix, restriction = '' }: Command) => `allow command "${prefix}" ${restriction}`.trim())
  .join(', ');

/** A session keeps the capabilities of its login, hence the restart. */
export const remedyForOldKey = (user: string): string =>
  `run this, and restart rackwatch: ceph auth caps ${user} mon '${requiredCapabilities}'`;
