import { execFileSync } from 'node:child_process';
import { chmodSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { checkConfig, loadConfig } from '../../../src/config/load.ts';
import { insights } from '../../../src/insights/index.ts';
import { sources } from '../../../src/sources/index.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { temporaryFolder } from '../../support/temporary.ts';

// OpenSSL and OpenSSH create the files, so the test is independent of the program.
const folder = temporaryFolder();
const at = (name: string) => join(folder, name);
const run = (program: string, ...args: string[]) => execFileSync(program, args, { cwd: folder, stdio: 'ignore' });
const ec = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:secp384r1', '-nodes'];
const make = (name: string, ...dates: string[]) =>
  run(
    'openssl',
    'req',
    '-x509',
    ...ec,
    ...dates,
    '-subj',
    `/CN=${name}`,
    '-keyout',
    `${name}.key`,
    '-out',
    `${name}.crt`,
  );

describeLab('key tools', () => {
  beforeAll(() => {
    make('own', '-days', '400');
    make('other', '-days', '400');
    make('short', '-days', '3');
    run('openssl', 'genrsa', '-out', 'rsa.key', '2048');
    run('openssl', 'pkcs8', '-topk8', '-in', 'own.key', '-out', 'locked.key', '-passout', 'pass:x');
    run('openssl', 'ec', '-in', 'own.key', '-aes256', '-passout', 'pass:x', '-out', 'locked-ec.key');
    run('openssl', 'req', '-new', '-key', 'own.key', '-subj', '/CN=own', '-out', 'own.csr');
    run('ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', 'ssh.key');
    run('ssh-keygen', '-q', '-t', 'ed25519', '-N', 'sesame', '-f', 'ssh-locked.key');
    writeFileSync(at('empty'), '\n');
    writeFileSync(at('password'), 'secret\n');
    for (const name of ['own', 'other', 'short', 'rsa', 'locked', 'locked-ec']) chmodSync(at(`${name}.key`), 0o600);
    chmodSync(at('password'), 0o600);
    writeFileSync(at('open.password'), 'secret\n');
    chmodSync(at('open.password'), 0o644);
  });

  function check(yaml: string, nowMs = Date.now()) {
    const file = at('rackwatch.yaml');
    writeFileSync(file, yaml);
    const { problems, warnings } = checkConfig(file, sources, insights, nowMs);
    const shorten = (lines: readonly string[]) => lines.map((line) => line.replaceAll(`${folder}/`, ''));
    return { problems: shorten(problems), warnings: shorten(warnings) };
  }

  const lxd = (certificate: string, key: string) =>
    `sources:\n  lxd:\n    endpoints: ["https://h:8443"]\n    certificate: ${at(certificate)}\n    key_file: ${at(key)}\n`;
  const router = (key: string) =>
    `sources:\n  frr:\n    routers:\n      - name: edge\n        ssh:\n          address: h\n          user: u\n          key_file: ${at(key)}\n          host_keys: ["ssh-ed25519 AAAA"]\n`;
  const bmc = (keys: string) =>
    `sources:\n  bmc:\n    targets:\n      - member: a\n        address: b\n        user: u\n        ${keys}\n`;

  /** Creates a file with this name and content. */
  function ceph(key: string, name: string, text: string): string {
    writeFileSync(at(name), text, { mode: 0o600 });
    return `sources:\n  ceph:\n    managers: ["http://h:9283"]\n    ${key}: ${at(name)}\n`;
  }

  const certificateAt = 'rackwatch.yaml:4:18: sources.lxd.certificate:';
  const keyAt = 'rackwatch.yaml:5:15: sources.lxd.key_file:';
  const locked = 'is protected by a passphrase: remove it with `openssl pkey` or `ssh-keygen -p`';

  test('explains the format of an address that is a URL or has a port', () => {
    const file = at('rackwatch.yaml');
    const login = `user: u, password_file: ${at('password')}`;
    writeFileSync(
      file,
      `sources:
  bmc: { targets: [{ member: a, address: "https://10.0.0.9", ${login} }] }
  switch: { targets: [{ name: sw, address: "10.0.0.1:161", ${login} }] }
`,
    );
    const { problems } = checkConfig(file, sources, insights);
    expect(problems.filter((line) => line.includes('not an address'))).toEqual([
      expect.stringMatching(/:2:\d+: sources\.bmc\.targets\.0\.address: not an address: write 10\.0\.0\.9$/),
      expect.stringMatching(/:3:\d+: sources\.switch\.targets\.0\.address: .* write 10\.0\.0\.1 and port: 161$/),
    ]);
  });

  test.each([
    ['nothing wrong', lxd('own.crt', 'own.key'), []],
    ['no such certificate', lxd('gone.crt', 'own.key'), [`${certificateAt} gone.crt does not exist`]],
    ['a folder', lxd('.', 'own.key'), [`${certificateAt} ${folder} is a folder, not a file`]],
    ['an empty certificate', lxd('empty', 'own.key'), [`${certificateAt} empty is empty`]],
    ['no PEM', lxd('password', 'own.key'), [`${certificateAt} password contains no certificate in PEM`]],
    [
      'a request',
      lxd('own.csr', 'own.key'),
      [`${certificateAt} own.csr contains a certificate request, not a certificate`],
    ],
    [
      'swapped',
      lxd('own.key', 'own.crt'),
      [
        `${certificateAt} own.key contains a private key, not a certificate`,
        `${keyAt} own.crt contains a certificate, not a private key`,
      ],
    ],
    ['a key of another', lxd('own.crt', 'other.key'), [`${keyAt} other.key is the key of another certificate`]],
    [
      'a key of another kind',
      lxd('own.crt', 'rsa.key'),
      [`${keyAt} rsa.key is the key of another certificate: the key is RSA, the certificate EC`],
    ],
    ['a passphrase, PKCS #8', lxd('own.crt', 'locked.key'), [`${keyAt} locked.key ${locked}`]],
    ["a passphrase in OpenSSL's old format", lxd('own.crt', 'locked-ec.key'), [`${keyAt} locked-ec.key ${locked}`]],
    ['a key of SSH', router('ssh.key'), []],
    [
      'a key of SSH with a passphrase',
      router('ssh-locked.key'),
      [`rackwatch.yaml:8:21: sources.frr.routers.0.ssh.key_file: ssh-locked.key ${locked}`],
    ],
    ['a password', bmc(`password_file: ${at('password')}`), []],
    [
      'an empty password',
      bmc(`password_file: ${at('empty')}`),
      ['rackwatch.yaml:7:24: sources.bmc.targets.0.password_file: empty is empty'],
    ],
    [
      'missing secrets of a switch',
      `sources:\n  switch:\n    targets:\n      - name: sw01\n        address: h\n        community_file: ${at('no')}\n        privacy_password_file: ${at('no')}\n`,
      [
        'rackwatch.yaml:6:25: sources.switch.targets.0.community_file: no does not exist',
        'rackwatch.yaml:7:32: sources.switch.targets.0.privacy_password_file: no does not exist',
      ],
    ],
    [
      'a variable that is not set',
      bmc('password: { env: RACKWATCH_TEST_NOT_SET }'),
      [
        'rackwatch.yaml:7:26: sources.bmc.targets.0.password.env: the environment variable RACKWATCH_TEST_NOT_SET is not set',
      ],
    ],
    [
      'a state file in a missing folder',
      `${bmc(`password_file: ${at('password')}`)}expectations: { state_file: ${at('no/state')} }\n`,
      ['rackwatch.yaml:8:29: expectations.state_file: no/state cannot be written: its folder does not exist'],
    ],
    [
      'a ceph.conf with its values in quotes',
      ceph('conf', 'quoted.conf', '[global]\nmon_host = "10.0.0.11, 10.0.0.12"\n'),
      [],
    ],
    [
      'a ceph.conf without monitors',
      ceph('conf', 'bare.conf', '[global]\nfsid = x\n'),
      [
        'rackwatch.yaml:4:11: sources.ceph.conf: bare.conf has no mon_host in [global]: list the monitors under monitors:',
      ],
    ],
    [
      'a ceph.conf with invalid monitors',
      ceph('conf', 'url.conf', '[global]\nmon_host = http://10.0.0.11/\n'),
      [
        expect.stringMatching(
          /^rackwatch.yaml:4:11: sources.ceph.conf: url.conf cannot be used: .*not the address of a monitor/,
        ),
      ],
    ],
    [
      'a keyring of another user',
      `${ceph('monitor_keyring', 'keyring', '[client.admin]\n')}    monitors: [10.0.0.11]\n`,
      [
        expect.stringMatching(
          /^rackwatch.yaml:4:22: sources.ceph.monitor_keyring: keyring cannot be used: .*no key for client.rackwatch/,
        ),
      ],
    ],
    [
      'errors that are only found by opening a source',
      'sources:\n  bmc:\n    targets:\n      - member: a\n        address: b\n        user: u\n',
      ['rackwatch.yaml:2:3: sources.bmc: BMC of a: password_file or password is missing'],
    ],
  ])('check: %s', (_name, yaml, problems) => {
    expect(check(yaml).problems).toEqual(problems);
  });

  const YEAR_MS = 365 * 86_400_000;

  test('an expired certificate is a problem, one that expires soon a warning', () => {
    expect(check(lxd('own.crt', 'own.key'), Date.now() + 2 * YEAR_MS)).toEqual({
      problems: [expect.stringMatching(/^rackwatch.yaml:4:18: sources.lxd.certificate: own.crt expired on 20\d\d-/)],
      warnings: [],
    });
    expect(check(lxd('own.crt', 'own.key'), Date.now() - YEAR_MS).problems).toEqual([
      expect.stringMatching(/own.crt is not valid before 20\d\d-\d\d-\d\d: check the clocks$/),
    ]);
    expect(check(lxd('short.crt', 'short.key'))).toEqual({
      problems: [],
      warnings: [expect.stringMatching(/short.crt expires on 20\d\d-\d\d-\d\d, in 2 days$/)],
    });
  });

  test('the dates of a pinned certificate do not matter', () => {
    const pinned = `${lxd('own.crt', 'own.key')}    server_certificate: ${at('short.crt')}\n`;
    expect(check(pinned, Date.now() + 30 * 86_400_000)).toEqual({ problems: [], warnings: [] });
  });

  test('a secret that all users can read is a warning', () => {
    expect(check(bmc(`password_file: ${at('open.password')}`))).toEqual({
      problems: [],
      warnings: [
        'rackwatch.yaml:7:24: sources.bmc.targets.0.password_file: open.password can be read by every user of this host: chmod 640 or 600',
      ],
    });
  });

  test('a secret with invisible characters is a warning', () => {
    const warningsOf = (text: string) => {
      writeFileSync(at('odd.password'), text, { mode: 0o600 });
      return check(bmc(`password_file: ${at('odd.password')}`)).warnings.map((line) => line.split('odd.password ')[1]);
    };
    expect(warningsOf('secret \r\n')).toEqual(['begins or ends with a space; the secret includes it']);
    expect(warningsOf('admin\nsecret\n')).toEqual(['has several lines; the secret includes all of them']);
    expect(warningsOf('\ufeffsecret\r\n\r\n')).toEqual([]);
  });

  test('a systemd credential takes precedence over the file next to the configuration', () => {
    const credentials = mkdtempSync(join(tmpdir(), 'rackwatch-'));
    writeFileSync(join(credentials, 'own.key'), readFileSync(at('own.key')), { mode: 0o600 });
    process.env['CREDENTIALS_DIRECTORY'] = credentials;
    try {
      const beside = 'sources: { lxd: { endpoints: ["https://h:1"], certificate: own.crt, key_file: own.key } }\n';
      expect(check(beside).problems).toEqual([]);
      const { sources: read } = loadConfig(at('rackwatch.yaml'), sources, insights);
      expect(read['lxd']).toMatchObject({ certificate: at('own.crt'), key_file: join(credentials, 'own.key') });
    } finally {
      delete process.env['CREDENTIALS_DIRECTORY'];
    }
  });

  test('relative paths start at the configuration file, whatever the working directory contains', () => {
    const lxdBeside =
      'sources:\n  lxd:\n    endpoints: ["https://h:8443"]\n    certificate: own.crt\n    key_file: own.key\n';
    const other = mkdtempSync(join(tmpdir(), 'rackwatch-'));
    const before = process.cwd();
    try {
      process.chdir(other);
      expect(check(lxdBeside)).toEqual({ problems: [], warnings: [] });
      const config = loadConfig(at('rackwatch.yaml'), sources, insights);
      expect(config.sources['lxd']).toMatchObject({ certificate: at('own.crt'), key_file: at('own.key') });
      expect(check(`${lxdBeside}expectations: { state_file: state.json }\n`).problems).toEqual([]);
      writeFileSync('own.key', 'not a key');
      expect(check(lxdBeside)).toEqual({ problems: [], warnings: [] });
    } finally {
      process.chdir(before);
    }
  });
});
