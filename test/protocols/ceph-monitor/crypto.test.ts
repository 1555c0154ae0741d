import { describe, expect, test } from 'vitest';
import {
  decryptAes256Cts,
  deriveEncryptionKey,
  deriveIntegrityKey,
} from '../../../src/protocols/ceph-monitor/aes256-cts.ts';
import { crc32c } from '../../../src/protocols/ceph-monitor/crc32c.ts';
import { parseKey, readKeyring, unseal, usages } from '../../../src/protocols/ceph-monitor/key.ts';
import { recordings } from './replay.ts';

const hex = (text: string): Buffer => Buffer.from(text, 'hex');

describe('aes256-cts-hmac-sha384-192, with the vectors of RFC 8009 appendix A', () => {
  const key = hex('6d404d37faf79f9df0d33568d320669800eb4836472ea8a026d16b7182460c52');

  test('derives the keys', () => {
    expect(deriveEncryptionKey(key, 2)).toEqual(
      hex('56ab22bee63d82d7bc5227f6773f8ea7a5eb1c825160c38312980c442e5c7e49'),
    );
    expect(deriveIntegrityKey(key, 2)).toEqual(hex('69b16514e3cd8e56b82010d5c73012b622c4d00ffc23ed1f'));
  });

  test.each([
    ['nothing', '', '41f53fa5bfe7026d91faf9be959195a058707273a96a40f0a01960621ac612748b9bbfbe7eb4ce3c'],
    [
      'less than a block',
      '000102030405',
      '4ed7b37c2bcac8f74f23c1cf07e62bc7b75fb3f637b9f559c7f664f69eab7b6092237526ea0d1f61cb20d69d10f2',
    ],
    [
      'a block',
      '000102030405060708090a0b0c0d0e0f',
      'bc47ffec7998eb91e8115cf8d19dac4bbbe2e163e87dd37f49beca92027764f68cf51f14d798c2273f35df574d1f932e40c4ff255b36a266',
    ],
    [
      'more than a block',
      '000102030405060708090a0b0c0d0e0f1011121314',
      '40013e2df58e8751957d2878bcd2d6fe101ccfd556cb1eae79db3c3ee86429f2b2a602ac86fef6ecb647d6295fae077a1feb517508d2c16b4192e01f62',
    ],
  ])('decrypts %s, unless a byte or the usage differs', (_, plain, encrypted) => {
    expect(decryptAes256Cts(key, 2, hex(encrypted))).toEqual(hex(plain));
    expect(decryptAes256Cts(key, 3, hex(encrypted))).toBeUndefined();
    expect(decryptAes256Cts(key, 2, hex(encrypted).subarray(1))).toBeUndefined();
    for (let offset = 0; offset < encrypted.length / 2; offset++) {
      const changed = hex(encrypted);
      changed[offset] = (changed[offset] as number) ^ 1;
      expect(decryptAes256Cts(key, 2, changed)).toBeUndefined();
    }
  });
});

test('the CRC-32C of the digits is the check value of the polynomial, before the final inversion', () => {
  expect((crc32c(Buffer.from('123456789'), 0xffffffff) ^ 0xffffffff) >>> 0).toBe(0xe3069283);
});

describe.each(recordings.filter(({ mode }) => mode === 'crc'))('a key of $release', ({ key: text }) => {
  const key = parseKey(text);

  test.each([0, 16, 32, 64])('rejects %i bytes that another key has encrypted', (length) => {
    expect(() => unseal(key, usages.sessionKey, Buffer.alloc(length, 7), 'a ticket')).toThrow(
      'a ticket was encrypted with another key',
    );
  });
});

describe('a keyring', () => {
  const [{ key: aes } = { key: '' }] = recordings;
  const keyring = `# made with an editor\n[client.admin]\n\tkey = AAAA\n\n[client.rackwatch]\n\tkey = ${aes}\n\tcaps mon = "allow r"\n`;

  test('returns the key of the entity', () => {
    expect(readKeyring(keyring, 'client.rackwatch').type).toBe('aes');
    expect(readKeyring(keyring.replaceAll('\n', '\r\n'), 'client.rackwatch').secret).toHaveLength(16);
  });

  test.each([`[client.rackwatch]\nkey = "${aes}"`, `[client.rackwatch] # read-only\nkey=${aes}`, `${aes}\n`])(
    'accepts the key with or without quotes, or alone',
    (text) => {
      expect(readKeyring(text, 'client.rackwatch')).toEqual(parseKey(aes));
    },
  );

  test.each([
    [
      'another entity',
      'client.other',
      keyring,
      'not_found',
      'the keyring has no key for client.other, only for client.admin, client.rackwatch',
    ],
    ['a truncated key', 'client.admin', keyring, 'protocol', 'key: truncated'],
    ['a key that is not base64', 'client.x', '[client.x]\nkey = hello, world', 'auth', 'the key is not base64'],
    [
      'an unknown type',
      'client.x',
      `[client.x]\nkey = ${Buffer.concat([Buffer.of(3, 0), Buffer.alloc(8), Buffer.of(1, 0, 9)]).toString('base64')}`,
      'unsupported',
      'unknown key type 3: only aes (1) and aes256k (2) are supported',
    ],
    [
      'a secret of the wrong length',
      'client.x',
      `[client.x]\nkey = ${Buffer.concat([Buffer.of(1, 0), Buffer.alloc(8), Buffer.of(1, 0, 9)]).toString('base64')}`,
      'protocol',
      'key: invalid length 1 for type aes',
    ],
  ])('%s has its own error, which does not contain the key', (_, entity, text, code, message) => {
    expect(() => readKeyring(text, entity)).toThrow(expect.objectContaining({ code, message }));
  });
});
