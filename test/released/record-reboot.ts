import type { Host } from '../../src/reboot/host.ts';
import { FakeCluster } from '../reboot/fake-cluster.ts';
import { fakeHost } from '../reboot/fake-host.ts';
import { ORIGIN, POWER } from '../reboot/fake-maintenance.ts';
import type { Load } from './modules.ts';

/** What a killed `rackwatch-reboot` leaves: `profiles` and `config` are its data, and the rest is the fake cluster. */
export interface Interruption extends Pick<FakeCluster, 'config' | 'instances' | 'members' | 'noout' | 'nowMs'> {
  readonly profiles: Readonly<Record<string, Record<string, string>>>;
}

/** No fake host of a test has this id, so the recorded run has ended. */
const PID = 4_000_000;
/** With a command of its own, a run identifies the boot by the uptime. */
const REBOOT = 'ssh -o BatchMode=yes -o ConnectTimeout=10 "$1" reboot';

export function restoreCluster(interruption: Interruption): FakeCluster {
  const { profiles, ...fields } = structuredClone(interruption);
  // The fake cluster of 7193db1 lacked these keys of the server.
  for (const { config, home, location, status } of fields.instances) {
    config[POWER] ??= status.toUpperCase();
    if (location !== home) config[ORIGIN] ??= home;
  }
  return Object.assign(new FakeCluster(), fields, { profiles: new Map(Object.entries(profiles)) });
}

/** Runs the command of a release. Returns the cluster after each change of a profile, while it has any. */
async function watchRun(load: Load, cluster: FakeCluster, args: readonly string[], pid = PID) {
  const states: Interruption[] = [];
  const host: Host = {
    ...fakeHost(cluster),
    pid,
    startOf: (other) => (other === pid ? `start-${pid}` : undefined),
    async run(command) {
      const [program, , script = '', , member = ''] = command;
      const exit = cluster.run(program === 'sh' ? script.replace('"$1"', member).split(' ') : command);
      const { config, instances, members, noout, nowMs } = cluster;
      const profiles = Object.fromEntries(cluster.profiles);
      if (cluster.profiles.size > 0 && /-X (?!GET).*\/profiles/.test(command.join(' ')))
        states.push(structuredClone({ profiles, config, noout, nowMs, members, instances }));
      return exit;
    },
  };
  const lines: string[] = [];
  const print = (line: string) => void lines.push(line);
  const { runCommand } = await load('reboot/command');
  if ((await runCommand(args, host, { info: print, warn: print, error: print })) !== 0)
    throw new Error(`rackwatch-reboot ${args.join(' ')} failed:\n${lines.join('\n')}`);
  return states;
}

/** The lock and the record at each step, with both kinds of boot, and the claim on an abandoned lock. */
export async function recordReboot(load: Load): Promise<readonly Interruption[]> {
  const isBeforeReboot = ({ profiles }: Interruption) =>
    profiles['rackwatch-reboot-record']?.['user.rackwatch.reboot']?.includes('"step":"reboot"');
  const steps = await watchRun(load, Object.assign(new FakeCluster(), { refusesEarlyRestore: true }), ['a']);
  const byUptime = await watchRun(load, new FakeCluster(), ['--reboot', REBOOT, 'a']);
  const abandoned = restoreCluster(steps.find(isBeforeReboot) as Interruption);
  const takeover = await watchRun(load, abandoned, ['--resume'], PID + 1);
  return [...steps, ...byUptime.filter(isBeforeReboot), ...takeover.slice(0, 1)];
}
