import { codeOf } from '../../../engine/errors.ts';
import { type Memory, rememberNames } from '../../../engine/memory.ts';
import type { Collector } from '../../../engine/source.ts';
import { Database } from '../../../protocols/ovsdb/database.ts';
import type { Replica } from '../../../protocols/ovsdb/replica.ts';
import { dictionary, maybeText, numbers, text, texts } from '../../../protocols/ovsdb/tables.ts';
import { connect, parseRemote, serverOf, type TlsFiles } from '../../../protocols/ovsdb/transport.ts';
import { runUnixctl, stateAfterError } from '../../../protocols/ovsdb/unixctl.ts';
import type { OvnSettings } from '../config.ts';
import type { ControllerState, OvnFacts, VswitchFacts } from '../facts.ts';
import { type Datapath, parseComputations, parseDatapaths, parseFlowLimits } from './status.ts';

const ANSWERED_SOCKET = 'answered_socket';

/** Monitored columns of the Open_vSwitch database (ovs-vswitchd.conf.db(5)) on each chassis. */
export const vswitchTables = {
  Open_vSwitch: { columns: { ovs_version: maybeText, external_ids: dictionary } },
  Bridge: { columns: { name: text, ports: texts } },
  Port: { columns: { interfaces: texts, external_ids: dictionary } },
  Interface: {
    columns: {
      name: text,
      type: text,
      error: maybeText,
      admin_state: maybeText,
      link_state: maybeText,
      bfd_status: dictionary,
      statistics: numbers,
      external_ids: dictionary,
    },
  },
} as const;

export type Vswitch = Replica<typeof vswitchTables>;

interface VswitchOptions {
  readonly member: string;
  readonly database: string;
  readonly tls: TlsFiles | undefined;
  readonly answerTimeoutMs: number;
  readonly maxMessageBytes: number;
  /** Control sockets of ovs-vswitchd and ovn-controller. Only set if rackwatch runs on this member. */
  readonly vswitchd: string | undefined;
  readonly controller: string | undefined;
  /** Looks up a chassis in the southbound database by its system-id. Returns undefined if it is not found. */
  readonly findPeer: (chassis: string, signal: AbortSignal) => Promise<ChassisPeer | undefined>;
  /** The internal version of the active ovn-northd, such as `25.03.0-20.41.0-77.6`. */
  readonly readNorthdVersion: (signal: AbortSignal) => Promise<string | undefined>;
}

interface ChassisPeer {
  readonly member: string;
  /** True if a newer chassis has replaced this one on the same host. Tunnels to a stale chassis do not work. */
  readonly isStale: boolean;
}

interface VswitchdStatus {
  readonly datapaths: readonly Datapath[];
  readonly problem?: VswitchFacts['vswitchd'];
}

export type VswitchCollector = Collector<VswitchClient, OvnFacts, OvnSettings>;

/** Reads Open vSwitch and ovn-controller of one member. */
export class VswitchClient {
  readonly member: string;
  readonly findPeer: VswitchOptions['findPeer'];
  readonly #options: VswitchOptions;
  readonly #database: Database<typeof vswitchTables>;

