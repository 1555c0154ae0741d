import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { fingerprintOf } from '../../src/config/fingerprint.ts';
import { Secret } from '../../src/protocols/secret.ts';
import { temporaryFile } from '../support/temporary.ts';

test.each([
  ['a value', { min_age: 1 }, { min_age: 2 }],
  ['a secret', { password: new Secret(() => 'a') }, { password: new Secret(() => 'b') }],
  ['the host of a member', { members: new Map([['a', 'm1']]) }, { members: new Map([['b', 'm1']]) }],
])('a fingerprint changes with %s', (_, settings, changed) => {
  expect(fingerprintOf(settings)).toBe(fingerprintOf({ ...settings }));
  expect(fingerprintOf(settings)).not.toBe(fingerprintOf(changed));
});

test('a fingerprint only changes with the content of a file', () => {
  const file = temporaryFile('ca.pem');
  const print = () => fingerprintOf({ endpoints: [{ ca_file: file }], label: file });
  const absent = print();
  writeFileSync(file, 'one');
  const first = print();
  writeFileSync(file, 'one');
  expect([print() === first, first === absent]).toEqual([true, false]);
  writeFileSync(file, 'two');
  expect(print()).not.toBe(first);
});

test('an unreadable secret is not an error here', () => {
  const unread = new Secret(() => {
    throw new Error('not there');
  });
  expect(fingerprintOf({ password: unread })).toEqual(expect.any(String));
});
