import { onTestFinished } from 'vitest';
import { until } from '../../support/labs/lab.ts';
import type { VmLab } from '../../support/labs/vm.ts';
import { slowWaiting } from './observer.ts';

// The oracle: values from the kernel of the guest, which pass through neither the agent nor the daemon.

export async function readMemory(lab: VmLab) {
  const text = await lab.inGuest('cat /proc/meminfo');
  const bytes = (field: string) => 1024 * Number(new RegExp(`^${field}: +(\\d+)`, 'm').exec(text)?.[1]);
  return { total: bytes('MemTotal'), used: bytes('MemTotal') - bytes('MemAvailable'), buffers: bytes('Buffers') };
}

export async function readFilesystem(lab: VmLab, mountpoint: string) {
  const line = (await lab.inGuest(`df -Pk ${mountpoint}`)).trim().split('\n').at(-1) ?? '';
  const bytes = (column: number) => 1024 * Number(line.split(/ +/)[column]);
  return { size: bytes(1), used: bytes(2), available: bytes(3) };
}

/** Seconds since the boot. */
export interface CpuTimes {
  readonly uptime: number;
  readonly used: number;
  readonly stolen: number;
}

export async function readCpuTimes(lab: VmLab): Promise<CpuTimes> {
  const [uptime = '', cpu = ''] = (await lab.inGuest('cat /proc/uptime /proc/stat')).split('\n');
  // proc_stat(5): user, nice, system, idle, iowait, irq, softirq, steal
  const seconds = (...columns: number[]) => columns.reduce((sum, i) => sum + Number(cpu.split(/ +/)[i]) / 100, 0);
  return { uptime: Number.parseFloat(uptime), used: seconds(1, 2, 3, 6, 7), stolen: seconds(8) };
}

/** Mean cores over the shortest period that ends with the last reading and covers the window. */
export function meanCores(readings: readonly CpuTimes[], windowSeconds: number) {
  const last = readings.at(-1);
  const first = last && readings.findLast(({ uptime }) => last.uptime - uptime >= windowSeconds);
  if (!first) throw new Error(`the readings do not cover ${windowSeconds} s yet`);
  const seconds = last.uptime - first.uptime;
  return { used: (last.used - first.used) / seconds, stolen: (last.stolen - first.stolen) / seconds };
}

/** Runs a busy loop until the end of the test. */
export async function keepBusy(shell: VmLab['inGuest'], nice: number): Promise<void> {
  const pid = Number(await shell(`while :; do :; done >/dev/null 2>&1 & renice -n ${nice} -p $! >/dev/null; echo $!`));
  onTestFinished(async () => void (await shell(`kill ${pid}`)));
}

/** Reads as much as the machine has memory. The kernel counts the cache of a block device as `Buffers`. */
export const fillCache = (lab: VmLab): Promise<string> => lab.inGuest('dd if=/dev/sda of=/dev/null bs=1M count=512');

/** Starts the machine unless it runs. Does not wait for its boot. */
export async function powerOn(lab: VmLab): Promise<void> {
  if ((await lab.cli('list', '--format=csv', '--columns=s')).trim() !== 'RUNNING') await lab.cli('start', 'vm1');
}

/** @returns the id of this boot */
export async function boot(lab: VmLab): Promise<string> {
  await powerOn(lab);
  return until(() => readBootId(lab), { what: 'vm1 has booted', ...slowWaiting });
}

export const readBootId = (lab: VmLab): Promise<string> => lab.inGuest('cat /proc/sys/kernel/random/boot_id');
