import { type Preflight, preparePreflight } from '../../src/preflight/preflight.ts';
import { allFindingsOf, computeVerdict } from '../../src/verdict/incidents/verdict.ts';
import type { GivenInput } from '../checks/judging.ts';
import { inputOf } from '../checks/judging.ts';
import type { ObservedCluster, ObservedTarget } from '../insights/targets.ts';
import { disk } from '../sources/node/hosts.ts';

export function ask(observed: ObservedCluster, name = 'a', given: GivenInput = {}): Preflight {
  const input = inputOf(observed, given);
  return preparePreflight(input, { findings: allFindingsOf(computeVerdict(input)) })(name);
}

/** The answer and the texts of its reasons. */
export const texts = ({ answer, reasons }: Preflight) => [answer, ...reasons.map(({ text }) => text)];

export const names = ['a', 'b', 'c'];
export const GiB = 2 ** 30;

/** node_exporter on each member, without which every answer has a note about the system disks. */
export const node = names.map((target) => ({ target, facts: { hostFilesystems: [disk()] } }));

export const member = (name: string, more: object = {}) => ({
  name,
  url: `https://${name}:8443`,
  status: 'online',
  roles: ['database'],
  ...more,
});

export const host = (name: string, more: object = {}, usedGiB = 10): ObservedTarget => ({
  target: name,
  facts: {
    host: { member: name, cpus: 8, memoryTotalBytes: 64 * GiB, memoryUsedBytes: usedGiB * GiB },
    links: [],
    ...more,
  },
});

export const instance = (name: string, on: string, more: object = {}) => ({
  project: 'p',
  name,
  kind: 'container',
  member: on,
  state: 'running',
  lastPowerRunning: true,
  nics: [],
  pools: ['root'],
  memoryLimitBytes: GiB,
  ...more,
});

/** An instance that an evacuation stops. */
export const pinned = (name: string, on: string, more: object = {}) =>
  instance(name, on, { evacuate: 'stop', ...more });

interface Change {
  readonly members?: readonly { readonly name: string }[];
  readonly instances?: readonly object[];
  readonly hosts?: readonly ObservedTarget[];
  readonly [fact: string]: unknown;
}

export function lxd({ hosts, instances = [], members = names.map((name) => member(name)), ...more }: Change = {}) {
  const pools = [
    { name: 'root', driver: 'zfs', shared: false },
    { name: 'local', driver: 'zfs', shared: false },
  ];
  const memoryUsedBytes = instances.map(() => GiB);
  const lists = {
    members,
    maintenance: [],
    histories: [],
    operations: [],
    networks: [],
    instances,
    memoryUsedBytes,
    pools,
  };
  return [
    { target: 'cluster', facts: { clustered: true, ...lists, ...more } },
    ...(hosts ?? members.map(({ name }) => host(name))),
  ];
}

export const osd = (id: number, on: string, more: object = {}) => ({
  id: String(id),
  member: on,
  up: true,
  in: true,
  deviceClass: 'ssd',
  ...more,
});

/** @param states numbers of placement groups */
export const pool = (more: object = {}, states: Readonly<Record<string, number>> = {}) => ({
  ...{ name: 'vms', size: 3, minSize: 2, failureDomain: 'host', deviceClass: 'ssd', inactivePgs: 0 },
  undersizedPgs: states['undersized'] ?? 0,
  pgStates: new Map(Object.entries({ degraded: 0, ...states })),
  ...more,
});

export const monitors = (hosts: readonly string[], down: readonly string[] = []) => ({
  majority: Math.floor(hosts.length / 2) + 1,
  mons: hosts.map((name) => ({ name, member: name, reachable: true, inQuorum: !down.includes(name) })),
});

export const health = (more: object) => ({ health: { status: 'warn', checks: [], flags: [], ...more } });

export const ceph = (more: object = {}): readonly ObservedTarget[] => [
  {
    facts: {
      staleReasons: [],
      ...health({ status: 'ok' }),
      osds: names.map((name, index) => osd(index, name)),
      filesystems: [],
      mdss: [],
      pools: [pool()],
      mons: monitors(names),
      ...more,
    },
  },
];
