import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { type DemoRack, startDemoRack } from '../../../src/demo/index.ts';
import { listFiles } from '../../cli/configure/folder.ts';
import { Installation, type Server } from '../../released/installation.ts';
import { readEverything } from '../../released/situations.ts';
import { until } from '../../support/eventually.ts';
import { temporaryFolder } from '../../support/temporary.ts';

// The steps of docs/upgrading.md with both real programs. installations.test.ts covers their packages.

export const [folder, stateFolder] = [temporaryFolder(), temporaryFolder()];
export const alertmanagerFile = join(folder, 'alerts/alertmanager.yml');

type Fields = Readonly<Record<string, unknown>>;

export const read = (file: string): string => readFileSync(file, 'utf8');
export const readFolder = (path: string) =>
  Object.fromEntries(listFiles(path).map((file) => [file, read(join(path, file))]));
export const edit = (text: string): string => text.replace('repeat_interval: 12h', 'repeat_interval: 7h');

export function install(program: string, { insights, sources }: DemoRack, newSources = {}): Installation {
  writeFileSync(join(folder, 'ntfy.url'), 'http://127.0.0.1:1/topic', { mode: 0o600 });
  const { node: _unknownToOldRelease, ...common } = sources;
  const config = { insights, sources: { ...common, ...newSources }, notify: [{ ntfy: { url_file: 'ntfy.url' } }] };
  return new Installation({ main: program, startDemoRack }, stateFolder, config, join(folder, 'rackwatch.yaml'));
}

export async function expectCode(
  code: number,
  installation: Installation,
  command: string,
  ...args: readonly string[]
) {
  const result = await installation.run(command, ...args);
  expect(result.code, result.stdout + result.stderr).toBe(code);
}

function expectSecrets(): void {
  const secrets = read(alertmanagerFile).match(/secrets\/[\w.-]+/g);
  expect(secrets?.filter((file) => !existsSync(join(folder, 'alerts', file)))).toEqual([]);
}

/** Runs `configure`, which must keep the edited file, and then takes over the changes. */
export async function reconfigure(installation: Installation, { keepsSecrets = true } = {}): Promise<void> {
  const edited = read(alertmanagerFile);
  await expectCode(0, installation, 'check');
  await expectCode(1, installation, 'configure');
  expect(read(alertmanagerFile)).toBe(edited);
  expect(listFiles(folder).filter((file) => file.endsWith('.new'))).toEqual(['alerts/alertmanager.yml.new']);
  if (keepsSecrets) expectSecrets();
  writeFileSync(alertmanagerFile, edit(read(`${alertmanagerFile}.new`)));
  rmSync(`${alertmanagerFile}.new`);
  await expectCode(0, installation, 'configure');
  expect(read(alertmanagerFile)).toContain('repeat_interval: 7h');
  expectSecrets();
}

async function readFindings({ get, scrape }: Server) {
  await scrape();
  const { parts } = (await (await get('/api/verdict')).json()) as { parts: { findings: Fields[] }[] };
  return parts
    .flatMap(({ findings }) => findings)
    .filter(({ acceptedUntilMs, state }) => state !== 'info' || acceptedUntilMs)
    .map(({ acceptedUntilMs, check, sinceMs, thing }) => ({ check, thing, sinceMs, acceptedUntilMs }));
}

/** The lines of the files that only grow. */
export const readArchive = (path = stateFolder): readonly string[] =>
  Object.entries(readFolder(join(path, 'state.json.archive')))
    .filter(([file]) => file.endsWith('.jsonl'))
    .flatMap(([file, text]) => text.split('\n').map((line) => `${file}: ${line}`));

export const readHistory = (path = stateFolder): readonly Fields[] =>
  JSON.parse(read(join(path, 'state.json.history'))).entries;

/** Reads the file, because the API shows a fault before it is recorded. */
function untilIncident({ scrape }: Server, id: string, event: 'begins' | 'ends') {
  const matches = ({ thing, toMs }: Fields) => thing === id && (event === 'begins' || toMs !== undefined);
  return until(() => scrape().then(() => readHistory().some(matches)), { what: `the incident of ${id} ${event}` });
}

/** Runs `serve`, and returns its last findings, and the incidents that it has written at its exit. */
export async function watch(installation: Installation, act?: (server: Server) => Promise<unknown>) {
  const findings = await installation.serve([], async (server) => {
    await readEverything(server);
    await act?.(server);
    return readFindings(server);
  });
  const history = readHistory();
  return { findings, history, ended: history.filter(({ toMs }) => toMs) };
}

/** A server overheats and cools down. Then its supply fails, which is accepted, as is a worn drive. */
export async function watchFaults(installation: Installation, { state: { faults } }: DemoRack, member: string) {
  const [sensor, supply] = [`sensor.${member}.CPU1 Temp.1`, `supply.${member}.10.2`];
  const result = await watch(installation, async (server) => {
    faults.readings.set(`${member}/CPU1 Temp`, 91);
    await untilIncident(server, sensor, 'begins');
    faults.readings.clear();
    await untilIncident(server, sensor, 'ends');
    faults.failedSupplies.add(`${member}/PS2`);
    await untilIncident(server, supply, 'begins');
    for (const { check, thing } of await readFindings(server))
      if (thing === supply || check === 'DriveWornOut')
        await expectCode(0, installation, 'accept', `${check}`, `${thing}`, '--until', '2999-12-31');
  });
  expect(result.findings).toContainEqual(accepted({ thing: supply }));
  expect(result.ended.map(({ thing }) => thing)).toContain(sensor);
  return result;
}

export const accepted = (fields: Fields) => expect.objectContaining({ ...fields, acceptedUntilMs: expect.any(Number) });

/**
 * Each ended incident must be unchanged, except for those of accepted faults that are still there. Releases up to 0.7.0
 * ended them at the acceptance, and this one continues them.
 */
export function expectHistoryKept(
  now: readonly Fields[],
  before: readonly Fields[],
  acceptedThings: readonly unknown[],
) {
  for (const { check, fromMs, thing, toMs } of before) {
    if (!toMs) continue;
    const kept = acceptedThings.includes(thing) ? { check, thing, fromMs } : { check, thing, fromMs, toMs };
    expect(now).toContainEqual(expect.objectContaining(kept));
  }
}

export function expectKept(now: Awaited<ReturnType<typeof watch>>, { findings, history }: typeof now): void {
  const supplies = findings.filter(({ check }) => check === 'BmcPsuFailed');
  expect(now.findings).toEqual(expect.arrayContaining(supplies));
  const acceptedThings = now.findings.filter(({ acceptedUntilMs }) => acceptedUntilMs).map(({ thing }) => thing);
  expectHistoryKept(now.history, history, acceptedThings);
  expect(now.findings.map(({ check }) => check)).not.toContain('ExpectedMissing');
  expect(listFiles(stateFolder).filter((file) => file.includes('.unreadable-'))).toEqual([]);
}
