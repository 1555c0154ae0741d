import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describeError } from '../engine/errors.ts';
import type { Host } from './host.ts';
import { print } from './print.ts';
import { sudo } from './suggest-command.ts';

const POLL_MS = 300;
/** Prometheus replays its log before it is ready. */
const START_TIMEOUT_MS = 120_000;

export const logCommand = (unit: string): string => `${sudo}journalctl -e -u ${unit}`;

/** The files with which the operator masks, replaces or extends a unit. systemd only knows them after a reload. */
export function listOverrides({ root }: Pick<Host, 'root'>, unit: string): readonly string[] {
  const files: string[] = [];
  for (const folder of ['etc', 'run', 'usr/local/lib']) {
    const file = join(root, folder, `systemd/system/${unit}.service`);
    if (existsSync(file)) files.push(file);
    const names = existsSync(`${file}.d`) ? readdirSync(`${file}.d`) : [];
    for (const name of names) if (name.endsWith('.conf')) files.push(`${file}.d/${name}`);
  }
  return files;
}

export const showUnit = (host: Host, unit: string, property: string): Promise<string> =>
  host.run('systemctl', 'show', '--value', '--property', property, unit);

/** @returns the first defined result @throws after the timeout */
export async function poll<T>(timeoutMs: number, read: () => Promise<T | undefined>): Promise<T> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    const result = await read();
    if (result !== undefined) return result;
    if (performance.now() > deadline) throw new Error(`no answer after ${timeoutMs / 1000} s`);
    await sleep(POLL_MS);
  }
}

/** Restarts a unit, and prints the result. @param ping rejects until the program answers */
export async function restartUnit(host: Host, unit: string, ping: () => Promise<unknown>): Promise<boolean> {
  const show = (property: string) => showUnit(host, unit, property);
  const answers = () =>
    ping().then(
      () => true,
      () => false,
    );
  try {
    await host.run('systemctl', 'restart', unit);
    await poll(START_TIMEOUT_MS, async () => {
      if (await answers()) return true;
      if ((await show('ActiveState')) !== 'active') throw new Error('it has exited');
      return undefined;
    });
    print(`✓ ${unit} runs`);
    if ((await show('UnitFileState')) === 'disabled')
      print(`! ${unit} does not start at boot: ${sudo}systemctl enable ${unit}`);
    return true;
  } catch (error) {
    print(`✗ ${unit} did not start: ${describeError(error)}`, `  Its log: ${logCommand(unit)}`);
    return false;
  }
}
