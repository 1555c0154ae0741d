import { execFileSync, spawn } from 'node:child_process';
import { openSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { connect, createServer } from 'node:net';
import { expect, test } from 'vitest';
import { configFile, main, oneSource, rackwatch, startRackwatch } from '../../cli/program.ts';
import { runCommand } from '../../cli/run-command.ts';
import { until } from '../../support/eventually.ts';
import { httpOnSocket } from '../../support/fakes/http-on-socket.ts';
import { freePort } from '../../support/free-port.ts';
import { shortRunFlags } from '../../support/node-flags.ts';

const urlIn = (output: string) => /"url":"([^"]+)"/.exec(output)?.[1];

async function serve(file: string, ...more: readonly string[]) {
  const program = startRackwatch('serve', '--config', file, ...more);
  const url = await until(() => urlIn(program.output()), { what: 'the address it listens on' });
  return { ...program, url };
}

test.each(['127.0.0.1:0', '[::1]:0', 'localhost:0'])('listens on %s and ends after SIGTERM', async (listen) => {
  const { child, ended, url } = await serve(configFile(oneSource), '--listen', listen);
  expect((await fetch(`${url}/-/healthy`)).status).toBe(200);
  child.kill('SIGTERM');
  expect((await ended).code).toBe(0);
});

test('reads the targets without a scrape', async () => {
  const { child, ended, url } = await serve(configFile(oneSource), '--listen', '127.0.0.1:0');
  await until(async () => (await (await fetch(url)).text()).includes('Ceph does not answer'), { what: 'a read' });
  child.kill('SIGTERM');
  expect((await ended).code).toBe(0);
});

test('completes active responses before it ends, except blocked ones', async () => {
  const held: ServerResponse[] = [];
  let open = false;
  const slow = await httpOnSocket((_request, response) => {
    if (open) response.end('{}');
    else held.push(response);
  });
  const file = configFile(
    `read_interval: false\nsources:\n  lxd:\n    endpoints: ["${slow.endpoint}"]\n    timeout: 60s\n`,
  );
  const first = await serve(file, '--listen', '127.0.0.1:0');
  const headers = { 'x-prometheus-scrape-timeout-seconds': '60' };
  const answer = fetch(`${first.url}/metrics`, { headers });
  await until(() => slow.requests.length > 0, { what: 'the source is asked' });
  first.child.kill('SIGTERM');
  open = true;
  for (const response of held) response.end('{}');
  expect((await answer).status).toBe(200);
  expect((await first.ended).code).toBe(0);

  open = false;
  const asked = slow.requests.length;
  const second = await serve(file, '--listen', '127.0.0.1:0');
  const cut = expect(fetch(`${second.url}/metrics`, { headers }).then((response) => response.text())).rejects.toThrow();
  await until(() => slow.requests.length > asked, { what: 'the source is asked again' });
  second.child.kill('SIGTERM');
  expect((await second.ended).code, 'the process ends although the source is silent').toBe(0);
  await cut;
  await slow.close();
});

test('an address in use is an error that names it', async () => {
  const taken = createServer();
  await new Promise<void>((resolve) => taken.listen(0, '127.0.0.1', resolve));
  const listen = `127.0.0.1:${(taken.address() as AddressInfo).port}`;
  const { code, stderr } = await rackwatch('serve', '--config', configFile(oneSource), '--listen', listen);
  taken.close();
  expect([code, stderr]).toEqual([1, expect.stringContaining(`cannot listen on ${listen}: listen EADDRINUSE`)]);
});

test('SIGHUP applies a valid file completely and rejects an invalid one', async () => {
  const file = configFile(`scrape_timeout: 10s\nreload_by_http: true\n${oneSource}`);
  const { child, ended, output, url } = await serve(file, '--listen', '127.0.0.1:0');
  const metric = async (name: string) =>
    Number(new RegExp(`^${name} (.*)$`, 'm').exec(await (await fetch(`${url}/metrics`)).text())?.[1]);
  const config = async () => (await fetch(`${url}/config`)).text();
  const before = await metric('rackwatch_config_last_reload_success_timestamp_seconds');

  writeFileSync(file, `scrape_timeout: 7s\nreload_by_http: true\nwrong: 1\n${oneSource}`);
  child.kill('SIGHUP');
  await until(() => output().includes('not reloaded'), { what: 'the broken file is refused' });
  expect(output()).toContain(`${file}:3:1: wrong: unknown key`);
  expect(await metric('rackwatch_config_last_reload_successful')).toBe(0);
  expect(await config()).toContain('scrape_timeout: 10s');
  const refused = await fetch(`${url}/-/reload`, { method: 'POST' });
  expect([refused.status, await refused.text()]).toEqual([422, expect.stringContaining('wrong: unknown key')]);

  writeFileSync(file, `scrape_timeout: 7s\nreload_by_http: true\nweb_config_file: ${configFile('{}')}\n${oneSource}`);
  expect((await fetch(`${url}/-/reload`, { method: 'POST' })).status).toBe(200);
  await until(() => output().includes('the new web_config_file takes effect at the next start'), {
    what: 'the warning',
  });
  expect(await config()).toContain('scrape_timeout: 7s');
  expect(await metric('rackwatch_config_last_reload_successful')).toBe(1);
  expect(await metric('rackwatch_config_last_reload_success_timestamp_seconds')).toBeGreaterThan(before);
  child.kill('SIGTERM');
  await ended;
});

