import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createResolver } from '../../../src/protocols/probe/resolver.ts';
import { finish, startSimulatedTime, stopSimulatedTime } from '../../support/scenarios/simulated-time.ts';

beforeEach(startSimulatedTime);
afterEach(stopSimulatedTime);

/** An address, the code of an error, or no answer. */
const reply = (text: string) => (): Promise<string[]> => {
  if (text === 'hangs') return new Promise(() => undefined);
  return text.startsWith('E') ? Promise.reject(Object.assign(new Error(), { code: text })) : Promise.resolve([text]);
};

test.each([
  ['192.0.2.1', '192.0.2.2', 'root', '192.0.2.1', 2],
  ['ENOTFOUND', '192.0.2.2', 'root', 'ENOTFOUND', 2],
  ['hangs', '192.0.2.2', 'root', '192.0.2.2', 1],
  ['EAI_AGAIN', '192.0.2.2', 'root', '192.0.2.2', 2],
  ['EAI_AGAIN', 'ESERVFAIL', 'root', 'ESERVFAIL', 1],
  ['EAI_AGAIN', 'ETIMEOUT', 'root', 'ESERVFAIL', 1],
  ['EAI_AGAIN', 'ESERVFAIL', 'ESERVFAIL', 'EAI_AGAIN', 1],
])('the system: %s, the servers: %s, and for the root: %s', async (system, direct, root, expected, lookups) => {
  const lookUp = vi.fn(reply(system));
  const resolve = createResolver(lookUp, () => ({
    resolve4: reply(direct),
    resolve6: reply('ENODATA'),
    resolveNs: reply(root),
  }));
  const ask = () => finish(resolve('site.example', 0).then(String, ({ code }) => code));
  expect([await ask(), await ask(), lookUp.mock.calls.length]).toEqual([expected, expected, lookups]);
});
