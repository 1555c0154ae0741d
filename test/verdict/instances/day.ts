import type { ProbeResult } from '../../../src/sources/probes/facts.ts';
import { cluster, forward, INNER } from '../../checks/probes/cluster.ts';
import { observe, START_MS } from '../events/observing.ts';
import { guest, network } from '../guests.ts';

export const [IPV6, LINK_LOCAL] = ['fd00::2', 'fe80::2'];

const timedOut = { step: 'connect', reason: 'times out at the connection', isTimeout: true } as const;
const refused = { step: 'connect', reason: 'refuses connections', isRefused: true } as const;

interface Options {
  readonly config?: Readonly<Record<string, string>>;
  readonly device?: object;
  /** For how long it has run when rackwatch starts. */
  readonly minutes?: number;
  /** A forward leads to it, and its probe is derived or configured. */
  readonly port?: 'open' | 'closed' | 'configured';
}

/** The instance p/web, what its owner and its programs do to it, and a `serve` that watches it. */
export function day({ config = {}, device = {}, minutes = 0, port }: Options = {}) {
  const serving = observe();
  let [nowMs, startedAtMs] = [START_MS, START_MS - 60_000 * minutes];
  let [isRunning, power, passedAtMs] = [true, 'RUNNING', undefined as number | undefined];
  let [requestedStopAtMs, stops] = [undefined as number | undefined, [] as object[]];
  const web = {
    config,
    device,
    addresses: [INNER, IPV6, LINK_LOCAL],
    isOpen: port !== 'closed',
    facts: {},
    others: [] as object[],
  };

  function describe() {
    const addresses = web.addresses.map((address) => ({ address, scope: address === LINK_LOCAL ? 'link' : 'global' }));
    const facts = guest('web', isRunning ? INNER : undefined, web.device, {
      last_used_at: new Date(startedAtMs).toISOString(),
      expanded_config: { 'volatile.uuid': 'web', 'volatile.last_state.power': power, ...web.config },
      state: isRunning ? { processes: 9, network: { eth0: { hwaddr: 'web', addresses } } } : undefined,
    });
    const isStopRequested = !isRunning && (requestedStopAtMs ?? 0) >= startedAtMs - 1;
    return { ...facts, requestedStopAtMs, isStopRequested };
  }

  function probe(): Partial<ProbeResult> {
    const hasAddress = web.addresses.includes(INNER);
    const passes = isRunning && web.isOpen && hasAddress;
    const failure = hasAddress ? refused : timedOut;
    if (passes) passedAtMs = nowMs;
    const result = { passedAtMs, hasAnswered: passedAtMs !== undefined, failure: passes ? undefined : failure };
    return port === 'configured' ? { ...result, owner: '' } : result;
  }

  function read(step: number) {
    nowMs += 60_000 * step;
    const networks = [network({ forwards: port ? [forward('80')] : [] })];
    const setup = { instances: [describe(), ...web.others], results: port ? [probe()] : [] };
    return serving.read(cluster({ ...setup, facts: { networks, stops, ...web.facts } }), step);
  }

  function halt(lastPower: string, isRequested: boolean) {
    [isRunning, power] = [false, lastPower];
    if (isRequested) requestedStopAtMs = nowMs + 1;
    else stops = [{ instance: 'p/web', atMs: nowMs + 1, reason: 'itself' }];
  }

  read(0);
  return Object.assign(web, {
    now: () => nowMs,
    /** Lets the time pass with four reads, and returns the last one. */
    after(passing: number) {
      for (let step = 1; step < 4; step++) read(passing / 4);
      return read(passing / 4);
    },
    start() {
      [isRunning, power, startedAtMs, stops] = [true, 'RUNNING', nowMs + 2, []];
    },
    stop: () => halt('STOPPED', true),
    /** As in the middle of a restart, or after a stop whose events were lost. */
    vanish() {
      [isRunning, power] = [false, 'STOPPED'];
    },
    end: () => halt('STOPPED', false),
    stopWithHost: () => halt('RUNNING', false),
    restoreSnapshot() {
      power = 'RUNNING';
    },
    restartRackwatch: () => serving.restart(),
  });
}

export type Day = ReturnType<typeof day>;

/** `STATE CHECK` of each finding. */
export const faultsOf = ({ findings }: ReturnType<Day['after']>): readonly string[] =>
  findings.map(({ check, state }) => `${state} ${check}`).sort();
