import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { fingerprintOfFile } from '../../../src/protocols/tls/fingerprint.ts';
import { eventually } from '../../support/eventually.ts';
import { incusLab, type Release } from '../../support/labs/incus.ts';
import { run } from '../../support/labs/lab.ts';
import { doctor, startRackwatch } from '../../support/labs/rackwatch.ts';
import { applyReadOnlyRecipe, commandsInManual, runOnServer } from '../../support/labs/read-only.ts';
import { runInit } from './run-init.ts';

const allowed = [200, 200, 200];
const refused = [403, 403, 403];

/** Undoes the limit of the previous test, and enrols a new certificate. */
async function enrol(release: Release, ...flags: readonly string[]) {
  const lab = incusLab(release);
  const shell = (commands: string) => runOnServer(release, 'm1', commands);
  await shell(commandsInManual('Undo the limit'));
  const token = await lab.incus('m1', 'config', 'trust', 'add', 'rackwatch', ...flags);
  const { file, folder } = await runInit({ token });
  const [certificate, key] = [join(folder, 'incus.crt'), join(folder, 'incus.key')];
  const config = { sources: { incus: { ...lab.source(), certificate, key_file: key, min_age: '0s', timeout: '30s' } } };
  const curl = (member: number, path: string, ...args: string[]) =>
    run('curl', [
      '-sk',
      '--cert',
      certificate,
      '--key',
      key,
      ...args,
      `https://10.197.${release}.1${member}:8443${path}`,
    ]);
  return {
    ...{ certificate, config, lab, shell },
    init: async () => (await runInit({ config: file })).output,
    advice: async () => (await doctor(config)).report.targets.flatMap(({ advice }) => advice).join('\n'),
    /** The HTTP status with which each member answers a change of an instance. */
    async write() {
      const patch = ['-X', 'PATCH', '-d', '{"config":{"user.note":"x"}}', '-o', '/dev/null', '-w', '%{http_code}'];
      const path = (member: number) => `/1.0/instances/n${release}-k${member}?project=web`;
      return (await Promise.all([1, 2, 3].map((member) => curl(member, path(member), ...patch)))).map(Number);
    },
  };
}

const printedCommands = (output: string): string => /rackwatch doctor:\n((?: {2}.*\n)+)/.exec(output)?.[1] ?? 'false';

/** Compares what `init` and `doctor` say about a certificate with what the running cluster lets it do. */
export function testReadOnlyRecipe(release: Release): void {
  test("after the manual's recipe, a write gets 403 until the limit is undone", async () => {
    const { advice, certificate, init, shell, write } = await enrol(release);
    expect([await write(), await advice()]).toEqual([allowed, expect.stringContaining('write access')]);
    await applyReadOnlyRecipe(release, 'm1', certificate);
    expect([await write(), await advice()]).toEqual([refused, expect.stringContaining('can only read')]);
    expect(await init()).toMatch(/can only read.*\n.*cannot tell a crash from a requested stop/);
    await shell(commandsInManual('Undo the limit'));
    expect(await write()).toEqual(allowed);
  });

  test('what the recipe withholds is listed as not monitored, and only another refusal is a fault', async () => {
    const { certificate, config, shell } = await enrol(release);
    await applyReadOnlyRecipe(release, 'm1', certificate);
    const { code, report } = await doctor(config);
    expect([report.missing, code]).toEqual([[], 0]);
    expect(JSON.stringify(report.not_verified)).toMatch(/the data of warnings.*may_stop/);
    const rackwatch = await startRackwatch(config);
    onTestFinished(async () => void (await rackwatch.stop()));
    const listFailing = async () => {
      await rackwatch.scrape();
      return (
        JSON.stringify(await rackwatch.verdict())
          .match(/the collector \S+ failed/g)
          ?.join() ?? ''
      );
    };
    await shell(
      `incus config set authorization.scriptlet="$(incus config get authorization.scriptlet | sed "s/'can_view_metrics', //; s/'can_view_resources', //")"`,
    );
    await eventually(async () => expect(await listFailing()).not.toBe(''), 2000);
    expect(await listFailing()).not.toContain('warnings');
  });

  test('without the routing key, the certificate is only called read-only where it is', async () => {
    const { advice, certificate, init, shell, write } = await enrol(release);
    const [scriptlet = ''] = commandsInManual('Read-only access on Incus').split(/^if /m);
    await shell(scriptlet.replace('FINGERPRINT', fingerprintOfFile(certificate)));
    if (release !== '6') {
      expect([await write(), await advice()]).toEqual([allowed, expect.stringContaining('still has write access')]);
      await shell(printedCommands(await init()));
    }
    expect([await write(), await advice()]).toEqual([refused, expect.stringContaining('can only read')]);
  });

  test.each([[[]], [['--restricted', '--projects', 'web']]])(
    'if the scriptlet names another certificate, init prints commands that work: %j',
    async (flags) => {
      const { advice, init, lab, shell, write } = await enrol(release, ...flags);
      await applyReadOnlyRecipe(release, 'm1', lab.source('untrusted').certificate);
      expect([await write(), await advice()]).toEqual([allowed, expect.stringMatching(/has write access|can change/)]);
      await shell(printedCommands(await init()));
      expect([await write(), await advice()]).toEqual([refused, expect.stringContaining('can only read')]);
    },
  );

  test('a restarted member still refuses a write', async () => {
    const { certificate, lab, write } = await enrol(release);
    await applyReadOnlyRecipe(release, 'm1', certificate);
    await lab.kill('m3');
    await lab.start();
    expect(await write()).toEqual(refused);
  });
}
