import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { z } from 'zod';
import {
  checkAccess,
  identityKeys,
  loadHttpOptions,
  passwordKeys,
  serverTrustKeys,
  tokenKeys,
} from '../../src/config/http-access.ts';
import { temporaryFile } from '../support/temporary.ts';

const schema = z
  .strictObject({ ...serverTrustKeys, ...identityKeys, ...passwordKeys, ...tokenKeys })
  .superRefine(checkAccess);

const fingerprint = 'ab'.repeat(32);

test.each([
  [{ certificate: 'a' }, 'certificate', 'certificate and key_file must be set together'],
  [{ key_file: 'a' }, 'certificate', 'certificate and key_file must be set together'],
  [
    { ca_file: 'a', server_fingerprint: fingerprint },
    'server_fingerprint',
    'ca_file and server_fingerprint are mutually exclusive',
  ],
  [{ server_fingerprint: 'ab:cd' }, 'server_fingerprint', 'not a SHA-256 fingerprint'],
  [{ user: 'me' }, 'user', 'user and a password (password_file or password) must be set together'],
  [{ password_file: 'f' }, 'user', 'user and a password (password_file or password) must be set together'],
  [{ token_file: 'f', token: { env: 'T' } }, 'token', 'token_file and token are mutually exclusive'],
  [{ user: 'me', password_file: 'f', token_file: 'g' }, 'token_file', 'a password and a token are mutually exclusive'],
])('rejects %j', (config, key, message) => {
  const { error } = schema.safeParse(config);
  expect(error?.issues).toMatchObject([{ path: [key], message }]);
});

test('a password or token is read for each request and never printed', () => {
  const file = temporaryFile('password');
  writeFileSync(file, 'one\n');
  const login = schema.parse({ user: 'me', password_file: file, server_fingerprint: fingerprint });
  const { authorization, pin } = loadHttpOptions(login);
  expect(pin).toBe(fingerprint);
  expect(authorization?.()).toBe(`Basic ${Buffer.from('me:one').toString('base64')}`);
  writeFileSync(file, 'two\n');
  expect(authorization?.()).toBe(`Basic ${Buffer.from('me:two').toString('base64')}`);
  expect(loadHttpOptions(schema.parse({ token_file: file })).authorization?.()).toBe('Bearer two');
  expect(JSON.stringify(login)).not.toContain('two');
});

test('without credentials there is no header', () => {
  expect(loadHttpOptions(schema.parse({}))).toEqual({ identity: undefined, ca: undefined, pin: undefined });
});

test('names an unreadable file and an invalid certificate', () => {
  const file = temporaryFile('pem');
  writeFileSync(file, 'hello');
  expect(() => loadHttpOptions(schema.parse({ server_certificate: file }))).toThrow(
    `${file}: not a certificate in PEM`,
  );
  expect(() => loadHttpOptions(schema.parse({ ca_file: `${file}.gone` }))).toThrow(`${file}.gone`);
});
