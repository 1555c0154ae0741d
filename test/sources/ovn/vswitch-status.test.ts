import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createMemory } from '../../../src/engine/memory.ts';
import { VswitchClient } from '../../../src/sources/ovn/vswitch/client.ts';
import { parseComputations, parseDatapaths, parseFlowLimits } from '../../../src/sources/ovn/vswitch/status.ts';
import { generousTimeout } from '../../support/eventually.ts';

test('reads datapaths in the kernel and in user space (ovs-dpctl(8))', () => {
  const text = `system@ovs-system:
  lookups: hit:6487 missed:137 lost:3
  flows: 11
  masks: hit:13214 total:3 hit/pkt:1.99
  port 0: ovs-system (internal)
netdev@ovs-netdev:
  lookups: hit:136 missed:61 lost:0
  flows: 17
  port 1: br-ex (tap)
`;
  expect(parseDatapaths(text)).toEqual([
    { name: 'system@ovs-system', lookups: { hit: 6487, missed: 137, lost: 3 }, flows: 11 },
    { name: 'netdev@ovs-netdev', lookups: { hit: 136, missed: 61, lost: 0 }, flows: 17 },
  ]);
  expect(parseDatapaths('system@ovs-system:\n  something: new\n')).toEqual([
    { name: 'system@ovs-system', lookups: undefined, flows: undefined },
  ]);
  expect(parseDatapaths('')).toEqual([]);
});

test('reads the flow limit', () => {
  const text = `netdev@ovs-netdev:
  flows         : (current 17) (avg 15) (max 27) (limit 20000)
  dump duration : 1ms
`;
  expect(parseFlowLimits(text)).toEqual(new Map([['netdev@ovs-netdev', 20_000]]));
  expect(parseFlowLimits('netdev@ovs-netdev:\n')).toEqual(new Map());
});

test.each(['logical_flow_output', 'lflow_output'])('reads the computations of %s', (node) => {
  const text = `Node: SB_chassis
- recompute:          316
- compute:              0
- abort:                0
Node: ${node}
- recompute:           20
- compute:            110
- abort:                0
Node: flow_output
- recompute:            1
- compute:            114
- abort:                0
`;
  expect(parseComputations(text)).toEqual({ recomputed: 20, updated: 110 });
  expect(parseComputations('')).toEqual({ recomputed: undefined, updated: undefined });
});

async function serveControl(path: string, answer: (method: string) => object) {
  const server = createServer((socket) =>
    socket
      .on('error', () => {})
      .on('data', (data) => {
        const { id, method } = JSON.parse(String(data)) as { id: unknown; method: string };
        socket.write(JSON.stringify({ id, ...answer(method) }));
      }),
  ).listen(path);
  await once(server, 'listening');
  return server;
}

const createClient = (path: string, sockets: { readonly vswitchd?: string; readonly controller?: string }) =>
  new VswitchClient({
    member: 'm1',
    database: `unix:${path}`,
    tls: undefined,
    answerTimeoutMs: 5000,
    maxMessageBytes: 1000,
    vswitchd: sockets.vswitchd,
    controller: sockets.controller,
    findPeer: async () => undefined,
    readNorthdVersion: async () => undefined,
  });

test('an ovn-controller before OVN 21.06 has no statistics, and reports its connection', async () => {
  const path = join(mkdtempSync(join(tmpdir(), 'ctl-')), 'ovn-controller.ctl');
  const controller = await serveControl(path, (method) =>
    method === 'connection-status'
      ? { result: 'not connected', error: null }
      : { result: null, error: `"${method}" is not a valid command` },
  );
  const client = createClient(path, { controller: path });
  try {
    expect(await client.readControllerStatus(generousTimeout())).toMatchObject({ state: 'disconnected' });
  } finally {
    client.close();
    controller.close();
  }
});

test('a missing socket of ovs-vswitchd only means that it has stopped if it has answered before', async () => {
  const path = join(mkdtempSync(join(tmpdir(), 'ctl-')), 'ovs-vswitchd.ctl');
  const client = createClient(path, { vswitchd: path });
  const memory = createMemory();
  await expect(client.readVswitchd(generousTimeout(), memory)).rejects.toThrow();
  const vswitchd = await serveControl(path, () => ({ result: '', error: null }));
  expect(await client.readVswitchd(generousTimeout(), memory)).toEqual({ datapaths: [] });
  await once(vswitchd.close(), 'close');
  expect(await client.readVswitchd(generousTimeout(), memory)).toEqual({ datapaths: [], problem: 'stopped' });
  client.close();
});
