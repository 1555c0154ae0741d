import { hash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeLab, run, until } from '../../support/labs/lab.ts';
import { type Running, start } from '../../support/labs/process.ts';
import { temporaryFolder } from '../../support/temporary.ts';
import { labs } from './runs.ts';

/** A package that enables its service, and notes whether it may start it. Returns its entry for the index. */
async function buildPackage(archive: string, name: string, version: number, depends = 'dpkg'): Promise<string> {
  const folder = join(temporaryFolder(), name);
  const control = `Package: ${name}\nSource: lab\nVersion: ${version}\nDepends: ${depends}\nArchitecture: all\nMaintainer: lab\nDescription: lab\n`;
  const files = {
    'DEBIAN/control': control,
    'DEBIAN/postinst': `#!/bin/sh\ndeb-systemd-helper enable ${name}.service\npolicy-rc.d; echo $? >/run/${name}\n`,
    [`lib/systemd/system/${name}.service`]: `[Install]\nWantedBy=multi-user.target\nAlias=${name}-alias.service\n`,
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
  }
  const file = `${name}_${version}.deb`;
  await run('dpkg-deb', ['--build', folder, join(archive, file)]);
  const bytes = readFileSync(join(archive, file));
  return `${control}Filename: ./${file}\nSize: ${bytes.length}\nSHA256: ${hash('sha256', bytes)}\n`;
}

/** The real apt with a local archive, on a host whose changes end with the test. */
describeLab('installer', () => {
  let host: Running;
  const inside = (commands: string) =>
    run('nsenter', [
      '--target',
      `${host.pid}`,
      '--mount',
      '--net',
      'sh',
      '-ec',
      commands,
      join(labs, 'add-packages.sh'),
    ]);
  const listVersions = () => inside("dpkg-query -W 'lab-*'");

  beforeAll(async () => {
    const archive = temporaryFolder();
    const entries = await Promise.all([
      buildPackage(archive, 'lab-old', 1),
      buildPackage(archive, 'lab-old', 2),
      buildPackage(archive, 'lab-new', 2, 'lab-old'),
      buildPackage(archive, 'lab-demanding', 2, 'lab-old (>= 2)'),
    ]);
    writeFileSync(join(archive, 'Packages'), entries.join('\n'));
    host = start('scratch', 'bash', [join(labs, 'debian/scratch.sh')]);
    await until(() => host.output().includes('ready'), { what: 'the host' });
    await inside(`mkdir /run/lock; rm -f /etc/apt/sources.list.d/* /usr/sbin/policy-rc.d
      echo 'deb [trusted=yes] copy:${archive} ./' >/etc/apt/sources.list
      dpkg --install ${archive}/lab-old_1.deb`);
  });

  afterAll(() => host?.stop());

  test('installs nothing if a package needs an upgrade, and names it', async () => {
    await expect(inside('"$0" lab-new lab-demanding')).rejects.toThrow(/lab-old \(>= 2\).*Nothing was installed/s);
    expect(await listVersions()).toBe('lab-old\t1\n');
  });

  test('adds a package whose service is neither started nor enabled, and leaves an installed one as it is', async () => {
    await inside('"$0" lab-old lab-new');
    expect(await listVersions()).toBe('lab-new\t2\nlab-old\t1\n');
    expect(await inside('systemctl --root / is-enabled lab-old lab-new')).toBe('enabled\ndisabled\n');
    expect(await inside('cat /run/lab-new; find /usr/sbin -name policy-rc.d')).toBe('101\n');
  });
});
