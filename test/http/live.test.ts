import { get } from 'node:http';
import type { AddressInfo } from 'node:net';
import Fastify from 'fastify';
import { expect, onTestFinished, test } from 'vitest';
import { type LiveSource, liveRoute } from '../../src/http/live.ts';
import { eventually } from '../support/eventually.ts';

/** Returns a function that connects a viewer, and returns the list of its messages. */
async function start(source: LiveSource, errors: string[] = []) {
  const server = Fastify({ forceCloseConnections: true });
  liveRoute(server, { error: (fields: unknown) => void errors.push(JSON.stringify(fields)) }, source);
  await server.listen({ host: '127.0.0.1', port: 0 });
  onTestFinished(() => server.close());
  const { port } = server.server.address() as AddressInfo;
  return (path = '/live') => {
    const messages: string[] = [];
    get({ port, host: '127.0.0.1', path }, (answer) => answer.on('data', (chunk) => messages.push(String(chunk)))).on(
      'error',
      () => {},
    );
    return messages;
  };
}

test('renders each result once for all viewers', async () => {
  let [version, rendered] = ['a', 0];
  const watch = await start({ version: () => version, render: async () => `page ${++rendered}` });
  const viewers = Array.from({ length: 20 }, () => watch());
  const withOwnPage = watch('/live?results');
  await eventually(() => expect([...viewers, withOwnPage].flat()).toHaveLength(21));
  version = 'b';
  await eventually(() => expect(viewers).toEqual(viewers.map(() => ['data: "page 1"\n\n', 'data: "page 2"\n\n'])));
  await eventually(() => expect(withOwnPage).toEqual(['data: "a"\n\n', 'data: "b"\n\n']));
  expect(rendered).toBe(2);
});

test('logs a page that cannot be rendered', async () => {
  const errors: string[] = [];
  (await start({ version: () => 'a', render: () => Promise.reject(new Error('no page')) }, errors))();
  await eventually(() => expect(errors.join()).toContain('no page'));
});
