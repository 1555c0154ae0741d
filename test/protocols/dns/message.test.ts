import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { codeOf } from '../../../src/engine/errors.ts';
import { type DnsQuestion, decodeResponse, encodeQuestion } from '../../../src/protocols/dns/message.ts';

const bytes = (hex: string) => Buffer.from(hex, 'hex');
const soa: DnsQuestion = { name: 'lab.example', type: 'SOA', recurse: false };

// Recorded from NSD 4.6.1 and unbound 1.17.1.
const zoneResponse = bytes(
  '123484000001000100010002036c6162076578616d706c650000060001c00c000600010000012c0027036e7331c00c0a686f73746d6173746572c00c78c404c90000001e0000000f000002580000003cc00c000200010000012c0002c029c029000100010000012c00040a35353500002904d000000000000b000300076e732e6c786431',
);
const truncatedResponse = bytes(
  '12348600000100000000000103626967036c6162076578616d706c65000001000100002904d000000000000b000300076e732e6c786431',
);
const refusedResponse = bytes(
  '12348005000100000000000107666f726569676e076578616d706c6500000600010000' +
    '2904d0000000000011000300076e732e6c786431000f00020014',
);
const resolverResponse = bytes(
  '12348180000100010000000103777777036c6162076578616d706c650000010001c00c000100010000012400040a35005000002904d00000000000110003000d7265736f6c7665722e6c786432',
);

test('a query requests the name of the server (NSID), and recursion only if needed', () => {
  // With the flag DO, for the signatures of the zone.
  const rest = '0001000000000001036c6162076578616d706c65000006000100002904d000008000000400030000';
  expect(encodeQuestion(0x1234, soa).toString('hex')).toBe(`12340000${rest}`);
  expect(encodeQuestion(0x1234, { ...soa, recurse: true }).toString('hex')).toBe(`12340100${rest}`);
});

test('encodes a query without EDNS, and one for the root zone', () => {
  const lab = '12340000000100000000' + '0000036c6162076578616d706c650000060001';
  expect(encodeQuestion(0x1234, { ...soa, edns: false }).toString('hex')).toBe(lab);
  const root = '123400000001000000000000' + '0000060001';
  expect(encodeQuestion(0x1234, { ...soa, name: '.', edns: false }).toString('hex')).toBe(root);
});

test('decodes the extended bits of the response code', () => {
  const response = Buffer.from(refusedResponse);
  // BADVERS is 16: a 1 in the upper bits, which are in the OPT record, and a 0 in the header.
  response[3] = 0;
  response[response.indexOf(bytes('00002904d0')) + 5] = 1;
  expect(decodeResponse(response, 0x1234, { ...soa, name: 'foreign.example' })).toMatchObject({ code: 16 });
});

test('returns the signature of the zone that expires first', () => {
  // Type SOA, algorithm 13, 2 labels, TTL, expiration, inception, key tag, signer, signature.
  const signature = (until: string) =>
    `c00c002e00010000003c001c00060d020000003c${until}00000100126700${'ab'.repeat(9)}`;
  const question = '036c6162076578616d706c650000060001';
  const response = bytes(`123484000001000200000000${question}${signature('00000900')}${signature('00000800')}`);
  expect(decodeResponse(response, 0x1234, soa)).toMatchObject({ signature: { from: 0x100, until: 0x800 } });
});

test('decodes responses of NSD and unbound', () => {
  const zone = { serial: 2026112201, primary: 'ns1.lab.example' };
  const zoneAnswer = { code: 0, authoritative: true, recordCount: 1, ...zone, nsid: 'ns.lxd1' };
  expect(decodeResponse(zoneResponse, 0x1234, soa)).toEqual(zoneAnswer);
  expect(decodeResponse(zoneResponse, 0x1234, { ...soa, name: 'LAB.example.' })).toEqual(zoneAnswer);
  expect(decodeResponse(truncatedResponse, 0x1234, { name: 'big.lab.example', type: 'A', recurse: false })).toBe(
    'truncated',
  );
  const refusedAnswer = { code: 5, authoritative: false, recordCount: 0, nsid: 'ns.lxd1' };
  expect(decodeResponse(refusedResponse, 0x1234, { ...soa, name: 'foreign.example' })).toEqual(refusedAnswer);
  const resolverAnswer = { code: 0, authoritative: false, recordCount: 1, nsid: 'resolver.lxd2' };
  expect(decodeResponse(resolverResponse, 0x1234, { name: 'www.lab.example', type: 'A', recurse: true })).toEqual(
    resolverAnswer,
  );
});

test.each([
  ['another id', 0x1235, soa],
  ['another name', 0x1234, { ...soa, name: 'b.example' }],
  ['another type', 0x1234, { ...soa, type: 'A' as const }],
])('ignores the response to another query: %s', (_name, id, question) => {
  expect(decodeResponse(zoneResponse, id, question)).toBeUndefined();
});

test('a returned query is not a response', () => {
  expect(decodeResponse(encodeQuestion(0x1234, soa), 0x1234, soa)).toBeUndefined();
});

test('an NSID that is not text is returned in hexadecimal', () => {
  const response = Buffer.from(zoneResponse);
  response[response.length - 1] = 0x07;
  expect(decodeResponse(response, 0x1234, soa)).toMatchObject({ nsid: '6e732e6c786407' });
});

test('a truncated response and random bytes cause a protocol error or no response', async () => {
  const read = (message: Buffer) => {
    try {
      const answer = decodeResponse(message, 0x1234, soa);
      return answer === undefined ? 'nothing' : 'an answer';
    } catch (error) {
      return codeOf(error);
    }
  };
  for (let length = 0; length < zoneResponse.length; length++)
    expect(read(zoneResponse.subarray(0, length))).toBe('protocol');
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 600 }), (random) => {
      const message = Buffer.concat([zoneResponse.subarray(0, 12), random]);
      expect(['nothing', 'an answer', 'protocol']).toContain(read(message));
    }),
  );
});
