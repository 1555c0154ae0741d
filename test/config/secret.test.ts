import { writeFileSync } from 'node:fs';
import { format } from 'node:util';
import { expect, test } from 'vitest';
import { secretEnv, secretFile } from '../../src/config/secret.ts';
import { Secret } from '../../src/protocols/secret.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import { temporaryFile } from '../support/temporary.ts';

test('no output function shows the value', () => {
  const secret = new Secret(() => 'hunter2');
  const printed = [String(secret), `${secret}`, JSON.stringify({ secret }), format('%o %s %j', secret, secret, secret)];
  expect(printed.join()).not.toContain('hunter2');
  expect(printed.join()).toContain('<secret>');
  expect(secret.reveal()).toBe('hunter2');
});

test('a file is read for each use, without empty lines at its end', () => {
  const file = temporaryFile('password');
  writeFileSync(file, 'one\n');
  const secret = secretFile().parse(file);
  expect(secret.reveal()).toBe('one');
  writeFileSync(file, 'two\n\n');
  expect(secret.reveal()).toBe('two');
});

test.each([
  ['a byte order mark and CRLF', '\ufeffsecret\r\n', 'secret'],
  ['a carriage return alone', 'secret\r', 'secret'],
  ['a line of spaces at the end', 'secret\n  \n', 'secret'],
  ['leading, inner and trailing spaces', ' se cret \n', ' se cret '],
  ['letters beyond ASCII', 'Käse\n', 'Käse'],
])('a secret with %s', (_what, text, expected) => {
  const file = temporaryFile('password');
  writeFileSync(file, text);
  expect(secretFile().parse(file).reveal()).toBe(expected);
});

test.each([
  ['UTF-16', Buffer.from('\ufeffsecret', 'utf16le')],
  ['UTF-16 without a mark', Buffer.from('secret', 'utf16le')],
  ['Latin-1', Buffer.from('Käse', 'latin1')],
])('rejects a secret in %s', (_what, bytes) => {
  const file = temporaryFile('password');
  writeFileSync(file, bytes);
  expect(() => secretFile().parse(file).reveal()).toThrow(`${file} is not a text file, or is not saved as UTF-8`);
});

test('the environment is read on demand, and a missing variable is named', () => {
  const secret = secretEnv().parse({ env: 'RACKWATCH_TEST_SECRET' });
  expect(() => secret.reveal()).toThrow('the environment variable RACKWATCH_TEST_SECRET is not set');
  process.env['RACKWATCH_TEST_SECRET'] = 'value';
  expect(secret.reveal()).toBe('value');
  process.env['RACKWATCH_TEST_SECRET'] = 'with the line end of its file\r\n';
  expect(secret.reveal()).toBe('with the line end of its file');
  delete process.env['RACKWATCH_TEST_SECRET'];
  expect(secretEnv().safeParse({ env: '$HOME' }).success).toBe(false);
});

test('the log redacts the values of secret fields, also nested ones', () => {
  const lines: string[] = [];
  const log = createLogger('info', { write: (line) => void lines.push(line) });
  log.info({ password: 'hunter2', target: { token: 'hunter2', tls: { key: 'hunter2' } } }, 'careless');
  expect(lines.join()).toContain('careless');
  expect(lines.join()).not.toContain('hunter2');
});
