import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { run } from '../labs/lab.ts';
import { findInit, labFolder, MEMBER, namespaceOf, pidsIn, readProc, runIn } from './lab.ts';

/** A network namespace of the cluster. Those of the provider and of rackwatch belong to the observers. */
export interface Place {
  readonly name: string;
  readonly namespace: string;
}

export interface Process {
  readonly kind: string;
  readonly pid: number;
}

export interface Link {
  readonly kind: string;
  readonly device: string;
  readonly linuxBridge: string | undefined;
  readonly ovsBridge: string | undefined;
}

export interface Disk {
  readonly kind: string;
  /** Such as `loop2`. */
  readonly device: string;
  /** Its mount point, below the root of a process that has it. */
  readonly path: string;
}

export interface Table {
  readonly family: string;
  readonly name: string;
}

export function listPlaces(): readonly Place[] {
  const places = [
    { name: 'router', namespace: namespaceOf('fab') },
    { name: 'central', namespace: namespaceOf('central') },
    { name: 'member', namespace: namespaceOf(MEMBER) },
  ];
  const init = findInit(MEMBER, 'n106-bridged');
  return init === undefined ? places : [...places, { name: 'instance', namespace: `/proc/${init}/ns/net` }];
}

/** Keeps the first of each kind, and sorts by kind. */
function onePerKind<T extends { readonly kind: string }>(items: readonly T[]): readonly T[] {
  const firsts = items.filter((item) => items.find(({ kind }) => kind === item.kind) === item);
  return firsts.sort((a, b) => a.kind.localeCompare(b.kind, 'en'));
}

/** The program, with its subcommand or its database. */
function kindOfProcess(commandLine: string): string {
  if (commandLine.startsWith('[lxc monitor]')) return 'lxc-monitor';
  const words = commandLine.split('\0');
  // Programs of a tree are arguments of its loader, after `--library-path PATH`.
  const [program = '', argument = ''] = words[1] === '--library-path' ? words.slice(3) : words;
  const detail = /^([a-z]+)$|\/(\w+)\.db$/.exec(argument);
  return [basename(program), detail?.[1] ?? detail?.[2]].filter(Boolean).join('-');
}

export function listProcesses({ namespace }: Place): readonly Process[] {
  const commands = pidsIn(namespace).map((pid) => ({ pid, line: readProc(pid, 'cmdline') }));
  const running = commands.filter(({ line }) => line !== '').sort((a, b) => a.line.localeCompare(b.line, 'en'));
  return onePerKind(running.map(({ line, pid }) => ({ kind: kindOfProcess(line), pid })));
}

/** Runs `ovs-vsctl` for the member. */
export const vsctl = (...args: readonly string[]) =>
  run('ovs-vsctl', [`--db=unix:${join(labFolder, 'ovn', MEMBER, 'db.sock')}`, '--timeout=30', ...args]);

const wordsOf = (text: string): readonly string[] => text.split('\n').filter(Boolean);

async function readOvsBridges(): Promise<ReadonlyMap<string, string>> {
  const bridgeByPort = new Map<string, string>();
  for (const bridge of wordsOf(await vsctl('list-br')))
    for (const port of wordsOf(await vsctl('list-ports', bridge))) bridgeByPort.set(port, bridge);
  return bridgeByPort;
}

/** An entry of `ip -j link`. */
interface Device {
  readonly ifname: string;
  readonly flags: readonly string[];
  readonly master?: string;
}

/** The links that are up, without those of the other members. */
export async function listLinks({ name, namespace }: Place): Promise<readonly Link[]> {
  const devices: readonly Device[] = JSON.parse(await runIn(namespace, 'ip', '-j', 'link'));
  const ovsBridges = name === 'member' ? await readOvsBridges() : new Map<string, string>();
  const links: Link[] = [];
  for (const { flags, ifname: device, master: linuxBridge } of devices) {
    const member = /-(m\d)$/.exec(device)?.[1] ?? MEMBER;
    if (device === 'lo' || !flags.includes('UP') || member !== MEMBER) continue;
    const ovsBridge = ovsBridges.get(device);
    const kind = device.startsWith('veth') ? `veth-in-${linuxBridge ?? ovsBridge}` : device;
    links.push({ kind, device, linuxBridge, ovsBridge });
  }
  return onePerKind(links);
}

/** Only the loop images that the lab has created for these faults. Its other folders belong to the machine. */
export function listDisks({ name, namespace }: Place): readonly Disk[] {
  if (name !== 'member') return [];
  const disks: Disk[] = [];
  for (const pid of pidsIn(namespace)) {
    for (const [, mountPoint = '', device = ''] of readProc(pid, 'mountinfo').matchAll(
      / \/ (\S+) .* - ext4 \/dev\/(loop\d+) /g,
    )) {
      const image = readFileSync(`/sys/block/${device}/loop/backing_file`, 'utf8');
      const kind = new RegExp(`/incus106/disks/${MEMBER}-(\\w+)\\.img\n$`).exec(image)?.[1];
      if (kind) disks.push({ kind, device, path: `/proc/${pid}/root${mountPoint}` });
    }
  }
  return onePerKind(disks);
}

export async function listTables({ namespace }: Place): Promise<readonly Table[]> {
  const { nftables }: { nftables: { table?: Table }[] } = JSON.parse(
    await runIn(namespace, 'nft', '-j', 'list', 'tables'),
  );
  return nftables.map(({ table }) => table).filter((table) => table !== undefined);
}
