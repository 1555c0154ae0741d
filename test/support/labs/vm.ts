import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { labRoot, logFolder, run } from './lab.ts';
import { slowdown } from './slowdown.ts';

export type Daemon = 'incus' | 'lxd';

/** The emulated server abydos with the virtual machine vm1. `vm/up.sh` describes the lab. */
export interface VmLab {
  readonly daemon: Daemon;
  /** Is deleted with the lab. */
  readonly folder: string;
  /** All addresses of the lab only exist in this network namespace. */
  readonly namespace: string;
  /** Configuration below `sources: DAEMON:`. */
  readonly source: object;
  isReady(): boolean;
  start(): Promise<string>;
  stop(): Promise<string>;
  /** Runs `incus` or `lxc`. */
  cli(...args: readonly string[]): Promise<string>;
  inServer(shellCommand: string): Promise<string>;
  /** Needs neither the daemon nor the agent. */
  inGuest(shellCommand: string): Promise<string>;
}

export function vmLab(daemon: Daemon): VmLab {
  const state = join(labRoot, 'vm', daemon, 'state');
  const commandOf = (script: string) => [fileURLToPath(new URL(`vm/${script}`, import.meta.url)), daemon];
  const timeoutMs = 1_500_000 * slowdown;
  const lab = (...args: readonly string[]) => run('bash', [...commandOf('run.sh'), ...args], { timeoutMs });
  return {
    daemon,
    folder: state,
    namespace: `rwv-${daemon}`,
    source: {
      endpoints: ['https://10.78.0.11:8443'],
      certificate: join(state, 'client', 'client.crt'),
      key_file: join(state, 'client', 'client.key'),
      server_certificate: join(state, 'client', 'servercerts', 'abydos.crt'),
      // The server has one emulated CPU, which it shares with the machine.
      timeout: '90s',
      stale_after: '5m',
    },
    isReady: () => existsSync(join(state, 'ready')),
    start: () => run('bash', commandOf('up.sh'), { timeoutMs, log: join(logFolder, `vm-${daemon}-up.sh.log`) }),
    stop: () => run('bash', commandOf('down.sh')),
    cli: (...args) => lab('cli', ...args),
    inServer: (shellCommand) => lab('server', shellCommand),
    inGuest: (shellCommand) => lab('guest', shellCommand),
  };
}
