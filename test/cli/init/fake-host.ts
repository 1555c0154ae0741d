import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Host } from '../../../src/cli/host.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { createDebianRoot } from '../configure/folder.ts';

export const hostWithoutSystemd: Host = {
  root: '/nowhere',
  isRoot: true,
  serviceConfig: '/nowhere/rackwatch.yaml',
  run: (program) => Promise.reject(new Error(`${program} must not run`)),
  runVisibly: (program) => Promise.reject(new Error(`${program} must not run`)),
  get: (url) => Promise.reject(new Error(`${url} does not answer`)),
  asUser: (_name, work) => work(),
};

const ANY_ADDRESS = '0'.repeat(32);

/** A line of /proc/net/tcp6. */
export const listener = (port: number, user = 101, address = ANY_ADDRESS): string =>
  `   0: ${address}:${port.toString(16).toUpperCase()} ${ANY_ADDRESS}:0000 0A 00000000:00000000 00:00000000 00000000   ${user}        0 5113 1\n`;

/** Debian after the installation. Prometheus and Alertmanager fail to restart, so `init` never connects to their ports. */
export function createHost(root = createDebianRoot('0.25.0-1+b4')) {
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  };
  mkdirSync(join(root, 'run/systemd/system'), { recursive: true });
  write('lib/systemd/system/rackwatch.service', '');
  write('run/rackwatch/address', '127.0.0.1:9947');
  write('etc/passwd', 'prometheus:x:101:103::/var/lib/prometheus:/usr/sbin/nologin\n');
  write('proc/net/tcp6', listener(9090) + listener(9093) + listener(9094));
  const changes: string[] = [];
  const outputs: Record<string, string> = { stat: 'lxd', id: 'rackwatch lxd' };
  async function run(program: string, ...args: readonly string[]): Promise<string> {
    const command = [program, ...args].join(' ');
    if (/^usermod|^systemctl (?!show)/.test(command)) changes.push(command);
    if (command.includes('restart prometheus')) throw new Error('Job failed');
    return outputs[program] ?? '';
  }
  return { ...hostWithoutSystemd, root, serviceConfig: temporaryFile('rackwatch.yaml'), run, write, changes, outputs };
}
