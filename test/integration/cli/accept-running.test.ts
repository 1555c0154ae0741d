import { readFileSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { parse, stringify } from 'yaml';
import type { DatedFinding } from '../../../src/checks/framework/finding.ts';
import { scenarioGroups } from '../../../src/demo/scenarios/index.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { readAcceptances } from '../../../src/verdict/silences/acceptances/files.ts';
import { configFile, rackwatch } from '../../cli/program.ts';
import { runCommand } from '../../cli/run-command.ts';
import type { ObservedCluster } from '../../insights/targets.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { start, viewsOf } from '../../verdict/assessing.ts';
import { watchRack } from '../../verdict/watched-rack.ts';

const until = ['--until', '2999-01-31'];

/** A server whose power supplies with these ids have failed. Supplies 1 and 2 have the same name. */
function serverWith(...failed: readonly string[]): ObservedCluster {
  const supply = (id: string) => ({
    id,
    name: id === '3' ? 'PS3' : 'PS',
    isPresent: true,
    hasFailed: failed.includes(id),
  });
  return { bmc: [{ target: 'a', facts: { powerOn: true, powerSupplies: [...'123456789'].map(supply) } }] };
}

/** An installation with the source `bmc`. Its process is this one, once it has scraped. */
function install(suffix = '') {
  const stateFile = temporaryFile('state.json');
  const bmc = { targets: [{ member: 'a', address: '127.0.0.1', user: 'monitor', password: { env: 'HOME' } }] };
  const config = configFile(stringify({ sources: { bmc }, expectations: { state_file: stateFile } }));
  writeFileSync(`${stateFile}${suffix}`, JSON.stringify({ version: 1, sources: {}, things: [] }));
  const evaluator = start(`${stateFile}${suffix}`, undefined, ['bmc']);
  const scrape = (observed: ObservedCluster, awaitsFirstRead = false) =>
    findingsOf(evaluator.update(viewsOf(observed, awaitsFirstRead), Date.now()).verdict).flatMap(
      ({ acceptedUntilMs, thing }) => (acceptedUntilMs === undefined ? [] : thing),
    );
  const accept = (...args: readonly string[]) => runCommand('accept', '--config', config, ...args);
  return { accept, evaluator, config, scrape, stateFile };
}

test.each([
  [['BmcPsuFailed', 'supply.a.3']],
  [['BmcPsuFailed', 'PS3 of a']],
  [['bmcpsufailed', 'ps3 OF A']],
  [['PS3 of a']],
])('accepts %j', async (words) => {
  const { accept, scrape } = install();
  scrape(serverWith('1', '3'));
  const stdout = 'accepted until 2999-01-31: BmcPsuFailed supply.a.3\n';
  expect(await accept(...words, ...until)).toEqual({ code: 0, stdout, stderr: '' });
  expect(scrape(serverWith('1', '3'))).toEqual(['supply.a.3']);
});

test('accepts a fault while it is away only with its check', async () => {
  const { accept, scrape } = install();
  scrape(serverWith('3'));
  scrape(serverWith());
  expect(await accept('PS3 of a', ...until)).toMatchObject({ code: 1, stderr: expect.stringContaining('supply.a.3') });
  expect(await accept('BmcPsuFailed', 'PS3 of a', ...until)).toMatchObject({ code: 0, stderr: '' });
  expect(scrape(serverWith('3'))).toEqual(['supply.a.3']);
});

test('refuses an ambiguous name, and lists the ids', async () => {
  const { accept, scrape, stateFile } = install();
  scrape(serverWith('1', '2', '3'));
  const { code, stderr } = await accept('BmcPsuFailed', 'PS of a', ...until);
  expect([code, stderr.match(/supply\.a\.\d/g)]).toEqual([1, ['supply.a.1', 'supply.a.2']]);
  expect(readAcceptances(stateFile).size).toBe(0);
});

test('refuses a fault that the process has not seen, and lists commands for those that it has', async () => {
  const { accept, config, scrape, stateFile } = install();
  scrape(serverWith('3'));
  const { code, stderr } = await accept('BmcPsuFailed', 'supply.a.1', ...until);
  expect([code, readAcceptances(stateFile).size]).toEqual([1, 0]);
  expect(stderr).toBe(`rackwatch: no fault BmcPsuFailed supply.a.1 was seen within the last day; these were:
  PS3 of a: degraded
    rackwatch accept --config ${config} BmcPsuFailed supply.a.3 --until 2999-01-31
For work that has not begun, use --planned with the name of an instance or a server.
`);
});

test('an alert without a check needs a silence', async () => {
  const { code, stderr } = await install().accept('Watchdog', 'x', ...until);
  expect([code, stderr]).toEqual([1, expect.stringContaining('needs a silence in Alertmanager')]);
});

test('without a running process, stores a name, says that it is unverified, and the name takes effect', async () => {
  const { accept, scrape } = install();
  const result = await accept('bmcpsufailed', 'PS3 of a', ...until);
  expect(result).toMatchObject({ code: 0, stderr: expect.stringMatching(/could not be verified: no running/) });
  expect(scrape(serverWith('1', '3'))).toEqual(['supply.a.3']);
});

test('after a stop, resolves the names of the last faults, and refuses no others', async () => {
  const { accept, evaluator, scrape } = install();
  scrape(serverWith('3'));
  await evaluator.close();
  const unverified = { code: 0, stderr: expect.stringContaining('could not be verified') };
  expect(await accept('BmcPsuFailed', 'PS3 of a', ...until)).toMatchObject({
    ...unverified,
    stdout: expect.stringContaining('supply.a.3'),
  });
  expect(await accept('BmcPsuFailed', 'supply.a.1', ...until)).toMatchObject(unverified);
  expect(await accept('PS of a', ...until)).toMatchObject({ code: 1, stderr: expect.stringContaining('needs CHECK') });
});

test('refuses nothing while the process has not read its targets', async () => {
  const { accept, scrape } = install();
  scrape(serverWith(), true);
  const result = await accept('BmcPsuFailed', 'supply.a.1', ...until);
  expect(result).toMatchObject({ code: 0, stderr: expect.stringContaining('does not know all faults of bmc') });
});

test('`serve --source` verifies its own faults, and refuses none while no process reads another source', async () => {
  const { accept, config, scrape } = install('.part-bmc');
  const settings = parse(readFileSync(config, 'utf8'));
  settings.sources.ceph = { managers: ['http://127.0.0.1:1'] };
  writeFileSync(config, stringify(settings));
  scrape(serverWith('3'));
  expect(await accept('PS3 of a', ...until)).toMatchObject({ code: 0, stderr: '' });
  expect(scrape(serverWith('3'))).toEqual(['supply.a.3']);
  const result = await accept('CephOsdDown', 'osd.5', ...until);
  expect(result).toMatchObject({ code: 0, stderr: expect.stringContaining('does not know all faults of ceph') });
});

test('lists the command that accepts a removal for good, and only for one of two namesakes', async () => {
  const { accept, scrape } = install();
  const withFans = (...numbers: readonly string[]): ObservedCluster => {
    const fans = numbers.map((number) => ({ name: 'FAN', number, health: 'ok', hasSpeed: true }));
    return { bmc: ['a', 'b'].map((member) => ({ target: member, facts: { member, powerOn: true, fans } })) };
  };
  scrape(withFans('1', '2'));
  scrape(withFans('1'));
  const { stdout } = await accept();
  expect(stdout).toMatch(
    /on purpose:\n +rackwatch accept .* --target a --name 'FAN \(2\)'\n.*will return:\n.* --until /,
  );
  expect((await accept('--target', 'a', '--name', 'FAN (2)')).stdout).toMatch(/^accepted: bmc a: fan FAN \(2\).*\n$/);
});

test('lists current, recent and accepted faults, and revokes an acceptance', async () => {
  const { accept, scrape } = install();
  scrape(serverWith());
  expect(await accept()).toEqual({ code: 0, stdout: 'nothing is missing\n', stderr: '' });
  scrape(serverWith('2'));
  scrape(serverWith('1', '3'));
  await accept('PS3 of a', ...until);
  expect((await accept()).stdout.match(/^\w.*:$|supply\.a\.\d/gm)).toEqual([
    ...[
      'current faults:',
      'supply.a.1',
      'accepted faults:',
      'supply.a.3',
      'other faults of the last day:',
      'supply.a.2',
    ],
  ]);
  expect(await accept('PS3 of a', '--revoke')).toMatchObject({ code: 0 });
  expect(scrape(serverWith('1', '3'))).toEqual([]);
  expect(await accept('PS3 of a', '--revoke')).toMatchObject({ code: 1 });
});

test('lists only the five latest faults that have ended, each in one line', async () => {
  const { accept, scrape } = install();
  scrape(serverWith('1', '2', '3', '4'));
  scrape(serverWith('5', '6', '7', '8'));
  scrape(serverWith());
  const [title, ...lines] = (await accept()).stdout.trimEnd().split('\n');
  expect([title, lines.length, lines.at(-1)]).toEqual(['other faults of the last day:', 6, '  and 3 more']);
  expect(lines[0]).toMatch(/^ {2}BmcPsuFailed supply\.a\.\d, last seen [-\d]+ \d\d:\d\d$/);
});

test('concurrent commands all take effect beside a process that compacts the file', async () => {
  const { config, scrape, stateFile } = install();
  const ids = ['1', '2', '3', '4'];
  scrape(serverWith(...ids));
  const expired = `${JSON.stringify({ check: 'Old', thing: 'x', untilMs: 1 })}\n`.repeat(300);
  const compaction = setInterval(() => {
    writeFileSync(`${stateFile}.accepted`, expired, { flag: 'a' });
    scrape(serverWith(...ids));
  }, 20);
  const commands = ids.map((id) => rackwatch('accept', '--config', config, 'BmcPsuFailed', `supply.a.${id}`, ...until));
  const results = await Promise.all(commands).finally(() => clearInterval(compaction));
  expect(results.map(({ code, stderr }) => [code, stderr])).toEqual(ids.map(() => [0, '']));
  expect(scrape(serverWith(...ids))).toEqual(expect.arrayContaining(ids.map((id) => `supply.a.${id}`)));
});

test('the name and the command on the page accept a stopped instance', async () => {
  const { app, config, rack, scrapeUntil, server } = await watchRack('lxd');
  const isDown = ({ check }: DatedFinding) => check === 'InstanceDown';
  const scenarios = scenarioGroups.flatMap((group) => group.scenarios);
  scenarios.find(({ name }) => name === 'instance-down')?.steps[0]?.act(rack.state);
  await scrapeUntil((findings) => expect(findings.find(isDown)?.state).toBe('broken'));
  const command = `rackwatch accept --config ${config} InstanceDown instance.infra.mail --until `;
  expect((await server.inject('/')).body).toContain(command);
  vi.stubEnv('SUDO_USER', 'ann');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(await runCommand('accept', '--config', config, 'InstanceDown', 'infra/mail', ...until)).toMatchObject({
    code: 0,
  });
  expect(app.verdict().state).toBe('ok');
  await app.scrape(app.deadline());
  expect((await server.inject('/')).body).toMatch(/Accepted by ann until <span[^>]*>31 Jan/);
});

test('--until end outlasts a failed read and a restart, but does not cover the next fault', async () => {
  const { accept, evaluator, scrape, stateFile } = install();
  scrape(serverWith('3'));
  expect((await accept('PS3 of a', '--until', 'end')).stdout).toContain('accepted until it ends, at most until 20');
  scrape({ bmc: [{ target: 'a', facts: {}, up: false }] });
  expect(scrape(serverWith('3'))).toEqual(['supply.a.3']);
  await evaluator.close();
  const next = start(stateFile, undefined, ['bmc']);
  const stateWith = (observed: ObservedCluster, awaitsFirstRead = false) =>
    next.update(viewsOf(observed, awaitsFirstRead), Date.now()).verdict.state;
  stateWith(serverWith(), true);
  expect([stateWith(serverWith('3')), stateWith(serverWith())]).toEqual(['ok', 'ok']);
  expect((await accept('BmcPsuFailed', 'PS3 of a', '--until', 'end')).stderr).toContain('has already ended');
  expect(stateWith(serverWith('3'))).toBe('degraded');
});
