import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { cipherSuites } from '../../../src/protocols/ipmi/cipher-suite.ts';
import {
  decodeHandshakeHeader,
  decodeOpenSessionResponse,
  decodeRakp2,
  decodeRakp4,
  encodeOpenSessionRequest,
  encodeRakp1,
  encodeRakp3,
  packetKeys,
  rakp2Code,
  rakp3Code,
  rakp4Code,
  sessionIntegrityKey,
  userKey,
} from '../../../src/protocols/ipmi/handshake-messages.ts';
import { decodeResponse, encodeRequest } from '../../../src/protocols/ipmi/message.ts';
import { decryptPacket, encryptPacket, isAuthentic } from '../../../src/protocols/ipmi/packet-cipher.ts';
import {
  decodeRmcpPlus,
  decodeSessionless,
  encodeHandshakePacket,
  encodeSessionless,
  type RmcpPlusPacket,
} from '../../../src/protocols/ipmi/rmcp.ts';

const CONSOLE_ID = 0xa0a2a3a4;
const kuid = userKey(Buffer.from('ADMIN'));

function load(id: 3 | 17) {
  const file = new URL(`../../sources/bmc/fixtures/ipmitool-1.8.19/suite-${id}.hex`, import.meta.url);
  const lines = readFileSync(file, 'utf8')
    .split('\n')
    .filter((line) => /^[<>] /.test(line));
  const datagrams = lines.map((line) => Buffer.from(line.slice(2), 'hex'));
  const datagramAt = (index: number) => datagrams[index] as Buffer;
  const packet = (index: number) => decodeRmcpPlus(datagramAt(index)) as RmcpPlusPacket;
  const sent = lines.flatMap((line, index) => (index >= 8 && line.startsWith('>') ? [index] : []));
  const received = lines.flatMap((line, index) => (index >= 8 && line.startsWith('<') ? [index] : []));
  const suite = cipherSuites[id];
  const opened = decodeOpenSessionResponse(packet(3).payload);
  const rakp2 = decodeRakp2(packet(5).payload);
  if (!opened || !rakp2) throw new Error('the recording does not begin as expected');
  const context = {
    suite,
    consoleSessionId: CONSOLE_ID,
    bmcSessionId: opened.bmcSessionId,
    consoleRandom: packet(4).payload.subarray(8, 24),
    bmcRandom: rakp2.bmcRandom,
    bmcGuid: rakp2.bmcGuid,
    role: 0x12,
    userName: Buffer.from('ADMIN'),
  };
  const keys = { suite, ...packetKeys(suite, sessionIntegrityKey(context, kuid)) };
  return { datagramAt, packet, sent, received, suite, opened, rakp2, context, keys };
}

describe.each([3, 17] as const)('ipmitool with suite %i', (id) => {
  const { datagramAt, packet, sent, received, suite, opened, rakp2, context, keys } = load(id);

  test('requests the capabilities without a session', () => {
    const request = encodeRequest({ netFn: 6, command: 0x38, data: [0x8e, 0x02] }, 0);
    // ipmitool uses the sequence number 0 for requests without a session.
    expect(encodeSessionless(request).toString('hex')).toBe(datagramAt(0).toString('hex'));
    expect(decodeResponse(decodeSessionless(datagramAt(1)) as Buffer)).toMatchObject({
      netFn: 7,
      command: 0x38,
      completionCode: 0,
      data: Buffer.from('0197040300000000', 'hex'),
    });
  });

  test('opens a session', () => {
    const request = encodeOpenSessionRequest(0, 2, CONSOLE_ID, suite);
    expect(encodeHandshakePacket(0x10, request).toString('hex')).toBe(datagramAt(2).toString('hex'));
    expect({ ...decodeHandshakeHeader(packet(3).payload), ...opened }).toEqual({
      tag: 0,
      status: 0,
      consoleSessionId: CONSOLE_ID,
      bmcSessionId: id === 3 ? 0x4402 : 0x4482,
      suite,
    });
  });

  test('exchanges RAKP 1 to 4', () => {
    expect(encodeHandshakePacket(0x12, encodeRakp1(0, context)).toString('hex')).toBe(datagramAt(4).toString('hex'));
    expect(rakp2Code(context, kuid).toString('hex')).toBe(rakp2.keyExchangeCode.toString('hex'));
    const rakp3 = encodeRakp3(0, context.bmcSessionId, rakp3Code(context, kuid));
    expect(encodeHandshakePacket(0x14, rakp3).toString('hex')).toBe(datagramAt(6).toString('hex'));
    const rakp4 = decodeRakp4(packet(7).payload);
    expect(rakp4Code(context, sessionIntegrityKey(context, kuid)).toString('hex')).toBe(rakp4.toString('hex'));
  });

  test('another password results in other codes', () => {
    const wrong = userKey(Buffer.from('ADMIM'));
    expect(rakp2Code(context, wrong).equals(rakp2.keyExchangeCode)).toBe(false);
  });

  test('encrypts every request exactly as recorded', () => {
    expect(sent.length).toBeGreaterThanOrEqual(6);
    for (const index of sent) {
      const recorded = packet(index);
      expect(isAuthentic(keys, recorded)).toBe(true);
      const message = decryptPacket(keys, recorded) as Buffer;
      const iv = recorded.payload.subarray(0, 16);
      const again = encryptPacket(keys, context.bmcSessionId, recorded.sessionSequence, message, iv);
      expect(again.toString('hex')).toBe(datagramAt(index).toString('hex'));
    }
  });

  test('decrypts every response, and one has the value that ipmitool printed', () => {
    const responses = received.map((index) => {
      expect(isAuthentic(keys, packet(index))).toBe(true);
      return decodeResponse(decryptPacket(keys, packet(index)) as Buffer);
    });
    // ipmitool also sends commands that a USER cannot use.
    expect(responses.map((response) => response?.completionCode)).toEqual([0xd4, 0, 0xd4, 0xd4, 0, 0]);
    const reading = responses.find((response) => response?.netFn === 5 && response.command === 0x2d);
    expect(reading?.data.toString('hex')).toBe('2fc0c000');
  });

  test('a packet with any byte changed is not authentic', () => {
    const original = datagramAt(received[0] as number);
    for (let i = 4; i < original.length; i++) {
      const forged = Buffer.from(original);
      forged[i] = (forged[i] as number) ^ 0x01;
      const decoded = decodeRmcpPlus(forged);
      expect(decoded !== undefined && isAuthentic(keys, decoded), `byte ${i}`).toBe(false);
    }
  });

  test('a packet that is truncated anywhere is not authentic', () => {
    const original = datagramAt(received[0] as number);
    for (let length = 0; length < original.length; length++) {
      const decoded = decodeRmcpPlus(original.subarray(0, length));
      expect(decoded !== undefined && isAuthentic(keys, decoded), `${length} bytes`).toBe(false);
    }
  });
});
