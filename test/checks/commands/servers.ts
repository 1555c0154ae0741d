import { dirname } from 'node:path';
import { incusLab, type Release } from '../../support/labs/incus.ts';
import { killServer, lxdSource, shell, socket, startCluster, startSingle } from '../../support/labs/lxd.ts';
import type { CommandLab } from './case.ts';

/** LXD or Incus with the image `bb` and the project `web`. */
export interface ServerLab extends CommandLab {
  readonly client: 'lxc' | 'incus';
  /** Empty for a standalone server. The client talks to the first, and the faults are on the second. */
  readonly members: readonly string[];
  /** A folder that the daemons see. */
  readonly folder: string;
  /** The network namespaces of the members, or that of the standalone server. */
  readonly namespaces: readonly string[];
  /** Kills the daemon that has the faults. */
  kill(): Promise<void>;
  start(): Promise<unknown>;
}

const members = ['m1', 'm2', 'm3'];

export const standaloneLxd: ServerLab = {
  client: 'lxc',
  members: [],
  folder: dirname(dirname(socket('s1'))),
  namespaces: ['rwlxd-s1'],
  sources: () => ({ lxd: lxdSource(['s1']) }),
  shell: (line) => shell('s1', line, '/'),
  kill: () => killServer('s1'),
  start: startSingle,
};

export const clusteredLxd: ServerLab = {
  ...standaloneLxd,
  members,
  namespaces: members.map((member) => `rwlxd-${member}`),
  sources: () => ({ lxd: lxdSource(['m1']) }),
  shell: (line) => shell('m1', line, '/'),
  kill: () => killServer('m2'),
  start: startCluster,
};

export function clusteredIncus(release: Release): ServerLab {
  const lab = incusLab(release);
  return {
    client: 'incus',
    members,
    folder: dirname(dirname(lab.socket('m1'))),
    namespaces: members.map((member) => `rwinc${release}-${member}`),
    sources: () => ({ incus: lab.source() }),
    shell: (line) => lab.shell('m1', line),
    kill: () => lab.kill('m2'),
    start: lab.start,
  };
}

export function standaloneIncus(release: Release): ServerLab {
  const lab = incusLab(release);
  return {
    ...clusteredIncus(release),
    members: [],
    namespaces: [`rwinc${release}-s1`],
    sources: () => ({ incus: { endpoints: [`unix://${lab.socket('s1')}`] } }),
    shell: (line) => lab.shell('s1', line),
    kill: () => lab.kill('s1'),
    start: lab.startSingle,
  };
}