test('SIGHUP during startup does not end the process', async () => {
  const { child, ended, output } = startRackwatch(
    'serve',
    '--config',
    configFile(oneSource),
    '--listen',
    '127.0.0.1:0',
  );
  // A signal can only be handled after Node has started.
  let hangUps = 0;
  await until(
    () => {
      if (nodeRuns(child.pid)) {
        child.kill('SIGHUP');
        hangUps++;
      }
      return urlIn(output());
    },
    { what: 'it listens' },
  );
  expect(hangUps).toBeGreaterThan(0);
  await until(() => output().includes('configuration reloaded'), { what: 'the reload that was asked for' });
  for (let i = 0; i < 50; i++) child.kill('SIGHUP');
  for (let i = 0; i < 5; i++) child.kill('SIGTERM');
  expect((await ended).code).toBe(0);
});

/** Whether the process has a handler for SIGHUP, according to the kernel. */
function nodeRuns(pid = 0): boolean {
  const caught = /^SigCgt:\s*([0-9a-f]+)$/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? '0';
  return (BigInt(`0x${caught}`) & 1n) === 1n;
}

test.each(['/dev/full', 'closed'])(
  'a log that cannot be written (%s) neither ends nor blocks the process',
  async (where) => {
    const port = await freePort();
    const log = where === 'closed' ? 'pipe' : openSync(where, 'w');
    const child = spawn(
      process.execPath,
      [
        ...shortRunFlags,
        main,
        'serve',
        '--config',
        configFile(`log: { level: debug }\n${oneSource}`),
        '--listen',
        `127.0.0.1:${port}`,
      ],
      { stdio: ['ignore', 'ignore', log] },
    );
    const ended = new Promise((resolve) => child.on('exit', resolve));
    child.stderr?.destroy();
    const url = `http://127.0.0.1:${port}`;
    await until(() => fetch(`${url}/-/healthy`).catch(() => undefined), { what: 'it answers' });
    for (let i = 0; i < 3; i++) expect((await fetch(`${url}/metrics`)).status).toBe(200);
    const page = await (await fetch(`${url}/metrics`)).text();
    expect(Number(/^rackwatch_log_lines_dropped_total (.*)$/m.exec(page)?.[1])).toBeGreaterThan(0);
    expect(page).toContain('rackwatch_uncaught_errors_total 0\n');
    child.kill('SIGTERM');
    expect(await ended).toBe(0);
  },
);

test('clients that use all 64 file descriptors do not end the process', async () => {
  const { child, ended, url } = await serve(configFile(oneSource), '--listen', '127.0.0.1:0');
  execFileSync('prlimit', ['--pid', String(child.pid), '--nofile=64']);
  const port = Number(new URL(url).port);
  const crowd = Array.from({ length: 100 }, () => connect(port, '127.0.0.1').on('error', () => undefined));
  await until(() => readdirSync(`/proc/${child.pid}/fd`).length >= 60, { what: 'no descriptor is left' });
  for (const socket of crowd) socket.destroy();
  const page = await until(async () => (await fetch(`${url}/metrics`)).text(), { what: 'it answers again' });
  expect(page).toContain('rackwatch_uncaught_errors_total 0\n');
  child.kill('SIGTERM');
  expect((await ended).code).toBe(0);
});

test('rejects a file without sources at startup, in check and at a reload', async () => {
  const file = configFile(oneSource);
  const { child, ended, output, url } = await serve(file, '--listen', '127.0.0.1:0');
  for (const text of ['', '{}', 'sources: {}', 'scrape_timeout: 5s', '# nothing']) {
    const empty = configFile(text);
    const check = await runCommand('check', '--config', empty);
    expect([check.code, check.stderr], text).toEqual([1, expect.stringContaining('sources: no source is configured')]);
  }
  writeFileSync(file, '');
  child.kill('SIGHUP');
  await until(() => output().includes('not reloaded'), { what: 'the empty file is refused' });
  const page = await (await fetch(`${url}/metrics`)).text();
  expect(page).toContain('rackwatch_config_last_reload_successful 0\n');
  expect(page).toContain('rackwatch_target_up{source="ceph"');
  child.kill('SIGTERM');
  await ended;
});
