import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { type DemoRack, startDemoRack } from '../../../src/demo/index.ts';
import { listFiles } from '../../cli/configure/folder.ts';
import { main } from '../../cli/program.ts';
import { buildCommit } from '../../released/build-commit.ts';
import { Installation, type Server } from '../../released/installation.ts';
import { readEverything } from '../../released/situations.ts';
import { until } from '../../support/eventually.ts';
import { temporaryFolder } from '../../support/temporary.ts';

// The steps of docs/upgrading.md with both real programs. installations.test.ts covers their packages.

const [folder, stateFolder] = [temporaryFolder(), temporaryFolder()];
const alertmanagerFile = join(folder, 'alerts/alertmanager.yml');

type Fields = Readonly<Record<string, unknown>>;

const read = (file: string): string => readFileSync(file, 'utf8');
const readFolder = (path: string) => Object.fromEntries(listFiles(path).map((file) => [file, read(join(path, file))]));
const edit = (text: string): string => text.replace('repeat_interval: 12h', 'repeat_interval: 7h');

function install(program: string, { insights, sources }: DemoRack, newSources = {}): Installation {
  writeFileSync(join(folder, 'ntfy.url'), 'http://127.0.0.1:1/topic', { mode: 0o600 });
  const { node: _unknownToOldRelease, ...common } = sources;
  const config = { insights, sources: { ...common, ...newSources }, notify: [{ ntfy: { url_file: 'ntfy.url' } }] };
  return new Installation({ main: program, startDemoRack }, stateFolder, config, join(folder, 'rackwatch.yaml'));
}

async function expectCode(code: number, installation: Installation, command: string, ...args: readonly string[]) {
  const result = await installation.run(command, ...args);
  expect(result.code, result.stdout + result.stderr).toBe(code);
}

function expectSecrets(): void {
  const secrets = read(alertmanagerFile).match(/secrets\/[\w.-]+/g);
  expect(secrets?.filter((file) => !existsSync(join(folder, 'alerts', file)))).toEqual([]);
}

/** Runs `configure`, which must keep the edited file, and then takes over the changes. */
async function reconfigure(installation: Installation, { keepsSecrets = true } = {}): Promise<void> {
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

const readHistory = (): readonly Fields[] => JSON.parse(read(join(stateFolder, 'state.json.history'))).entries;

/** Reads the file, because the API shows a fault before it is recorded. */
function untilIncident({ scrape }: Server, id: string, event: 'begins' | 'ends') {
  const matches = ({ thing, toMs }: Fields) => thing === id && (event === 'begins' || toMs !== undefined);
  return until(() => scrape().then(() => readHistory().some(matches)), { what: `the incident of ${id} ${event}` });
}

/** Runs `serve`, and returns its last findings, and the ended incidents that it has written at its exit. */
async function watch(installation: Installation, act?: (server: Server) => Promise<unknown>) {
  const findings = await installation.serve([], async (server) => {
    await readEverything(server);
    await act?.(server);
    return readFindings(server);
  });
  const ended = readHistory().flatMap(({ check, fromMs, thing, toMs }) => (toMs ? { check, thing, fromMs, toMs } : []));
  return { findings, ended };
}

/** A server overheats and cools down. Then its supply fails, which is accepted, as is a worn drive. */
async function watchFaults(installation: Installation, { state: { faults } }: DemoRack, member: string) {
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

const accepted = (fields: Fields) => expect.objectContaining({ ...fields, acceptedUntilMs: expect.any(Number) });

function expectKept(now: Awaited<ReturnType<typeof watch>>, { ended, findings }: typeof now): void {
  const supplies = findings.filter(({ check }) => check === 'BmcPsuFailed');
  expect(now.findings).toEqual(expect.arrayContaining(supplies));
  expect(now.ended).toEqual(expect.arrayContaining(ended));
  expect(now.findings.map(({ check }) => check)).not.toContain('ExpectedMissing');
  expect(listFiles(stateFolder).filter((file) => file.includes('.unreadable-'))).toEqual([]);
}

test('0.4.0 upgrades, rolls back and upgrades again with its edits, acceptances and history', async () => {
  const released = buildCommit('cb10dc5', temporaryFolder());
  const rack = await startDemoRack();
  onTestFinished(rack.close);

  let installation = install(released, rack);
  await expectCode(0, installation, 'configure');
  writeFileSync(alertmanagerFile, edit(read(alertmanagerFile)));
  const files = readFolder(folder);
  const before = await watchFaults(installation, rack, 'abydos');

  await reconfigure(install(main, rack));
  // A source and a check that 0.4.0 does not know.
  const [endpoint = ''] = (rack.sources['lxd'] as { endpoints: readonly string[] }).endpoints;
  installation = install(main, rack, { probes: { targets: [endpoint.replace('https:', 'tcp:')] } });
  await expectCode(0, installation, 'configure');
  rack.state.faults.smartFaults.set('orilla/Disk.Bay.2', 'worn');
  const upgraded = await watchFaults(installation, rack, 'langara');
  expectKept(upgraded, before);
  const archive = readFolder(join(stateFolder, 'state.json.archive'));
  for (const { thing } of upgraded.ended) expect(Object.values(archive).join()).toContain(thing);

  installation = install(released, rack);
  // 0.4.0 deletes the copies of secrets that only the edited file names.
  await reconfigure(installation, { keepsSecrets: false });
  const rolledBack = await watch(installation, async (server) => {
    await expectCode(0, installation, 'accept', '--name', 'probes');
    await readEverything(server);
    expect(await (await server.get('/api/verdict')).text()).not.toContain('BgpTransitWithoutRoutes');
  });
  expectKept(rolledBack, upgraded);
  // The checksums have another order.
  expect(readFolder(folder)).toEqual({ ...files, '.checksums.json': expect.any(String) });
  expect(readFolder(join(stateFolder, 'state.json.archive'))).toEqual(archive);

  const again = await watch(install(main, rack));
  expectKept(again, rolledBack);
  expect(again.findings).toContainEqual(accepted({ check: 'DriveWornOut' }));
});
