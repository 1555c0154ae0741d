import {
  chmodSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { checkWritable, saveConfig } from '../../../src/cli/init/files.ts';
import { replaceFile } from '../../../src/cli/replace-file.ts';
import { temporaryFile } from '../../support/temporary.ts';

test('an existing file keeps its permissions and its symbolic link', () => {
  const file = temporaryFile('rackwatch.yaml');
  writeFileSync(file, 'old');
  chmodSync(file, 0o640);
  const link = temporaryFile('link.yaml');
  symlinkSync(file, link);
  checkWritable(link);
  replaceFile(link, 'new');
  expect([readFileSync(file, 'utf8'), statSync(file).mode & 0o777]).toEqual(['new', 0o640]);
  expect(lstatSync(link).isSymbolicLink()).toBe(true);
  expect(readdirSync(dirname(file))).toEqual(['rackwatch.yaml']);
});

test.each([
  ['probes', { targets: ['a.example.net', 'b.example.org'].map((host) => ({ url: `https://${host}/`, from: 'web' })) }],
  ['frr', { routers: [{ name: 'frr1', lxd: { instance: 'frr1' } }] }],
  ['haproxy', { instances: [{ name: 'haproxy*' }] }],
])("a source %s that uses the cluster's connection is saved", (name, settings) => {
  const file = temporaryFile('rackwatch.yaml');
  const text = JSON.stringify({ sources: { incus: { endpoints: ['unix:///run/incus.socket'] }, [name]: settings } });
  saveConfig(file, text);
  expect(readFileSync(file, 'utf8')).toBe(text);
});

test('a failed replacement leaves no files behind', () => {
  const folder = temporaryFile('folder');
  mkdirSync(folder);
  expect(() => checkWritable(folder)).toThrow(`${folder} cannot be written: it is not a regular file`);
  expect(() => replaceFile(folder, 'new')).toThrow();
  expect(readdirSync(dirname(folder))).toEqual(['folder']);
});
