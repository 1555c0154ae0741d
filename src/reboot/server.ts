import * as z from 'zod';
import { droppedConnection } from './api.ts';
import { asFailure, describeExit, Failure, failWith, NotYet, SHORT_MS } from './attempts.ts';
import { readServer } from './cluster.ts';
import type { Exit } from './host.ts';
import type { Run } from './run.ts';
import type { Boot } from './steps.ts';

const SSH = 'ssh -o BatchMode=yes -o ConnectTimeout=10 "$1"';
const SSH_ERROR = 255;
/** ssh has the same status for a lost connection and for one that it never had. */
const sshRefusal = /permission denied|host key|could not resolve|connect to host|authentication fail|exchange_identif/i;

const stateSchema = z.object({ sysinfo: z.object({ uptime: z.number().positive() }) });
const updateSchema = z.object({ state: z.object({ needs_reboot: z.boolean() }) });

/** The operating system of a member. */
export interface Server {
  /** The command or the request, for `--dry-run`. */
  readonly rebootAction: string;
  needsReboot(): Promise<boolean>;
  readBoot(): Promise<Boot>;
  /** Returns the reason if the reboot is refused. Otherwise, only a new boot proves success. */
  reboot(): Promise<string | undefined>;
}

/** The commands of the operator have precedence. Otherwise IncusOS is reached through the API, and others by ssh. */
export async function openServer({ api, host, options }: Run, member: string): Promise<Server> {
  const isIncusOs = (await readServer(api, member)).environment.os_name === 'IncusOS';
  const overSsh = (command: string) => (isIncusOs ? undefined : `${SSH} ${command}`);
  const rebootCommand = options.reboot ?? overSsh('reboot');
  const bootCommand =
    options['boot-id'] ?? (options.reboot ? undefined : overSsh('cat /proc/sys/kernel/random/boot_id'));
  const needsCommand = options['needs-reboot'] ?? overSsh('test -e /var/run/reboot-required');
  const rebootPath = `/os/1.0/system/:reboot?target=${member}`;
  const shell = (command: string) => host.run(['sh', '-c', command, 'sh', member], SHORT_MS);
  return {
    rebootAction: rebootCommand ?? `POST ${rebootPath}`,
    async needsReboot() {
      if (!needsCommand)
        return (await api.get(`/os/1.0/system/update?target=${member}`, updateSchema)).state.needs_reboot;
      const exit = await shell(needsCommand);
      if (exit.status > 1) throw new Failure(describeExit(exit));
      return exit.status === 0;
    },
    async readBoot() {
      if (!bootCommand) {
        const { sysinfo } = await api.get(`/1.0/cluster/members/${member}/state`, stateSchema);
        return { uptime: sysinfo.uptime, atMs: host.now() };
      }
      const exit = await shell(bootCommand);
      if (exit.status !== 0 || exit.stdout.trim() === '') throw new Failure(describeExit(exit));
      return { id: exit.stdout.trim() };
    },
    async reboot() {
      if (rebootCommand) return findRefusal(await shell(rebootCommand));
      const result = await api.send('POST', rebootPath).catch(asFailure);
      return result instanceof Failure && !droppedConnection.test(result.message) ? result.message : undefined;
    },
  };
}

/** The shutdown often ends the connection or kills the command before it has returned. */
function findRefusal(exit: Exit): string | undefined {
  const text = describeExit(exit);
  if (exit.status === SSH_ERROR) return sshRefusal.test(text) ? text : undefined;
  return exit.status === 0 || exit.status > 128 || droppedConnection.test(text) ? undefined : text;
}

/** Proves before the evacuation that a new boot can be detected, and that it will not end this process. */
export async function checkBoot({ host }: Run, server: Server, member: string): Promise<void> {
  const boot = await server
    .readBoot()
    .catch(failWith(`cannot read the boot id or the uptime of ${member} (see --boot-id)`));
  if ('id' in boot && boot.id === host.bootId) throw ownHostFailure(member, 'has its boot id');
}

export const ownHostFailure = (member: string, evidence: string): Failure =>
  new Failure(
    `the reboot of ${member} would end this run: this host ${evidence}. Run it outside the cluster, or name the other members`,
  );

/** @throws NotYet while the server does not answer */
export const pollBoot = (server: Server): Promise<Boot> =>
  server.readBoot().catch((error: unknown) => {
    throw new NotYet(asFailure(error).message);
  });

export function isNewBoot(old: Boot, current: Boot): boolean {
  if ('id' in old && 'id' in current) return current.id !== old.id;
  if ('id' in old || 'id' in current) throw new Failure('use the same --reboot and --boot-id as the earlier run');
  // The first test needs no clock. The second one covers a server that had only just started before.
  return current.uptime < old.uptime || current.uptime < (current.atMs - old.atMs) / 1000;
}
