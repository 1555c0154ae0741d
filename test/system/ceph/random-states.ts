import * as fc from 'fast-check';
import { draw } from '../../support/draw.ts';
import { cephCommand, cephConf, cephJson, killDaemon, startDaemon } from '../../support/labs/ceph.ts';
import { run, until } from '../../support/labs/lab.ts';

const osds = ['0', '1', '2', '3', '4', '5'];
const changedPools = ['rbd_hdd', 'rbd_ssd'];

/** Changes the lab with three OSD hosts at random. It always keeps its quorum. */
export class RandomStates {
  readonly #numbers = draw(fc.nat(9999), 5000);
  readonly #stopped = new Set<string>();
  readonly #out = new Set<string>();

  /** Makes one change, and returns its description. */
  change(): Promise<string> {
    const toggleOsd = () => this.#toggleDaemon(`osd.${this.#pick(osds)}`);
    const resize = () => this.#resize(this.#pick(changedPools));
    return this.#pick([
      ...[toggleOsd, toggleOsd, resize, resize],
      () => this.#returnOsd(`osd.${this.#pick(osds)}`),
      () => this.#returnOsd(`osd.${this.#pick(osds)}`),
      () => this.#toggleOut(this.#pick(osds)),
      () =>
        this.#toggleDaemon(
          [...this.#stopped].find((name) => name.startsWith('mon')) ?? `mon.${this.#pick([...'abc'])}`,
        ),
      () => command('health', 'mute', this.#pick(['PG_DEGRADED', 'OSD_DOWN', 'MON_DOWN']), '--sticky'),
    ])();
  }

  /** Ends all faults except the mutes, and waits until all placement groups are clean. */
  async repair(): Promise<string> {
    for (const daemon of [...this.#stopped]) await this.#toggleDaemon(daemon);
    for (const osd of [...this.#out]) await this.#toggleOut(osd);
    for (const pool of changedPools) await setCopies(pool, 3, this.#pick([1, 2]));
    await untilClean();
    return 'repair';
  }

  #pick<T>(choices: readonly T[]): T {
    return choices[(this.#numbers.pop() as number) % choices.length] as T;
  }

  async #toggleDaemon(daemon: string): Promise<string> {
    const starts = this.#stopped.delete(daemon);
    if (starts) await startDaemon(daemon);
    else await killDaemon(daemon, 'SIGTERM');
    if (!starts) this.#stopped.add(daemon);
    await until(async () => (await isUp(daemon)) === starts, { what: `Ceph notices ${daemon}`, timeoutMs: 120_000 });
    return `${starts ? 'start' : 'stop'} ${daemon}`;
  }

  /** The OSD comes back after it has missed some writes. */
  async #returnOsd(osd: string): Promise<string> {
    if (!this.#stopped.has(osd)) await this.#toggleDaemon(osd);
    const options = ['write', '-b', '4096', '--max-objects', '48', '--no-cleanup'];
    // Writes to an inactive pool hang.
    const write = (pool: string) =>
      run('rados', ['-c', cephConf, '-p', pool, 'bench', '2', ...options], { timeoutMs: 5000 });
    await Promise.allSettled(changedPools.map(write));
    await this.#toggleDaemon(osd);
    return `return ${osd}`;
  }

  #toggleOut(osd: string): Promise<string> {
    if (this.#out.delete(osd)) return command('osd', 'in', osd);
    this.#out.add(osd);
    return command('osd', 'out', osd);
  }

  #resize(pool: string): Promise<string> {
    const size = this.#pick([2, 3]);
    return setCopies(pool, size, this.#pick([1, 2, size]));
  }
}

const command = (...args: string[]): Promise<string> => cephCommand(...args).then(() => args.join(' '));

export async function setCopies(pool: string, size: number, minSize: number): Promise<string> {
  await cephCommand('osd', 'pool', 'set', pool, 'size', String(size));
  await cephCommand('osd', 'pool', 'set', pool, 'min_size', String(minSize));
  return `${pool} has size ${size} and min_size ${minSize}`;
}

async function isUp(daemon: string): Promise<boolean> {
  const [kind, id = ''] = daemon.split('.');
  if (kind === 'mon') return (await cephJson<{ quorum_names: string[] }>('quorum_status')).quorum_names.includes(id);
  const map = await cephJson<{ osds: { osd: number; up: number }[] }>('osd', 'dump');
  return map.osds.some(({ osd, up }) => String(osd) === id && up === 1);
}

async function untilPgs(what: string, matches: (state: string) => boolean): Promise<void> {
  const doAllMatch = async () => {
    const { pgmap } = await cephJson<{ pgmap: { pgs_by_state: { state_name: string }[] } }>('status');
    return pgmap.pgs_by_state.every(({ state_name: state }) => matches(state));
  };
  await until(doAllMatch, { what: `all placement groups ${what}`, everyMs: 1000, timeoutMs: 180_000 });
}

export const untilClean = (): Promise<void> =>
  untilPgs('are clean', (state) => /^active\+clean(\+scrubbing.*)?$/.test(state));

export const untilPeered = (): Promise<void> => untilPgs('have peered', (state) => !/peering|activating/.test(state));
