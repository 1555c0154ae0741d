import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { createIdentity } from '../../../src/self-signed.ts';
import { block, createKey, exampleConfig, fromDocs, unit } from '../../docs/recipes.ts';
import { packInto } from '../../packaging/checkout.ts';
import { describeLab, run, until } from '../../support/labs/lab.ts';
import { type Running, start } from '../../support/labs/process.ts';
import { expectPagesWithFiles } from '../../support/page-files.ts';
import { temporaryFolder } from '../../support/temporary.ts';

const scratch = fileURLToPath(new URL('../../support/labs/debian/scratch.sh', import.meta.url));
const UNIT_FILE = '/etc/systemd/system/rackwatch.service';
const DYNAMIC_USER = 61184;

const setting = (name: string): string => new RegExp(`^${name}=(.+)$`, 'm').exec(unit)?.[1] ?? '';
const [credential, keyFile] = setting('LoadCredential').split(':');

/** Starts the unit as systemd does. test/system/packaging/lxd-instance.test.ts runs it in a booted system. */
const startUnit = `export CREDENTIALS_DIRECTORY=/run/credentials RUNTIME_DIRECTORY=/run/${setting('RuntimeDirectory')}
install -d -o ${DYNAMIC_USER} $CREDENTIALS_DIRECTORY $RUNTIME_DIRECTORY /var/lib/${setting('StateDirectory')}
install -m 0400 -o ${DYNAMIC_USER} ${keyFile} $CREDENTIALS_DIRECTORY/${credential}
cd /
exec setpriv --reuid=${DYNAMIC_USER} --regid=${DYNAMIC_USER} --clear-groups ${setting('ExecStart')}`;

describeLab(['systemd', 'bundle', 'key tools'], () => {
  const folder = temporaryFolder();
  let host: Running;
  const enter = (commands: string) => [
    `--target=${host.pid}`,
    '--mount',
    '--net',
    `--wd=${folder}`,
    'sh',
    '-ec',
    commands,
  ];
  const onHost = (commands: string) => run('nsenter', enter(commands));

  beforeAll(async () => {
    host = start('scratch', 'bash', [scratch, process.execPath]);
    expect(await until(host.output, { what: 'the host is ready' })).toBe('ready\n');
    packInto(folder);
    writeFileSync(join(folder, 'rackwatch.service'), unit);
    writeFileSync(join(folder, 'rackwatch.yaml'), exampleConfig);
    writeFileSync(join(folder, 'cluster.crt'), createIdentity({ commonName: 'lxd', usage: 'server' }).certificate);
    await onHost(createKey + block('sh', /^install .* rackwatch\.service /m));
  });
  afterAll(() => host?.stop());

  test('systemd accepts the unit without a warning, finds its programs, and rates its exposure as low', async () => {
    expect(await onHost(`systemd-analyze verify --man=no --recursive-errors=no ${UNIT_FILE}`)).toBe('');
    const rating = await onHost(`systemd-analyze security --offline=true --no-pager ${UNIT_FILE}`);
    expect(Number(/exposure level .*: ([\d.]+)/.exec(rating)?.[1])).toBeLessThan(2);
  });

  test('the service reads its key, serves its pages, and passes the check of the timer', async () => {
    await onHost(startUnit.replace(' serve ', ' check --strict '));
    const service = start('unit', 'nsenter', enter(startUnit));
    onTestFinished(async () => void (await service.stop()));
    const get = (path: string) => onHost(`curl -fsS http://127.0.0.1:9947${path}`);
    await until(() => get('/-/healthy'), { what: 'the service answers', timeoutMs: 180_000 });
    await expectPagesWithFiles(get);
    expect(await onHost(fromDocs(/^ExecStart=(.*healthy\.js.*)$/m))).toBe('');
  });
});
