import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run } from './lab.ts';
import type { CertificateKind } from './lxd.ts';
import { newerFolder } from './needs.ts';
import { stopPid } from './process.ts';

const folder = join(newerFolder, 'lxd13');

/** Does not use `script`, because the other LXD lab can write to the same log file. */
const runScript = (name: string, ...args: string[]): Promise<string> =>
  run('bash', [fileURLToPath(new URL(`lxd/${name}`, import.meta.url)), ...args], {
    env: { DEBIAN: '13' },
    timeoutMs: 300_000,
  });

export type Member = 'm1' | 'm2';

const url = (member: Member): string => `https://10.199.13.1${member.slice(1)}:8443`;

/** Configuration below `sources: lxd:` for LXD of Debian 13 with this certificate. */
export const newerSource = (kind: CertificateKind = 'client') => ({
  endpoints: [url('m1'), url('m2')],
  certificate: join(folder, 'certs', `${kind}.crt`),
  key_file: join(folder, 'certs', `${kind}.key`),
  server_certificate: join(folder, 'm1', 'cluster.crt'),
});

/**
 * A cluster of two members with two containers each: d13-a1 and d13-k1 on m1, of which d13-k1 is in the project web,
 * and so on.
 */
export const startNewer = (): Promise<string> => runScript('cluster.sh');

export const stopNewer = (): Promise<string> => runScript('down.sh', 'cluster');

/** Runs `lxc` at the member's own socket. */
export const newerLxc = (member: Member, ...args: string[]): Promise<string> =>
  run('lxc', ['-q', ...args], { env: { LXD_DIR: join(folder, member) } });

/** Metrics of the member. */
export const newerMetrics = (member: Member): Promise<string> =>
  run('curl', ['-sS', '--unix-socket', join(folder, member, 'unix.socket'), 'http://lxd/1.0/metrics']);

/** Kills the daemon. Its containers keep running. */
export const killNewer = (member: Member): Promise<void> =>
  stopPid(Number(readFileSync(join(folder, 'run', `${member}.pid`), 'utf8')), 'SIGKILL');
