import { connect } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { onTestFinished, test } from 'vitest';
import { startDns } from '../../../src/demo/dns/index.ts';
import { RackState } from '../../../src/demo/state.ts';
import { createClock } from '../manual-clock.ts';
import { causeFault, expectSameChanges, type Fields, readFixture } from './recorded-fault.ts';
import { dnsFaults } from './tables/services.ts';

const codes = ['NOERROR', 'FORMERR', 'SERVFAIL', 'NXDOMAIN'];

function fieldsOfDig(output: string): Fields {
  const [, code, flags = '', records] = /status: (\w+).*flags:([a-z ]*);.*ANSWER: (\d+)/s.exec(output) ?? [];
  return code === undefined ? {} : { code, authoritative: flags.includes(' aa'), records: Number(records) };
}

/** RFC 1035 section 4.1.1. */
function fieldsOfMessage(message: Buffer): Fields {
  if (message.length === 0) return {};
  const flags = message.readUInt16BE(2);
  return { code: codes[flags & 0x0f], authoritative: (flags & 0x400) !== 0, records: message.readUInt16BE(6) };
}

/** The SOA record of example.net, with the length that TCP needs. Over TCP, a missing answer needs no timeout. */
const query = Buffer.from('001d000100000001000000000000076578616d706c65036e65740000060001', 'hex');

test.each(dnsFaults.recorded)('$scenario changes the answer as in NSD', async ({ bad, good, scenario }) => {
  const state = new RackState(createClock());
  const { close, config } = await startDns(state);
  onTestFinished(close);
  const [{ port }] = (config['authoritative'] as { servers: [{ port: number }] }).servers;
  const read = async () => fieldsOfMessage((await buffer(connect(port, '127.0.0.1').end(query))).subarray(2));
  const before = await read();
  causeFault(state, scenario);
  expectSameChanges([fieldsOfDig(readFixture(good)), fieldsOfDig(readFixture(bad))], [before, await read()]);
});
