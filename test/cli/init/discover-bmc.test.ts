import { createSocket } from 'node:dgram';
import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import { isIPv6 } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { discoverBmcs, expandAddressRange } from '../../../src/cli/init/discover-bmc.ts';
import { RmcpServer } from '../../../src/demo/bmc/rmcp-server.ts';
import { generousTimeout } from '../../support/eventually.ts';

test.each([
  ['192.0.2.11', ['192.0.2.11']],
  ['192.0.2.254-255, 198.51.100.7', ['192.0.2.254', '192.0.2.255', '198.51.100.7']],
  ['192.0.2.9/30', ['192.0.2.8', '192.0.2.9', '192.0.2.10', '192.0.2.11']],
  ['2001:DB8:0::11,[2001:db8::11],[2001:db8::12]', ['2001:db8::11', '2001:db8::12']],
  ['2001:db8::9-b', ['2001:db8::9', '2001:db8::a', '2001:db8::b']],
  ['2001:db8::-1', ['2001:db8::', '2001:db8::1']],
  ['[2001:db8::11]-12,[2001:db8::21-22]', ['2001:db8::11', '2001:db8::12', '2001:db8::21', '2001:db8::22']],
  ['2001:db8::11/127,[2001:db8::20]/128', ['2001:db8::10', '2001:db8::11', '2001:db8::20']],
  ['fe80::1%eth0,[fe80::2%br-bmc]', ['fe80::1%eth0', 'fe80::2%br-bmc']],
  ['abydos-bmc, BMC-2.example.net,192.0.2.1', ['abydos-bmc', 'bmc-2.example.net', '192.0.2.1']],
])('%s are addresses', (range, addresses) => {
  expect(expandAddressRange(range)).toEqual(addresses);
});

test.each([
  '',
  '192.0.2',
  '192.0.2.300',
  '192.0.2.9-7',
  '192.0.2.0/33',
  '192.0.2.1-300',
  '192.0.2.1-f',
  '192.0.2.0/30-9',
  '2001:db8::13-11',
  '2001:db8::1-10000',
  '2001:db8::/129',
  '[2001:db8::11]:623',
  'bmc1:623',
  'bmc1/24',
  'https://bmc1',
])('%j is not a range', (range) => {
  expect(() => expandAddressRange(range)).toThrow('invalid address range');
});

test.each(['10.0.0.0/8', '2001:db8::/64', '2001:db8::/117', '2001:db8::0-400', '::/0'])('%s is too large', (range) => {
  expect(() => expandAddressRange(range)).toThrow(`${range} has more than 1024 addresses: list the BMCs`);
});

test.each(['10.0.0.0/22', '2001:db8::/118'])('%s is the largest prefix', (range) => {
  expect(expandAddressRange(range)).toHaveLength(1024);
});

async function startBoard(address: string, port: number, guid: string): Promise<number> {
  const server = new RmcpServer({
    users: [],
    run: () => undefined as never,
    guid: Buffer.from(guid, 'hex'),
    algorithms: [3],
  });
  const socket = createSocket(isIPv6(address) ? 'udp6' : 'udp4');
  socket.on('message', (datagram, { address: from, port: to }) => {
    const answer = server.answer(datagram);
    if (answer) socket.send(answer, to, from);
  });
  socket.bind(port, address);
  await once(socket, 'listening');
  onTestFinished(() => void socket.close());
  return socket.address().port;
}

test('finds BMCs without credentials, and identifies them by the UUID of their boards', async () => {
  // A Supermicro X10 has its MAC address at the end of the UUID. One board sends it in the order of IPMI, one in that
  // of SMBIOS.
  const port = await startBoard('127.0.0.2', 0, 'e6d5c4b3a25b0080010000000000ff00');
  await startBoard('127.0.0.3', port, '33221100554477668899aabbccddeeff');
  await startBoard('127.0.0.4', port, '0'.repeat(32));
  const members = new Map([
    ['00ff0000-0000-0001-8000-5ba2b3c4d5e6', 'abydos'],
    ['00112233-4455-6677-8899-aabbccddeeff', 'langara'],
  ]);
  const addresses = expandAddressRange('127.0.0.2-5');
  expect(await discoverBmcs(addresses, members, generousTimeout(), port)).toEqual([
    { address: '127.0.0.2', member: 'abydos' },
    { address: '127.0.0.3', member: 'langara' },
    { address: '127.0.0.4', member: undefined },
  ]);
});

test.each([
  ['[::1]', '::1'],
  ['localhost', 'localhost'],
])('finds the BMC at %s', async (range, address) => {
  const port = await startBoard((await lookup(address)).address, 0, '33221100554477668899aabbccddeeff');
  const members = new Map([['00112233-4455-6677-8899-aabbccddeeff', 'langara']]);
  const found = await discoverBmcs(expandAddressRange(range), members, generousTimeout(), port);
  expect(found).toEqual([{ address, member: 'langara' }]);
});
