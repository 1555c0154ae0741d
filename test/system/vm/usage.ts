import { expect, onTestFinished } from 'vitest';
import type { VmLab } from '../../support/labs/vm.ts';
import {
  boot,
  type CpuTimes,
  fillCache,
  keepBusy,
  meanCores,
  readCpuTimes,
  readFilesystem,
  readMemory,
} from './guest.ts';
import {
  type Cases,
  currentValue,
  INSTANCE_PAGE,
  MIB,
  type Observer,
  parseBytes,
  RATE_WINDOW_SECONDS,
  waitFor,
} from './observer.ts';

const NO_AGENT = 'No agent is responding';
const CPU_TIME = 'rackwatch_instance_cpu_seconds_total{name="vm1"}';
const CPU_USED = `rate(${CPU_TIME}[${RATE_WINDOW_SECONDS}s]) and ${CPU_TIME}`;
const MEMORY_USED = 'rackwatch_instance_memory_used_bytes{name="vm1"}';

function expectNear(actual: number | undefined, expected: number, tolerance: number): void {
  expect(Math.abs(Number(actual) - expected), `${actual}, but the guest reports ${expected}`).toBeLessThan(tolerance);
}

async function setAgent(lab: VmLab, { query }: Observer, action: 'start' | 'stop'): Promise<void> {
  await boot(lab);
  await lab.inGuest(`agent ${action}`);
  const expected = action === 'start' ? 1 : 0;
  await waitFor(async () => expect(await query(`${lab.daemon}_instance_agent_up`)).toEqual([expected]));
}

async function expectUnknownUsage({ findings, html, query }: Observer): Promise<void> {
  const page = await html(INSTANCE_PAGE);
  expect(page).toContain(NO_AGENT);
  expect(currentValue(page, 'CPU')).toBeUndefined();
  expect(currentValue(page, 'Memory')).toBeUndefined();
  // The sum of the server has no other summand.
  expect(currentValue(await html('/servers/abydos'), 'CPU')).toBeUndefined();
  expect(await query(CPU_USED)).toEqual([]);
  expect(await query(`${MEMORY_USED} > 0`)).toEqual([]);
  expect(await findings()).toEqual([]);
}

