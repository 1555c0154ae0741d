import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { rackwatch } from '../../cli/program.ts';
import { adapt, fromDocs, unit } from '../../docs/recipes.ts';
import { describeLab, run } from '../../support/labs/lab.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));

/** Paths of the programs on this machine. */
const localPaths = { '/usr/bin/node': process.execPath, '/opt/rackwatch/': root };

describeLab('systemd', () => {
  let folder: string;
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'rackwatch-unit-file-'));
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  /** Messages of systemd about a unit. Some mistakes only cause warnings. */
  const verify = (text: string) => {
    const file = join(folder, 'rackwatch.service');
    writeFileSync(file, text);
    return run('systemd-analyze', ['verify', '--man=no', '--recursive-errors=no', file]).catch(String);
  };

  test('systemd accepts the unit and finds its programs', async () => {
    expect(await verify(adapt(unit, localPaths))).toBe('');
  });

  test('systemd rates the exposure of the unit as low', async () => {
    const file = join(folder, 'exposed.service');
    writeFileSync(file, unit);
    const output = await run('systemd-analyze', ['security', '--offline=true', '--no-pager', file]);
    expect(Number(/exposure level .*: ([\d.]+)/.exec(output)?.[1])).toBeLessThan(2);
  });

  test.each([
    ['ProtectHome=', 'ProtectHomes=', /Unknown key/],
    ['/usr/bin/node', '/usr/bin/no-node', /no-node is not executable/],
  ])('systemd rejects the unit if %s is replaced by %s', async (correct, wrong, message) => {
    expect(await verify(adapt(unit, { [correct]: wrong }))).toMatch(message);
  });
});

test('the program accepts the command line of ExecStart', async () => {
  const command = fromDocs(/^ExecStart=\/usr\/bin\/node \/opt\/rackwatch\/dist\/main\.js (.+)$/m);
  const args = adapt(command, { '/etc/rackwatch/rackwatch.yaml': '/nowhere/rackwatch.yaml' }).split(' ');
  // An invalid command line has the exit code 2.
  expect(await rackwatch(...args)).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('/nowhere/rackwatch.yaml does not exist'),
  });
});

test('the configured key is the credential that the unit loads', () => {
  const [, name] = /^LoadCredential=(.+):/m.exec(unit) ?? [];
  expect(fromDocs(/Write `key_file: (\S+)` in the configuration/)).toBe(name);
});