  constructor(options: VswitchOptions) {
    const { answerTimeoutMs, database, maxMessageBytes, member, tls } = options;
    const remote = parseRemote(database);
    this.member = member;
    this.findPeer = options.findPeer;
    this.#options = options;
    this.#database = new Database({
      database: 'Open_vSwitch',
      specs: vswitchTables,
      servers: [{ server: serverOf(database), connect: (signal) => connect(remote, tls, signal) }],
      answerTimeoutMs,
      maxMessageBytes,
    });
  }

  /** @throws SourceError in the same cases as `Database.read`. */
  read(signal: AbortSignal): Promise<Vswitch> {
    return this.#database.read(signal);
  }

  async readVersion(signal: AbortSignal): Promise<string | undefined> {
    const [row] = (await this.read(signal)).table('Open_vSwitch').rows.values();
    return row?.ovs_version;
  }

  /** Returns undefined if the control socket of ovs-vswitchd is not configured. */
  async readVswitchd(signal: AbortSignal, memory: Memory): Promise<VswitchdStatus | undefined> {
    const { vswitchd } = this.#options;
    if (vswitchd === undefined) return undefined;
    let upcalls: string;
    try {
      // Only this command tests whether the daemon runs. The others take long on a busy host.
      upcalls = await this.#runControl(vswitchd, 'upcall/show', [], signal);
    } catch (error) {
      const problem = stateAfterError(vswitchd, error);
      // A socket that has never existed may be a wrong path in the configuration.
      if (problem === 'stopped' && !memory.get(ANSWERED_SOCKET).has(vswitchd)) throw error;
      return { datapaths: [], problem };
    }
    rememberNames(memory, ANSWERED_SOCKET, [vswitchd]);
    return { datapaths: await this.#readDatapaths(vswitchd, upcalls, signal) };
  }

  async #readDatapaths(vswitchd: string, upcalls: string, signal: AbortSignal): Promise<readonly Datapath[]> {
    const run = (command: string, ...args: string[]) => this.#runControl(vswitchd, command, args, signal);
    const limits = parseFlowLimits(upcalls);
    return Promise.all(
      parseDatapaths(await run('dpctl/show')).map(async (datapath) => {
        // Only userspace datapaths report their tracked connections. For the kernel datapath, these commands fail.
        const readCount = (command: string) => run(command, datapath.name).then(parseCount, ignoreCommandError);
        const [connections, connectionLimit] = await Promise.all([
          readCount('dpctl/ct-get-nconns'),
          readCount('dpctl/ct-get-maxconns'),
        ]);
        return { ...datapath, flowLimit: limits.get(datapath.name), connections, connectionLimit };
      }),
    );
  }

  /** Returns undefined if the control socket of ovn-controller is not configured. */
  async readControllerStatus(signal: AbortSignal) {
    const { controller } = this.#options;
    if (controller === undefined) return undefined;
    const run = (command: string) => this.#runControl(controller, command, [], signal);
    const answers = await Promise.all([
      run('connection-status'),
      // Requires OVN 21.06 or later. Only the first command tests whether the daemon runs.
      run('inc-engine/show-stats').catch(() => undefined),
    ]).catch((error: unknown) => stateAfterError(controller, error));
    if (typeof answers === 'string') return { state: answers, ...parseComputations('') };
    const [connection, engineStats = ''] = answers;
    let state: ControllerState = connection.trim() === 'connected' ? 'connected' : 'disconnected';
    if (state === 'connected' && (await this.#waitsForVersion(run, signal))) state = 'mismatched';
    return { state, ...parseComputations(engineStats) };
  }

  /**
   * With `ovn-match-northd-version`, an ovn-controller of another release than ovn-northd stays connected and ignores
   * all changes (ovn-controller(8)).
   */
  async #waitsForVersion(run: (command: string) => Promise<string>, signal: AbortSignal): Promise<boolean> {
    const [settings] = (await this.read(signal)).table('Open_vSwitch').rows.values();
    const ids = settings?.external_ids;
    const key = 'ovn-match-northd-version';
    if ((ids?.get(`${key}-${ids.get('system-id')}`) ?? ids?.get(key))?.toLowerCase() !== 'true') return false;
    const own = /^ovn-controller (\S+)/.exec((await run('version').catch(ignoreCommandError)) ?? '')?.[1];
    const northd = await this.#options.readNorthdVersion(signal);
    return own !== undefined && northd !== undefined && !northd.startsWith(`${own}-`);
  }

  close(): void {
    this.#database.close();
  }

  #runControl(path: string, command: string, args: readonly string[], signal: AbortSignal): Promise<string> {
    return runUnixctl(path, command, args, { answerTimeoutMs: this.#options.answerTimeoutMs, signal });
  }
}

const parseCount = (text: string): number | undefined => (/^\d+$/.test(text.trim()) ? Number(text) : undefined);

/** Ignores a failed command, but rethrows connection errors and timeouts. */
function ignoreCommandError(error: unknown): undefined {
  if (['timeout', 'connect', 'closed'].includes(codeOf(error))) throw error;
  return undefined;
}
