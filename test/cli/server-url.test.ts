import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from 'vitest';
import { splitUrlCredentials } from '../../src/cli/server-url.ts';
import { runCommand } from './run-command.ts';

test.each([
  ['http://127.0.0.1:9090', 'http://127.0.0.1:9090', undefined],
  ['https://me:pass%40word@example.net/prometheus/', 'https://example.net/prometheus/', 'me:pass@word'],
  ['http://me:100%@127.0.0.1:9090', 'http://127.0.0.1:9090', 'me:100%'],
  ['nonsense', 'nonsense', undefined],
])('%s is split', (text, url, login) => {
  const authorization = login && `Basic ${Buffer.from(login).toString('base64')}`;
  expect(splitUrlCredentials(text)).toEqual({ url, authorization });
});

test.each([
  ['rehearse', 'MemberOffline', '--alertmanager', 'http://me:se/same@127.0.0.1:1'],
  ['preflight', 'abydos', '--url', 'http://me:se/same@127.0.0.1:1'],
])('%s explains how to write special characters, and does not print the password', async (...command) => {
  const { code, stderr } = await runCommand(...command);
  expect(code).toBe(1);
  expect(stderr).toContain('%2F for /');
  expect(stderr).not.toContain('same');
});

test.each([
  [['rehearse', 'MemberOffline'], ['--alertmanager']],
  [['preflight', 'abydos'], ['--url']],
])('%j sends user and password of the address, and does not print them', async (command, options) => {
  const logins = new Set<string | undefined>();
  const server = createServer(({ headers }, response) => {
    logins.add(headers.authorization);
    response.writeHead(500).end();
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const url = `http://me:sesame@127.0.0.1:${port}`;
  const { stderr, stdout } = await runCommand(...command, ...options.flatMap((option) => [option, url]));
  await new Promise((resolve) => server.close(resolve));
  expect([...logins]).toEqual([`Basic ${Buffer.from('me:sesame').toString('base64')}`]);
  expect(stderr + stdout).toContain('500');
  expect(stderr + stdout).not.toContain('sesame');
});
