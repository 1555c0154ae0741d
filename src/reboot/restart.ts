import * as z from 'zod';
import { asFailure, Failure, failForNow, NotYet, retry } from './attempts.ts';
import { readServer, readUptime } from './cluster.ts';
import type { Run } from './run.ts';
import type { Server } from './server.ts';
import type { Boot, Daemon, Progress } from './steps.ts';

const processSchema = z.object({ environment: z.object({ server_pid: z.number().optional() }) });

/** A boot according to the host that the commands reach, and according to the API of the member. */
interface Sighting {
  readonly boot: Boot;
  readonly daemon: Daemon;
}

async function readDaemon({ api, host }: Run, member: string): Promise<Daemon> {
  const { environment } = await api.getOnce(`/1.0?target=${member}`, processSchema).catch(failForNow);
  const uptime = await readUptime(api.getOnce, member).catch(asFailure);
  return { pid: environment.server_pid, boot: uptime instanceof Failure ? undefined : { uptime, atMs: host.now() } };
}

/** The API is read last, so that its answer is not from before a new boot. @throws NotYet while either is silent */
export const readSighting = async (run: Run, server: Server, member: string): Promise<Sighting> => ({
  boot: await server.readBoot().catch(failForNow),
  daemon: await readDaemon(run, member),
});

/** False also if the options of the two runs identify a boot in different ways. */
function isNewBoot(old: Boot, current: Boot): boolean {
  if ('id' in old || 'id' in current) return 'id' in old && 'id' in current && current.id !== old.id;
  // The first test needs no clock. The second one covers a server that had only just started before.
  return current.uptime < old.uptime || current.uptime < (current.atMs - old.atMs) / 1000;
}

/** A daemon can get the same pid at each boot. An absence is the weakest evidence: a network can fail too. */
const isNewDaemon = (old: Daemon, current: Daemon, wasAbsent: boolean): boolean =>
  current.pid !== old.pid || (old.boot && current.boot ? isNewBoot(old.boot, current.boot) : wasAbsent);

/** A record of 0.5 has no daemon. */
export const hasRestarted = ({ boot, daemon }: Progress, current: Sighting, wasAbsent = false): boolean =>
  boot !== undefined && isNewBoot(boot, current.boot) && (!daemon || isNewDaemon(daemon, current.daemon, wasAbsent));

/** Waits for a new boot. Returns false if that is the boot of another host. */
export async function waitForRestart(run: Run, server: Server, progress: Progress): Promise<boolean> {
  const { api, host, options } = run;
  const { boot, member } = progress;
  const isSilent = async (path: string) => (await api.send('GET', path).catch(asFailure)) instanceof Failure;
  const absent = new Set<'member' | 'client'>();
  return retry(host, options.waitMs, async () => {
    if (await isSilent(`/1.0?target=${member}`)) absent.add((await isSilent('/1.0')) ? 'client' : 'member');
    const current = await readSighting(run, server, member);
    // A server still answers for some seconds after the command.
    if (!boot || !isNewBoot(boot, current.boot))
      throw new NotYet(`it has not restarted${options.reboot ? '. Check which host --reboot reaches' : ''}`);
    // All members seem absent while the server of the client reboots.
    const isServerOfClient = (await readServer(api)).environment.server_name === member;
    return hasRestarted(progress, current, absent.has(isServerOfClient ? 'client' : 'member'));
  });
}
