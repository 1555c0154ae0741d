import { afterAll, expect, test } from 'vitest';
import { faults } from '../../src/checks/index.ts';
import { buildServer } from '../../src/http/server.ts';
import { appOf } from './fake-source.ts';

const server = buildServer(appOf());
afterAll(() => server.close());

test.each(['InstanceDown', 'InstanceDown.md'])('/runbooks/%s is rendered', async (name) => {
  const { body, headers } = await server.inject(`/runbooks/${name}`);
  expect(headers['content-type']).toBe('text/html; charset=utf-8');
  expect(body).toContain('<h2 id="diagnosis">Diagnosis</h2>');
  expect(body).toContain('href="README.md#other-installations"');
});

test('every fault has a runbook', async () => {
  for (const { name } of faults) expect((await server.inject(`/runbooks/${name}`)).statusCode, name).toBe(200);
});

test.each(['Nothing', '..%2FREADME.md', '%00'])('/runbooks/%s is not found', async (name) => {
  expect((await server.inject(`/runbooks/${name}`)).statusCode).toBe(404);
});
