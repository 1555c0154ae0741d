import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run, script } from './lab.ts';
import { newerFolder } from './needs.ts';
import { stopPid } from './process.ts';

/** Incus 6.0.4 of Debian 13, 7.0.2 of its backports, and 7.5 of Debian's experimental. */
export type Release = '6' | '7' | '75';
/** Further clusters of Incus 6 and 7, with OVN. */
export type OvnClusterId = '106' | '107';
export type Member = 'm1' | 'm2' | 'm3';
/** `s1` is the standalone server. */
type Server = Member | 's1';

/** `mweb` has the type metrics and is restricted to the project web. `untrusted` is unknown to the server. */
export type CertificateKind = 'client' | 'metrics' | 'restricted' | 'mweb' | 'untrusted';

/** A cluster of three members with two containers each. */
export interface IncusLab {
  /** Configuration below `sources: incus:` with this certificate. */
  source(kind?: CertificateKind): { readonly certificate: string; readonly key_file: string };
  socket(server: Server): string;
  instances: readonly string[];
  /** Starts the cluster, or restarts its killed members. */
  start(): Promise<string>;
  /** Starts or restarts `s1`, which `stop` ends too. */
  startSingle(): Promise<string>;
  stop(): Promise<string>;
  /** Runs `incus` at the socket of a member. */
  incus(member: Member, ...args: string[]): Promise<string>;
  /** Runs a command line in which `incus` uses the socket of a server. */
  shell(server: Server, line: string): Promise<string>;
  /** The OVN databases of the cluster, without other daemons of OVN. */
  startOvn(): Promise<string>;
  /** Creates a port like that of an instance, with the result of a health check. */
  addBackend(subnet: string, address: string, port: number, status: string): Promise<string>;
  /** Starts to evacuate or restore a member without waiting for the end. */
  move(member: Member, action: 'evacuate' | 'restore'): Promise<string>;
  /** Kills the daemon. Its containers keep running. */
  kill(server: Server): Promise<void>;
  /** After SIGSTOP, a daemon accepts connections but does not answer. */
  signal(member: Member, signal: NodeJS.Signals): boolean;
  setLink(member: Member, state: 'up' | 'down'): Promise<string>;
}

export function incusLab(release: Release | OvnClusterId): IncusLab {
  const folder = join(newerFolder, `incus${release}`);
  const cli = fileURLToPath(new URL('newer/incus/cli.sh', import.meta.url));
  const incus = (member: Member, ...args: string[]) => run('bash', [cli, release, member, 'incus', '-q', ...args]);
  const area = 'newer/incus';
  const pidOf = (server: Server) => Number(readFileSync(join(folder, 'run', `${server}.pid`), 'utf8'));
  return {
    source: (kind = 'client') => ({
      endpoints: [`https://10.197.${release}.11:8443`, `https://10.197.${release}.12:8443`],
      certificate: join(folder, 'certs', `${kind}.crt`),
      key_file: join(folder, 'certs', `${kind}.key`),
      server_certificate: join(folder, 'm1', 'cluster.crt'),
    }),
    socket: (member) => join(folder, member, 'unix.socket'),
    instances: ['a1', 'a2', 'a3', 'k1', 'k2', 'k3'].map((name) => `n${release}-${name}`),
    start: () => script(area, 'up.sh', { args: [release, 'cluster'], timeoutMs: 300_000 }),
    startSingle: () => script(area, 'up.sh', { args: [release, 'single'], timeoutMs: 300_000 }),
    stop: () => script(area, 'down.sh', { args: [release] }),
    incus,
    shell: (server, line) => run('bash', [cli, release, server, 'bash', '-ec', line]),
    startOvn: () => script(area, 'ovn.sh', { args: [release] }),
    addBackend: (subnet, address, port, status) =>
      script(area, 'ovn.sh', { args: [release, 'backend', subnet, address, String(port), status] }),
    move: (member, action) =>
      incus('m1', 'query', '-X', 'POST', '-d', JSON.stringify({ action }), `/1.0/cluster/members/${member}/state`),
    kill: (member) => stopPid(pidOf(member), 'SIGKILL'),
    signal: (member, signal) => process.kill(pidOf(member), signal),
    setLink: (member, state) => run('ip', ['-n', `rwinc${release}-fab`, 'link', 'set', `v-${member}`, state]),
  };
}
