import { BlockList, isIPv4 } from 'node:net';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { canonicalAddress, coveredBy, parsePrefix } from '../../../src/model/routing/prefix.ts';

test.each([
  ['10.1.2.3/24', '10.1.2.0/24'],
  ['203.0.113.53', '203.0.113.53/32'],
  [' 203.0.113.53/32 ', '203.0.113.53/32'],
  ['0.0.0.0/0', '0.0.0.0/0'],
  ['2001:DB8:0:0:1:0:0:1', '2001:db8::1:0:0:1/128'],
  ['2001:db8:0:1:1:1:1:1/128', '2001:db8:0:1:1:1:1:1/128'],
  ['2001:db8:100::1/64', '2001:db8:100::/64'],
  ['2001:db8::ffff/113', '2001:db8::8000/113'],
  ['::ffff:192.0.2.1', '::ffff:c000:201/128'],
  ['::/0', '::/0'],
  ['::1', '::1/128'],
])('%s is %s', (text, expected) => {
  expect(parsePrefix(text)?.text).toBe(expected);
});

test.each([
  '',
  '/24',
  'eth0',
  '10.0.0/24',
  '10.0.0.0/33',
  '10.0.0.0/',
  '10.0.0.0/-1',
  '10.0.0.0/8/8',
  '10.0.0.0/1e1',
  '::/129',
  ':::/64',
  'fe80::1%eth0',
])('%j is not a prefix', (text) => {
  expect(parsePrefix(text)).toBeUndefined();
});

test('an IPv6 address is formatted like in the URL standard, in whatever form it was written', async () => {
  await fc.assert(
    fc.property(fc.ipV6(), (address) => {
      expect(`[${canonicalAddress(address)}]`).toBe(new URL(`http://[${address}]/`).hostname);
    }),
    { numRuns: 1000 },
  );
});

test('an IPv4 address is not changed', async () => {
  await fc.assert(
    fc.property(fc.ipV4(), (address) => {
      expect(canonicalAddress(address)).toBe(address);
    }),
  );
});

test('a canonical prefix does not change, and no input makes the parser throw', async () => {
  const anything = fc.oneof(fc.string(), fc.stringMatching(/^[0-9a-fA-F:./%]{0,45}$/));
  await fc.assert(
    fc.property(anything, (text) => {
      const prefix = parsePrefix(text);
      expect(prefix === undefined || parsePrefix(prefix.text)?.text === prefix.text).toBe(true);
    }),
    { numRuns: 2000 },
  );
});

test('matches the same addresses as a block list of one family', async () => {
  const block = fc.oneof(
    fc.tuple(fc.ipV4(), fc.integer({ min: 0, max: 32 }), fc.constant('ipv4' as const)),
    fc.tuple(fc.ipV6(), fc.integer({ min: 0, max: 128 }), fc.constant('ipv6' as const)),
  );
  await fc.assert(
    fc.property(fc.array(block), fc.oneof(fc.ipV4(), fc.ipV6()), (blocks, address) => {
      const family = isIPv4(address) ? 'ipv4' : 'ipv6';
      const list = new BlockList();
      // A block list with both families matches IPv4 addresses as IPv6, unlike a router.
      for (const [net, length, its] of blocks) if (its === family) list.addSubnet(net, length, its);
      const isWithin = coveredBy(blocks.flatMap(([net, length]) => parsePrefix(`${net}/${length}`) ?? []));
      expect([parsePrefix(address)].some((prefix) => prefix && isWithin(prefix))).toBe(list.check(address, family));
    }),
    { numRuns: 1000 },
  );
});

test.each([
  ['203.0.113.0/24', true],
  ['203.0.113.64/26', true],
  ['203.0.112.0/23', false],
  ['203.0.114.1/32', false],
  ['2001:db8:17::/48', true],
  ['2001:db8::/32', false],
])('%s within 203.0.113.0/24 or 2001:db8:17::/48: %s', (text, expected) => {
  const isWithin = coveredBy(['203.0.113.0/24', '2001:db8:17::/48'].flatMap((text) => parsePrefix(text) ?? []));
  expect(isWithin(parsePrefix(text) as never)).toBe(expected);
});

test.each([
  ['::192.0.2.1', '::c000:201/128'],
  ['::ffff:192.0.2.1', '::ffff:c000:201/128'],
  ['127.1', undefined],
  ['0x7f.0.0.1', undefined],
])('the address %s is %s', (text, expected) => {
  expect(parsePrefix(text)?.text).toBe(expected);
});
