import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { loadConfig } from '../../src/config/load.ts';
import { sources } from '../../src/sources/index.ts';
import { temporaryFile } from '../support/temporary.ts';

const lines = (count: number, line: (index: number) => string) =>
  Array.from({ length: count }, (_, index) => `${line(index)}\n`).join('');

function load(text: string) {
  const file = temporaryFile('rackwatch.yaml');
  writeFileSync(file, text);
  return loadConfig(file, sources);
}

test.each([
  ['larger than the limit of 4 MiB', () => '#'.repeat(5 * 2 ** 20)],
  ['deeper than the limit of 64 levels', () => `hosts: ${'['.repeat(100_000)}`],
  ['deeper than the limit of 64 levels', () => `${'- '.repeat(100_000)}a`],
  ['more than the limit of 200000 values', () => `hosts: [${'a,'.repeat(300_000)}]`],
  ['more than the limit of 5000 keys', () => lines(100_000, (index) => `k${index}: 1`)],
])('a configuration is refused with its name: %s', (message, create) => {
  expect(() => load(create())).toThrow(new RegExp(`rackwatch\\.yaml.*${message}`));
});

test('a device without an end is refused', () => {
  expect(() => loadConfig('/dev/zero', sources)).toThrow('/dev/zero is larger than the limit');
});

test('a fleet of 2,000 BMCs is below the limits', () => {
  const targets = lines(2000, (index) => `      - { member: m${index}, address: bmc${index}.example.net }`);
  expect(
    load(`sources:\n  bmc:\n    defaults: { user: u, password_file: p }\n    targets:\n${targets}`).sources['bmc'],
  ).toBeDefined();
});
