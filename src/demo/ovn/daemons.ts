import { utimesSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { members, voters } from '../rack.ts';
import { listen, type RunningServer } from '../server.ts';
import type { RackState } from '../state.ts';
import type { DemoRaft } from './raft.ts';

/** Returns the response to a command of ovs-appctl(8); undefined if the daemon is not available. */
type CommandHandler = (command: string) => string | undefined;

/** Time between two restarts of a crashing ovn-northd, before it is divided by `state.speed`. */
const CRASH_INTERVAL_MS = 10_000;

/**
 * Creates the control sockets of one ovn-northd, of one server of each database, and of each member's ovs-vswitchd and
 * ovn-controller.
 */
export async function startDaemons(
  state: RackState,
  clusters: Readonly<Record<'northbound' | 'southbound', DemoRaft>>,
) {
  const folder = await mkdtemp(join(tmpdir(), 'rackwatch-ovn-'));
  const servers: RunningServer[] = [];
  const startSocket = async (
    name: string,
    handleCommand: CommandHandler,
    hosts = voters.map((voter) => voter.name),
  ) => {
    const path = join(folder, `${name}.ctl`);
    const isSilent = () => !hosts.some((host) => state.isReachable(host));
    servers.push(await listen(createControlServer(handleCommand), path, isSilent));
    return path;
  };
  const northd = await startSocket('ovn-northd', (command) => northdAnswers[command]);
  const northbound = await startSocket('ovnnb_db', () => clusters.northbound.describe());
  const southbound = await startSocket('ovnsb_db', () => clusters.southbound.describe());
  const memberSockets = await Promise.all(
    members.map(async ({ name: member }) => {
      const startForMember = (daemon: string, answersOf: typeof vswitchdAnswers) =>
        startSocket(`${member}-${daemon}`, (command) => answersOf(state, member)[command], [member]);
      const vswitchd = await startForMember('vswitchd', vswitchdAnswers);
      return { vswitchd, controller: await startForMember('controller', controllerAnswers) };
    }),
  );
  let northdStartedAt = 0;
  /** A restarted ovn-northd recreates its socket, so clients read the start time from the socket file. */
  const restartNorthd = () => {
    northdStartedAt = state.clock.now();
    utimesSync(northd, northdStartedAt / 1000, northdStartedAt / 1000);
  };
  restartNorthd();
  return {
    unixctl: { northd, northbound, southbound },
    /** Socket paths, in the same order as `members`. */
    memberSockets,
    /** Restarts ovn-northd if it is simulated as crashing. Must be called regularly. */
    refresh: () => {
      const uptimeMs = state.clock.now() - northdStartedAt;
      if (state.faults.crashingNorthds.size > 0 && uptimeMs > CRASH_INTERVAL_MS / state.speed) restartNorthd();
    },
    close: async () => {
      await Promise.all(servers.map((server) => server.close()));
      await rm(folder, { recursive: true, force: true });
    },
  };
}

type AnswersByCommand = Readonly<Record<string, string>>;

const northdAnswers: AnswersByCommand = {
  status: 'Status: active\n',
  'nb-connection-status': 'connected\n',
  'sb-connection-status': 'connected\n',
};

/** Maximum number of connections that a userspace datapath tracks (lib/conntrack.c of Open vSwitch). */
const MAX_CONNTRACK_ENTRIES = 3_000_000;
const DATAPATH = 'netdev@ovs-netdev';

function vswitchdAnswers({ clock, faults }: RackState, member: string): AnswersByCommand {
  const isNearlyFull = faults.fullConntrackTables.has(member);
  const seconds = Math.floor(clock.now() / 1000) % 1e9;
  return {
    'upcall/show': `${DATAPATH}:\n  flows         : (current 412) (avg 398) (max 960) (limit 200000)\n`,
    'dpctl/show': `${DATAPATH}:\n  lookups: hit:${seconds * 1100} missed:${seconds * 3} lost:0\n  flows: 412\n`,
    'dpctl/ct-get-nconns': String(isNearlyFull ? 0.96 * MAX_CONNTRACK_ENTRIES : 6200),
    'dpctl/ct-get-maxconns': String(MAX_CONNTRACK_ENTRIES),
  };
}

function controllerAnswers({ clock }: RackState): AnswersByCommand {
  const seconds = Math.floor(clock.now() / 1000) % 1e9;
  return {
    'connection-status': 'connected\n',
    'inc-engine/show-stats': `Node: logical_flow_output\n- recompute:           12\n- compute:      ${seconds}\n- cancel:            0\n`,
  };
}

/** Handles one command per connection. */
const createControlServer = (handleCommand: CommandHandler): Server =>
  createServer((socket) => {
    let text = '';
    socket.on('error', () => undefined);
    socket.on('data', (chunk) => {
      text += chunk.toString('utf8');
      const request = parseRequest(text);
      if (!request) return;
      const result = handleCommand(request.method);
      if (result === undefined) socket.destroy();
      else socket.end(JSON.stringify({ id: request.id, result, error: null }));
    });
  });

/** Returns undefined if the request is incomplete. */
function parseRequest(text: string): { readonly id: unknown; readonly method: string } | undefined {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
