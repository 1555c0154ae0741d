import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Chip } from '../../sources/node/chips.ts';
import { freePort } from '../free-port.ts';
import { labRoot, until } from './lab.ts';
import { start } from './process.ts';

const sysfs = join(labRoot, 'hwmon');

/** Without its class folder, the collector fails. */
export function removeChips(): void {
  for (const folder of ['class', 'devices/chips']) rmSync(join(sysfs, folder), { recursive: true, force: true });
}

function filesOf({ driver, rpms = [], temperatures }: Chip): Record<string, string | number> {
  const files: Record<string, string | number> = { name: driver };
  for (const [index, [label, celsius, critical]] of temperatures.entries()) {
    const input = `temp${index + 1}`;
    files[`${input}_input`] = Math.round(1000 * celsius);
    // Alarm bits must make no difference, so all of them are set.
    files[`${input}_alarm`] = 1;
    files[`${input}_crit_alarm`] = 1;
    if (label) files[`${input}_label`] = label;
    if (critical !== undefined) files[`${input}_crit`] = Math.round(1000 * critical);
  }
  for (const [index, rpm] of rpms.entries()) files[`fan${index + 1}_input`] = rpm;
  return files;
}

/** The lab has no sensors, so node_exporter reads them from files in the kernel's format. */
export function setChips(chips: readonly Chip[]): void {
  removeChips();
  mkdirSync(join(sysfs, 'class/hwmon'), { recursive: true });
  for (const [index, chip] of chips.entries()) {
    const device = join(sysfs, 'devices/chips', chip.device);
    const folder = join(device, `hwmon${index}`);
    const files = filesOf(chip);
    mkdirSync(folder, { recursive: true });
    symlinkSync(device, join(folder, 'device'));
    symlinkSync(folder, join(sysfs, `class/hwmon/hwmon${index}`));
    for (const [name, value] of Object.entries(files)) writeFileSync(join(folder, name), `${value}\n`);
    if (chip.device.startsWith('thermal/')) writeFileSync(join(device, 'temp'), `${files['temp1_input']}\n`);
  }
}

export async function startHwmonExporter() {
  mkdirSync(join(sysfs, 'devices'), { recursive: true });
  // The cpu collector of release 1.12 crashes without these files.
  symlinkSync('/sys/devices/system', join(sysfs, 'devices/system'));
  setChips([]);
  const address = `127.0.0.1:${await freePort()}`;
  const exporter = start('node-exporter', 'prometheus-node-exporter', [
    ...[`--web.listen-address=${address}`, `--path.sysfs=${sysfs}`],
    ...['--collector.disable-defaults', '--collector.hwmon', '--collector.cpu', '--collector.meminfo'],
  ]);
  const url = `http://${address}`;
  await until(async () => (await fetch(url)).ok, { what: 'node_exporter answers' });
  return { url, stop: () => exporter.stop().then(() => rmSync(sysfs, { recursive: true })) };
}
