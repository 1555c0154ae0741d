import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { temporaryFolder } from '../../support/temporary.ts';

export const SECRET = 'hunter2';

/** One receiver of each kind. Pushover has no setting for its address. */
export const allReceivers = (base: string, smtp = '192.0.2.1:587') => [
  {
    mail: {
      to: ['ops@example.org'],
      from: 'rackwatch@example.org',
      server: smtp,
      tls: true,
      user: 'ops',
      password_file: 'secrets/word',
    },
  },
  { pagerduty: { routing_key_file: 'secrets/word', url: `${base}/pagerduty` } },
  { ntfy: { url_file: 'secrets/ntfy', token_file: 'secrets/word' } },
  { slack: { url_file: 'secrets/slack' } },
  { telegram: { token_file: 'secrets/word', chat_id: -100, url: `${base}/telegram` } },
  { discord: { url_file: 'secrets/discord' } },
  { pushover: { user_key_file: 'secrets/word', token_file: 'secrets/word' } },
  { webhook: { url_file: 'secrets/webhook', token_file: 'secrets/word' } },
  { heartbeat: { url_file: 'secrets/heartbeat' } },
];

/** `listen` for tests of `doctor`, which asks for a running rackwatch there. */
export const unusedAddress = '127.0.0.1:1';

/** A folder with a configuration and the secrets of `allReceivers`. */
export function createFolder(settings: object, base = 'https://192.0.2.1') {
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'secrets'));
  writeFileSync(join(folder, 'secrets/word'), `${SECRET}\n`, { mode: 0o600 });
  for (const name of ['ntfy', 'slack', 'discord', 'webhook', 'heartbeat'])
    writeFileSync(join(folder, 'secrets', name), `${base}/${name}/${SECRET}\n`, { mode: 0o600 });
  const file = join(folder, 'rackwatch.yaml');
  const common = {
    listen: '10.0.0.5:9947',
    login: 'none',
    links: { rackwatch: 'http://10.0.0.5:9947' },
    sources: { ceph: { managers: ['http://192.0.2.1:9283'] } },
  };
  const change = (values: object) => writeFileSync(file, stringify({ ...common, ...values }));
  change(settings);
  return { folder, file, change, read: (path: string) => readFileSync(join(folder, path), 'utf8') };
}

/** Writes a file and records its checksum, as the `configure` of another release would have. */
export function addWrittenFile(folder: string, path: string, text: string): void {
  const file = join(folder, '.checksums.json');
  const checksums = JSON.parse(readFileSync(file, 'utf8'));
  writeFileSync(file, JSON.stringify({ ...checksums, [path]: createHash('sha256').update(text).digest('hex') }));
  writeFileSync(join(folder, path), text);
}

/** Runs the commands that `configure --for existing` has printed for the folder `target`, on `standIn` instead. */
export function runCopyCommands(output: string, target: string, standIn: string): void {
  const commands = output
    .split('\n')
    .filter((line) => /^ {2}(sudo|grep|cp|install) /.test(line) && line.includes(target));
  execFileSync('sh', ['-ec', commands.join('\n').replaceAll('sudo ', '').replaceAll(target, standIn)]);
}

export const listFiles = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ name, parentPath }) => join(parentPath, name).slice(folder.length + 1));

/** A root with the packages of Debian, as dpkg records them. Their files in /etc are empty. */
export function createDebianRoot(alertmanagerVersion: string, prometheusVersion = '2.42.0+ds-5'): string {
  const root = temporaryFolder();
  const files = { prometheus: 'prometheus.yml', 'prometheus-alertmanager': 'alertmanager.yml' };
  for (const path of ['etc/default', 'etc/prometheus', 'var/lib/dpkg'])
    mkdirSync(join(root, path), { recursive: true });
  const records = Object.entries(files).map(([name, file]) => {
    const conffiles = [`/etc/default/${name}`, `/etc/prometheus/${file}`];
    for (const path of conffiles) writeFileSync(join(root, path), '');
    const checksums = conffiles.map((path) => ` ${path} d41d8cd98f00b204e9800998ecf8427e\n`).join('');
    const version = name === 'prometheus' ? prometheusVersion : alertmanagerVersion;
    return `Package: ${name}\nStatus: install ok installed\nVersion: ${version}\nConffiles:\n${checksums}`;
  });
  writeFileSync(join(root, 'var/lib/dpkg/status'), records.join('\n'));
  writeFileSync(join(root, 'etc/group'), `prometheus:x:${process.getgid?.()}:\n`);
  return root;
}

/** The receivers of these kinds. */
export const receiversOf = (kinds: readonly string[], base = 'https://192.0.2.1') =>
  allReceivers(base).filter((entry) => kinds.some((kind) => kind in entry));
