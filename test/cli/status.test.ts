import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { renderStatus, type Status } from '../../src/cli/status-text.ts';
import { configFile } from './program.ts';
import { runCommand } from './run-command.ts';

const NOW_MS = 1_800_000_000_000;

const server = (name: string, more: object = {}) => ({
  ...{ name, status: 'online', answers: true, state: 'ok', isMaintenance: false, instances: { running: 2, total: 2 } },
  ...more,
});
const incident = (name: string, more: object = {}) => ({
  ...{
    state: 'broken',
    isMaintenance: false,
    title: `${name} is offline`,
    sinceMs: NOW_MS - 300_000,
    effects: ['a', 'b'],
  },
  ...{ cause: { check: 'MemberOffline', thing: `server.${name}` } },
  ...{ causes: [{ check: 'MemberOffline', thing: `server.${name}` }], ...more },
});
const statusOf = (more: { readonly incidents?: unknown; readonly [field: string]: unknown }) =>
  ({
    state: 'ok',
    isMaintenance: false,
    headline: 'Text.',
    layers: [],
    parts: [],
    incidents: [],
    groups: more.incidents ?? [],
    acceptedOutages: [],
    servers: [],
    ...more,
  }) as unknown as Status;

async function serve(body: unknown): Promise<number> {
  const http = createServer(({ url }, response) => response.end(url === '/api/verdict' ? JSON.stringify(body) : ''));
  await once(http.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void http.close());
  return (http.address() as AddressInfo).port;
}

test('counts the accepted faults, without their effects', () => {
  const findings = [{ acceptedUntilMs: NOW_MS }, { acceptedUntilMs: NOW_MS, cause: {} }];
  expect(renderStatus(statusOf({ parts: [{ findings }] }), NOW_MS)).toBe('OK: Text.\nAccepted: 1 fault\n');
});

test('shows the headline, the incidents with the names for accept, and the servers', () => {
  const offline = { status: 'offline', answers: false, state: 'broken', instances: { running: 0, total: 2 } };
  const status = statusOf({
    ...{ state: 'broken', headline: 'm2 is offline.', layers: [{ title: 'Ceph', coverage: 'unread' }] },
    ...{
      incidents: [incident('m2', { affected: 'p/db and p/web' })],
      servers: [server('m1', { instances: { running: 2, total: 2, affected: 1 } }), server('m2', offline)],
    },
  });
  expect(renderStatus(status, NOW_MS)).toBe(`Broken: m2 is offline.
Not read: Ceph

INCIDENT  FOR    CAUSE, and its name for: rackwatch accept NAME --until END
Broken    5 min  m2 is offline
                 Affected: p/db and p/web.
                 MemberOffline server.m2

SERVER  STATE   STATUS   INSTANCES
m1      OK      online   2 of 2 running, 1 of them affected
m2      Broken  offline  0 of 2 running
`);
});

test('does not count the instances of a single server that is silent', () => {
  expect(renderStatus(statusOf({ servers: [server('a', { answers: false })] }), NOW_MS)).toMatch(/\na: no answer\.\n$/);
});

test('equal faults share an entry, which has the name of each for accept', () => {
  const causes = ['m2', 'm3'].map((name) => ({ check: 'MemberOffline', thing: `server.${name}` }));
  const text = renderStatus(statusOf({ groups: [incident('m2', { causes })] }), NOW_MS);
  expect(text).toMatch(/ MemberOffline server\.m2\n +MemberOffline server\.m3\n$/);
});

test('shows the age of evidence that could not be read again', () => {
  const cause = { check: 'MemberOffline', thing: 'server.m2', lastReadAtMs: NOW_MS - 120_000 };
  const text = renderStatus(statusOf({ incidents: [incident('m2', { cause })] }), NOW_MS);
  expect(text).toContain('m2 is offline (last read 2 min ago)');
});

test('a large cluster fits on one screen, with the faulty servers first and without control characters', () => {
  const names = Array.from({ length: 200 }, (_, index) => `m${index}\u001b[2J\n`);
  const servers = names.map((name, index) => server(name, index === 150 ? { state: 'degraded' } : {}));
  const text = renderStatus(statusOf({ incidents: names.map((name) => incident(name)), servers }), NOW_MS);
  expect(text.trimEnd().split('\n').length).toBeLessThanOrEqual(24);
  expect(text).toMatch(/^SERVER.*\nm150 /m);
  expect(text).toContain('and 195 more incidents\n');
  expect(text).not.toContain('\u001b');
});

test.each([
  ['ok', false, 'OK', 0],
  ['broken', false, 'Broken', 1],
  ['unknown', false, 'Unknown', 3],
  ['degraded', false, 'Degraded', 4],
  ['degraded', true, 'Maintenance', 4],
])(
  'the state %s (maintenance: %s) is printed as %s, with the exit code %i',
  async (state, isMaintenance, word, code) => {
    const status = statusOf({ state, isMaintenance });
    const port = await serve(status);
    const file = configFile(`listen: "0.0.0.0:${port}"\n`);
    expect(await runCommand('status', '--config', file)).toEqual({ code, stdout: `${word}: Text.\n`, stderr: '' });
    const json = await runCommand('status', '--json', '--url', `http://127.0.0.1:${port}`);
    expect([json.code, JSON.parse(json.stdout)]).toEqual([code, status]);
  },
);

test('the state is unknown if another program answers', async () => {
  const url = `http://me:hunter2@127.0.0.1:${await serve({ state: 'ok' })}`;
  const { code, stderr } = await runCommand('status', '--url', url);
  expect([code, stderr]).toEqual([3, expect.stringMatching(/^rackwatch does not answer: the answer is from another/)]);
  expect(JSON.parse((await runCommand('status', '--json', '--url', url)).stdout).state).toBe('unknown');
});

test.each(['groups', 'acceptedOutages', 'layers'])(
  'an OK without %s, as from an older rackwatch, is unknown',
  async (field) => {
    const port = await serve(statusOf({ [field]: undefined }));
    expect(await runCommand('status', '--url', `http://127.0.0.1:${port}`)).toMatchObject({
      code: 3,
      stderr: expect.stringContaining('restart rackwatch after an upgrade'),
    });
  },
);
