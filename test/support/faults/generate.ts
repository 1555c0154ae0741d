import { writeFileSync } from 'node:fs';
import { run } from '../labs/lab.ts';
import {
  type Disk,
  type Link,
  listDisks,
  listLinks,
  listPlaces,
  listProcesses,
  listTables,
  type Place,
  type Process,
  type Table,
  vsctl,
} from './inventory.ts';
import { pidsIn, runIn, runLab } from './lab.ts';

type Repair = () => Promise<unknown>;

/** Causes a fault. */
type Cause = () => Promise<Repair>;

/** Larger than the packets of a handshake or of DNS, and smaller than a full segment. */
const LARGE_PACKET_BYTES = 1200;

/** All faults of what runs in the lab now, by their names: `ACTION-PLACE-KIND`. */
export async function generateFaults(): Promise<ReadonlyMap<string, Cause>> {
  const faults = new Map<string, Cause>();
  for (const place of listPlaces()) {
    const add = (kind: string, causes: Readonly<Record<string, Cause | undefined>>) => {
      for (const [action, cause] of Object.entries(causes))
        if (cause) faults.set(`${action}-${place.name}-${kind}`, cause);
    };
    for (const one of listProcesses(place)) add(one.kind, { kill: () => kill(one), freeze: () => freeze(place, one) });
    for (const link of await listLinks(place))
      add(link.kind, {
        down: () => setDown(place, link),
        drop: () => dropPackets(place, link, 0),
        mtu: () => dropPackets(place, link, LARGE_PACKET_BYTES),
        unbridge: findUnbridging(place, link),
      });
    for (const disk of listDisks(place))
      add(disk.kind, { fill: () => fill(place, disk), readonly: () => failDisk(disk) });
    for (const table of await listTables(place))
      add(`${table.family}-${table.name}`, { flush: () => flush(place, table) });
  }
  return faults;
}

async function kill({ pid }: Process): Promise<Repair> {
  process.kill(pid, 'SIGKILL');
  return () => runLab('start');
}

async function freeze({ namespace }: Place, { pid }: Process): Promise<Repair> {
  process.kill(pid, 'SIGSTOP');
  return async () => pidsIn(namespace).includes(pid) && process.kill(pid, 'SIGCONT');
}

/** The kernel deletes the routes of the link. It restores its own, and zebra those of BGP. */
async function setDown({ namespace }: Place, { device }: Link): Promise<Repair> {
  const routes = await runIn(namespace, 'ip', '-4', 'route', 'show', 'dev', device, 'proto', 'boot');
  await runIn(namespace, 'ip', 'link', 'set', device, 'down');
  return async () => {
    await runIn(namespace, 'ip', 'link', 'set', device, 'up');
    for (const route of routes.split('\n').filter(Boolean))
      await runIn(namespace, 'ip', 'route', 'replace', ...route.trim().split(' '), 'dev', device);
  };
}

async function dropPackets({ namespace }: Place, { device }: Link, aboveBytes: number): Promise<Repair> {
  const chain = (hook: string) =>
    `chain of_${hook} { type filter hook ${hook} device "${device}" priority 0; meta length > ${aboveBytes} drop; };`;
  await runIn(namespace, 'nft', `table netdev fault { ${chain('ingress')} ${chain('egress')} }`);
  return () => runIn(namespace, 'nft', 'delete table netdev fault');
}

function findUnbridging({ namespace }: Place, { device, linuxBridge, ovsBridge }: Link): Cause | undefined {
  if (linuxBridge)
    return async () => {
      await runIn(namespace, 'ip', 'link', 'set', device, 'nomaster');
      return () => runIn(namespace, 'ip', 'link', 'set', device, 'master', linuxBridge);
    };
  if (!ovsBridge) return undefined;
  return async () => {
    const ids = (await vsctl('get', 'interface', device, 'external_ids')).trim();
    await vsctl('del-port', device);
    return () => vsctl('add-port', ovsBridge, device, '--', 'set', 'interface', device, `external_ids=${ids}`);
  };
}

/** Takes the blocks in large pieces first. The image is sparse, so the machine gives no space for them. */
const FILL = `cd "$0" && mkdir fill || exit
for size in 64M 1M 16K 1K; do while fallocate -l $size fill/$((n += 1)) 2> /dev/null; do :; done; sync -f .; done`;

async function fill(place: Place, { kind, path }: Disk): Promise<Repair> {
  await run('sh', ['-c', FILL, path]);
  return async () => {
    // The process of the first path may have ended.
    const disk = listDisks(place).find((one) => one.kind === kind);
    if (disk) await run('rm', ['-r', `${disk.path}/fill`]);
  };
}

/** ext4 then refuses writes, as after an error of its drive. Only a check of the unmounted disk ends that. */
async function failDisk({ device, path }: Disk): Promise<Repair> {
  // Or the certificates of the new lab would be lost with the cache.
  await run('sync', ['--file-system', path]);
  writeFileSync(`/sys/fs/ext4/${device}/trigger_fs_error`, 'generated fault');
  return () => runLab('reboot');
}

async function flush({ namespace }: Place, { family, name }: Table): Promise<Repair> {
  const rules = await runIn(namespace, 'nft', 'list', 'table', family, name);
  await runIn(namespace, 'nft', 'flush', 'table', family, name);
  return () => runIn(namespace, 'nft', `delete table ${family} ${name}\n${rules}`);
}
