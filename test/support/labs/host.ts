import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../free-port.ts';
import { labRoot, run, until } from './lab.ts';
import { start } from './process.ts';

const folder = join(labRoot, 'hosts');
const proc = join(folder, 'proc');
const root = join(folder, 'root');

/** A real ext4, which node_exporter reports as `/var`. */
export const systemDisk = join(root, 'var');

/* The kernel of the labs has neither ZFS nor md, so node_exporter reads their states from files in the kernel's formats. */

export const setZpool = (state: string) => writeFileSync(join(proc, 'spl/kstat/zfs/tank/state'), `${state}\n`);

export const setArray = (isComplete: boolean) =>
  writeFileSync(
    join(proc, 'mdstat'),
    `Personalities : [raid1]
md0 : active raid1 sdb1[1]${isComplete ? '' : '(F)'} sda1[0]
      1046528 blocks super 1.2 ${isComplete ? '[2/2] [UU]' : '[2/1] [U_]'}

unused devices: <none>
`,
  );

/** Writes as root until no block is left. A large file leaves enough for the heartbeats of LXD. */
export const fillDisk = () =>
  run('sh', [
    '-c',
    'mkdir -p "$0/fill"; cd "$0/fill"; cat /dev/zero >>large; sync -f .; split -b 1K -a 4 /dev/zero $$-; sync -f .',
    systemDisk,
  ]);

export const emptyDisk = () => run('sh', ['-c', 'rm -rf "$0/fill"; sync -f "$0"', systemDisk]);

async function removeFolder(): Promise<void> {
  await run('sh', ['-c', '! mountpoint -q "$0" || umount -l "$0"', systemDisk]);
  rmSync(folder, { recursive: true, force: true });
}

/** Starts the real node_exporter without any privilege. */
export async function startHost() {
  await removeFolder();
  for (const path of [systemDisk, join(proc, 'spl/kstat/zfs/tank')]) mkdirSync(path, { recursive: true });
  for (const name of ['stat', 'meminfo', 'loadavg', 'cpuinfo', 'self']) symlinkSync(`/proc/${name}`, join(proc, name));
  symlinkSync('/proc/self', join(proc, '1'));
  setZpool('ONLINE');
  setArray(true);
  const image = join(folder, 'disk');
  await run('mkfs.ext4', ['-q', '-N', '1000', image, '200M']);
  await run('mount', ['-o', 'loop', image, systemDisk]);
  const address = `127.0.0.1:${await freePort()}`;
  const exporter = start('node-exporter', 'setpriv', [
    ...['--reuid=65534', '--regid=65534', '--clear-groups', 'prometheus-node-exporter'],
    ...[`--web.listen-address=${address}`, `--path.procfs=${proc}`, `--path.rootfs=${root}`],
    '--collector.filesystem.mount-points-exclude=^/($|[^v])',
    '--collector.disable-defaults',
    ...['cpu', 'filesystem', 'loadavg', 'mdadm', 'meminfo', 'stat', 'uname', 'zfs'].map(
      (name) => `--collector.${name}`,
    ),
  ]);
  const url = `http://${address}`;
  await until(async () => (await fetch(url)).ok, { what: 'node_exporter answers' });
  return { url, exporter, stop: () => exporter.stop().then(removeFolder) };
}
