import { cpSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { DemoInstance } from '../../src/demo/rack.ts';
import { HOUR_MS, MINUTE_MS } from '../../src/engine/units.ts';
import type { PreflightResponse } from '../../src/http/responses/preflight.ts';
import type { VerdictResponse } from '../../src/http/responses/verdict.ts';
import { temporaryFolder } from '../support/temporary.ts';
import { EVENT_INTERVAL_MS, type Finish, pass, type Site, startSite } from './week.ts';

// The state folder of a process that is killed during faults which a new process cannot detect without its files.

export const CRASHED_INSTANCE = 'games/factorio';
/** Both lose their IPv4 address. The process has stored the first acceptance, and has only begun to read the second. */
export const WITHOUT_ADDRESS = ['lab/sandbox', 'lab/fuzz'] as const;
const PAUSED_INSTANCE = 'lab/old';

/**
 * The demo has no fault for a lost address. This value hides the IPv4 address in the state of the interface. The
 * device's `ipv4.address` stays, because a changed setting is not a loss.
 */
const lostIpv4Of = ({ ipv4, ipv6 }: DemoInstance) => ({
  toString: () => ipv4,
  toJSON: (field: string) => (field === 'address' ? ipv6 : ipv4),
});

/** @param wait advances the clock, with or without reads */
async function causeFaults({ instance, state }: Site, wait: (minutes: number) => unknown): Promise<void> {
  await wait(6);
  // The restart makes rackwatch read the changed addresses.
  // After a requested stop, 0.7.0 would no longer expect the address.
  for (const one of WITHOUT_ADDRESS.map(instance))
    state.stop(Object.assign(one, { ipv4: lostIpv4Of(one) }), { hasCrashed: true });
  await wait(1);
  for (const one of WITHOUT_ADDRESS.map(instance)) state.start(one);
  state.stop(instance(CRASHED_INSTANCE), { hasCrashed: true });
  state.faults.readOnlySystemDisks.add('abydos');
  state.faults.degradedArrays.add('orilla');
  await wait(8);
  state.evacuate('orilla');
  // The simulated LXD must report the operation before the next minute ends it.
  await setTimeout(4 * EVENT_INTERVAL_MS);
  await wait(6);
  // The degraded array can no longer be read.
  state.kill('orilla');
}

async function withSite<T>(tree: string, folder: string, use: (site: Site) => Promise<T>, finish?: Finish): Promise<T> {
  const site = await startSite(tree, join(folder, 'state.json'), finish);
  // All simulated clusters of a process share their instances.
  const originals = WITHOUT_ADDRESS.map((key) => ({ ...site.instance(key) }));
  try {
    return await use(site);
  } finally {
    for (const original of originals) Object.assign(site.instance(original.key), original);
    await site.close();
  }
}

/** The simulated LXD cannot pause an instance, so this calls the writer of the release. */
async function addPause({ instance, load, time }: Site, stateFile: string): Promise<void> {
  const { stops } = JSON.parse(readFileSync(`${stateFile}.archive/stops.v1.json`, 'utf8'));
  const { key, uuid } = instance(PAUSED_INSTANCE);
  const pause = { instance: key, atMs: time.nowMs, reason: 'pause', uuid, noticedAtMs: time.nowMs };
  (await load('verdict/events/file')).writeStops(stateFile, [...stops, pause]);
}

/** Planned work and `--until end` expire within a month, so only a recording with a simulated clock can have them. */
async function planAndAccept({ load, stateFile, time }: Site): Promise<void> {
  const untilMs = time.nowMs + HOUR_MS;
  const work = { thing: 'server.langara', name: 'langara', untilMs };
  (await load('verdict/silences/planned-work/file')).appendPlannedWork(stateFile, work);
  const acceptance = { check: 'HostDiskReadOnly', thing: 'disk.abydos./', untilMs, endsWithFault: true };
  (await load('verdict/silences/acceptances/files')).appendAcceptances(stateFile, [acceptance]);
}

/** Copies the state folder of the running application. A placeholder replaces the host name in the lock. */
export async function recordKilled(tree: string, destination: string): Promise<void> {
  const [folder, copy] = [temporaryFolder(), join(destination, 'state.json')];
  await withSite(tree, folder, async (site) => {
    const { appendAcceptances } = await site.load('verdict/expectations/state-file');
    const [stored, taken] = WITHOUT_ADDRESS.map((key) => [{ name: `${key} eth0 ipv4` }]);
    await causeFaults(site, (minutes) => pass(site, minutes));
    appendAcceptances(site.stateFile, stored);
    await planAndAccept(site);
    await pass(site, 3);
    cpSync(folder, destination, { recursive: true });
    appendAcceptances(copy, taken);
    renameSync(`${copy}.accept`, `${copy}.accept.taken`);
    await addPause(site, copy);
  });
  const lock = JSON.parse(readFileSync(`${copy}.lock`, 'utf8'));
  writeFileSync(`${copy}.lock`, JSON.stringify({ ...lock, host: 'rackwatch.example.org' }));
  rmSync(folder, { recursive: true });
}

/** Starts with a copy of the files of `recordKilled`, on a cluster with the same faults. It gets none of their events. */
export function restartKilled(tree: string, storedFolder: string, finish?: Finish) {
  const folder = temporaryFolder();
  cpSync(storedFolder, folder, { recursive: true });
  return withSite(
    tree,
    folder,
    async (site) => {
      const skip = (minutes: number) => (site.time.nowMs += minutes * MINUTE_MS);
      await causeFaults(site, skip);
      skip(3);
      await pass(site, 4);
      const get = async (path: string) => (await site.finish(fetch(site.url + path))).json();
      const verdict = (await get('/api/verdict')) as VerdictResponse;
      const preflight = (await get('/api/preflight?member=orilla')) as PreflightResponse;
      return { folder, responses: { verdict, preflight } };
    },
    finish,
  );
}