export const usageCases: Cases = {
  async 'without an agent, CPU and memory are unknown, and a full cache is no fault'(lab, observer) {
    await setAgent(lab, observer, 'stop');
    await fillCache(lab);
    const { buffers, total, used } = await readMemory(lab);
    expect(buffers / total).toBeGreaterThan(0.5);
    expect(used / total).toBeLessThan(0.5);
    await waitFor(async () => {
      // The native series remain, and the other rates show that there have been enough reads.
      expect(await observer.query(`${lab.daemon}_disk_read_bytes_total >= ${total}`)).toHaveLength(1);
      expect(await observer.query(`${lab.daemon}_memory_MemTotal_bytes`)).toEqual([512 * MIB]);
      expect(await observer.query('sum(rate(rackwatch_instance_network_receive_bytes_total[5m]))')).toHaveLength(1);
      expect(currentValue(await observer.html(INSTANCE_PAGE), 'Network')).toBeDefined();
      expect(await observer.verdict()).toMatchObject({ state: 'ok' });
    });
    await expectUnknownUsage(observer);
  },

  async 'with an agent, the available memory counts'(lab, observer) {
    await setAgent(lab, observer, 'start');
    if ((await readMemory(lab)).buffers < 200 * MIB) await fillCache(lab);
    await waitFor(async () => {
      const { buffers, used } = await readMemory(lab);
      expect(buffers).toBeGreaterThan(100 * MIB);
      const page = await observer.html(INSTANCE_PAGE);
      expect(page).not.toContain(NO_AGENT);
      expectNear(parseBytes(currentValue(page, 'Memory')), used, 4 * MIB);
      expectNear((await observer.query(MEMORY_USED))[0], used, 4 * MIB);
    });
    expect(await observer.findings()).toEqual([]);
  },

  async 'a nearly full vfat is a fault, and a full erofs is none'(lab, observer) {
    await setAgent(lab, observer, 'start');
    await lab.inGuest('mount -t erofs -o loop,ro /erofs.img /mnt/erofs && mount -t vfat -o loop /vfat.img /mnt/vfat');
    onTestFinished(async () => void (await lab.inGuest('umount -d /mnt/erofs /mnt/vfat')));
    await lab.inGuest('dd if=/dev/zero of=/mnt/vfat/data bs=1M count=15');
    expect(await readFilesystem(lab, '/mnt/erofs')).toMatchObject({ available: 0 });
    const { size, used } = await readFilesystem(lab, '/mnt/vfat');
    const text = `vm1's disk (/mnt/vfat) is ${Math.round((100 * used) / size)} % full`;
    await waitFor(async () => {
      const sentAsNumbers = `${lab.daemon}_filesystem_size_bytes{mountpoint=~"/mnt/.*", fstype=~"0x.*"} > 0`;
      expect(await observer.query(sentAsNumbers)).toHaveLength(2);
      // The finding names the fullest file system.
      expect(await observer.findings()).toMatchObject([{ check: 'InstanceDiskNearlyFull', text }]);
      expect(await observer.alerts()).toMatchObject([{ alertname: 'InstanceDiskNearlyFull', mountpoint: '/mnt/vfat' }]);
    });
  },

  async 'a silent agent does not end the fault of a file system'(lab, observer) {
    await setAgent(lab, observer, 'start');
    await lab.inGuest('mount -t vfat -o loop /vfat.img /mnt/vfat && truncate -s 15M /mnt/vfat/data');
    onTestFinished(async () => {
      await lab.inGuest('umount -d /mnt/vfat');
      await setAgent(lab, observer, 'start');
    });
    const expectFault = async () =>
      expect(await observer.findings()).toMatchObject([{ check: 'InstanceDiskNearlyFull' }]);
    await waitFor(expectFault);
    await setAgent(lab, observer, 'stop');
    await expectFault();
  },

  async 'with an agent, the root disk is the file system of the guest'(lab, observer) {
    await setAgent(lab, observer, 'start');
    await waitFor(async () => {
      const { available, size } = await readFilesystem(lab, '/');
      const [, shownUsed, shownSize] = /disk (\S+ MiB) of (\S+ MiB)/.exec(await observer.text(INSTANCE_PAGE)) ?? [];
      expectNear(parseBytes(shownSize), size, MIB);
      // Blocks that are reserved for root count as used.
      expectNear(parseBytes(shownUsed), size - available, MIB);
    });
  },

  async 'stolen time is not used CPU'(lab, observer) {
    await setAgent(lab, observer, 'start');
    const readings: CpuTimes[] = [];
    // The loads have a low priority, because Incus only waits a few seconds for the agent.
    await keepBusy(lab.inGuest, 19);
    await keepBusy(lab.inServer, 10);
    const expectCores = async (shown: number | undefined) => {
      readings.push(await readCpuTimes(lab));
      const { stolen, used } = meanCores(readings, RATE_WINDOW_SECONDS);
      expect(Math.min(stolen, used)).toBeGreaterThan(0.1);
      expectNear(shown, used, 0.05);
    };
    await waitFor(async () => expectCores(Number(currentValue(await observer.html(INSTANCE_PAGE), 'CPU'))));
    await waitFor(async () => expectCores((await observer.query(CPU_USED))[0]));
  },

  async 'an agent that has fallen silent is shown at once'(lab, observer) {
    await setAgent(lab, observer, 'start');
    await setAgent(lab, observer, 'stop');
    // Counts the scrapes in which the server already described QEMU, which has no processes.
    const isLate = `${lab.daemon}_instance_agent_up == 1 and on (name) ${lab.daemon}_procs_total == 0`;
    expect(await observer.query(`count_over_time((${isLate})[2m:15s]) > 2`)).toEqual([]);
    await waitFor(() => expectUnknownUsage(observer));
  },
};
