import { expect, test } from 'vitest';
import { computeDsRecords, selectDsRecords } from '../../../src/protocols/dns/delegation.ts';

/** RFC 4034, section 5.4, and RFC 4509, section 2.3. */
const rsa =
  'AQOeiiR0GOMYkDshWoSKz9XzfwJr1AYtsmx3TGkJaNXVbfi/2pHm822aJ5iI9BMzNXxeYCmZDRD99WYwYqUSdjMmmAphXdvxegXd/M5+X7OrzKBaMbCVdFLUUh6DhweJBjEVv5f2wwjM9XzcnOf+EPbtG9DMBmADjFDc2w/rljwvFw==';
/** RFC 6605, section 6.2. */
const ecdsa =
  'xKYaNhWdGOfJ+nPrL8/arkwf2EY3MDJ+SErKivBVSum1w/egsXvSADtNJhyem5RCOpgQ6K8X1DRSEkrbYQ+OB+v8/uX45NBwY8rp65F6Glur8I/mlVNgF6W/qTI37m40';

test.each([
  ['dskey.example.com', 256, 5, rsa, '60485 5 1 2bb183af5f22588179a53b0a98631fad1a292118'],
  ['DSKEY.example.com.', 256, 5, rsa, '60485 5 2 d4b7d520e7bb5f0f67674a0cceb1e3e0614b93c4f9e99b8383f6a1e4469da50a'],
  [
    ...(['example.net', 257, 14, ecdsa] as const),
    '10771 14 4 72d7b62976ce06438e9c0bf319013cf801f09ecc84b8d7e9495f27e305c6a9b0563a9b5f4d288405c3008a946df983d6',
  ],
])('the DS records of a key of %s', (zone, flags, algorithm, key, expected) => {
  expect(computeDsRecords(zone, { flags, algorithm, key: Buffer.from(key, 'base64') })).toContain(expected);
});

const record = (digestType: number) => ({ keyTag: 1, algorithm: 13, digestType, digest: Buffer.of(digestType) });

test.each([
  ['SHA-1 alone', [1], ['1 13 1 01']],
  ['SHA-1 besides a better digest', [1, 2], ['1 13 2 02']],
  ['GOST, which no resolver supports', [3], []],
])('DS records that resolvers use: %s', (_name, digestTypes, expected) => {
  expect(selectDsRecords(digestTypes.map(record))).toEqual(expected);
});
