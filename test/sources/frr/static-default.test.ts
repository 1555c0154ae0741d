import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { hasStaticDefault } from '../../../src/sources/frr/facts.ts';
import { startFakeVty } from '../../support/fakes/vty-server.ts';
import { openFrr } from './open-frr.ts';

type Replies = Readonly<Record<string, object | undefined>>;

const recordingOf = (version: string): Readonly<Record<string, Replies>> =>
  JSON.parse(readFileSync(new URL(`../../fixtures/frr/default-route/${version}.json`, import.meta.url), 'utf8'));

async function read(recorded: Replies) {
  const replies: Replies = { 'show ipv6 route summary json': { routes: [] }, ...recorded };
  const zebra = await startFakeVty('zebra', (command) => {
    if (command === 'show vrf') return ['', 0];
    return replies[command] ? [JSON.stringify(replies[command]), 0] : [`% Unknown command: ${command}\n`, 2];
  });
  const frr = openFrr({ routers: [{ name: 'r1', sockets: { zebra: `${zebra.folder}/zebra.vty` } }] });
  onTestFinished(async () => {
    await frr.close();
    await zebra.close();
  });
  const { facts, failures } = await frr.scrape();
  expect(failures).toEqual({});
  return hasStaticDefault(facts[0] ?? {}, 'ipv4');
}

test.each(['8.4.4', '10.3'])(
  'with FRR %s, only a static default route that leads somewhere counts',
  async (version) => {
    const counted: string[] = [];
    for (const [state, replies] of Object.entries(recordingOf(version))) if (await read(replies)) counted.push(state);
    expect(counted).toEqual(['static', 'kernel']);
  },
);

test('a router that refuses the command has no static default route, and no error', async () => {
  expect(await read({ ...recordingOf('8.4.4')['static'], 'show ip route 0.0.0.0/0 json': undefined })).toBe(false);
});
