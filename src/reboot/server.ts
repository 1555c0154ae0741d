import * as z from 'zod';
import { droppedConnection } from './api.ts';
import { asFailure, describeExit, Failure } from './attempts.ts';
import { readServer, readUptime } from './cluster.ts';
import type { Exit } from './host.ts';
import type { Run } from './run.ts';
import { hasNewerKernel, requireSameHost, runFor, SSH, SSH_ERROR } from './ssh.ts';
import type { Boot } from './steps.ts';

/** ssh has the same status for a lost connection and for one that it never had. */
const sshRefusal = /permission denied|host key|could not resolve|connect to host|authentication fail|exchange_identif/i;

const updateSchema = z.object({ state: z.object({ needs_reboot: z.boolean() }) });

/** The operating system of a member. */
export interface Server {
  /** The command or the request, for `--dry-run`. */
  readonly rebootAction: string;
  /** @throws if the reboot would reach another host. A command of the operator cannot be verified. */
  verify(): Promise<void>;
  needsReboot(): Promise<boolean>;
  readBoot(): Promise<Boot>;
  /** Returns the reason if the reboot is refused. Otherwise, only a new boot proves success. */
  reboot(): Promise<string | undefined>;
}

/** The commands of the operator have precedence. Otherwise IncusOS is reached through the API, and others by ssh. */
export async function openServer(run: Run, member: string): Promise<Server> {
  const { api, host, options } = run;
  const isIncusOs = (await readServer(api, member)).environment.os_name === 'IncusOS';
  const overSsh = (command: string) => (isIncusOs ? undefined : `${SSH} ${command}`);
  const rebootCommand = options.reboot ?? overSsh('reboot');
  const bootCommand =
    options['boot-id'] ?? (options.reboot ? undefined : overSsh('cat /proc/sys/kernel/random/boot_id'));
  const needsCommand = options['needs-reboot'] ?? overSsh('test -e /var/run/reboot-required');
  const rebootPath = `/os/1.0/system/:reboot?target=${member}`;
  const shell = (command: string) => runFor(host, member, command);
  const verify = async () => (isIncusOs || options.reboot ? undefined : requireSameHost(run, member));
  return {
    rebootAction: rebootCommand ?? `POST ${rebootPath}`,
    verify,
    async needsReboot() {
      if (!needsCommand)
        return (await api.get(`/os/1.0/system/update?target=${member}`, updateSchema)).state.needs_reboot;
      const exit = await shell(needsCommand);
      if (exit.status > 1) throw new Failure(describeExit(exit));
      if (exit.status === 0 || options['needs-reboot']) return exit.status === 0;
      await verify();
      return hasNewerKernel(run, member);
    },
    async readBoot() {
      if (!bootCommand) return { uptime: await readUptime(api.get, member), atMs: host.now() };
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
