import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { controlServers, createServiceClient } from '../../../src/config/services.ts';
import type { ControlChannel } from '../../../src/protocols/control/channel.ts';
import { run } from './lab.ts';
import { controlOf, folder, type Member, type Program } from './services.ts';

/** The command of NSD that involves its server processes. */
const COMMAND = 'stats_noreset';
const protocols = { unbound: { version: 'UBCT1', port: 8953 }, nsd: { version: 'NSDCT1', port: 8952 } };
/**
 * Number of concurrent requests. NSD accepts at most ten connections, and NSD 4.6 restarts its server processes to
 * collect statistics, once for all pending requests.
 */
const CLIENTS = 4;

/** Uses the port or the socket of the server. */
export function channelOf(program: Program, member: Member): ControlChannel {
  const { port, version } = protocols[program];
  const [server] = controlServers(port).parse([controlOf(program, member)]);
  if (!server) throw new Error('a list of one server has none');
  return createServiceClient(server, { commands: [`${version} ${COMMAND}`], servername: program }).channel;
}

export const programOf = (program: Program, member: Member): readonly string[] => [
  `${program}-control`,
  ...['-c', join(folder, `${program}${member}.conf`), COMMAND],
];

/** Sends requests like rackwatch. @returns number of responses within its timeout */
export const pollDirectly = (program: Program, member: Member, polls: number): Promise<number> =>
  byClients(polls, async (share) => {
    const channel = channelOf(program, member);
    let answers = 0;
    for (let i = 0; i < share; i++)
      if ((await channel.ask(AbortSignal.timeout(30_000))).silence === undefined) answers++;
    return answers;
  });

/** Sends requests with the server's own program. @returns number of responses */
export async function pollByProgram(program: Program, member: Member, polls: number): Promise<number> {
  const again = join(folder, `${program}-again.so`);
  const source = fileURLToPath(new URL('services/again.c', import.meta.url));
  await run('gcc', ['-O2', '-shared', '-fPIC', '-o', again, source]);
  const argv = programOf(program, member).join(' ');
  return byClients(polls, async (share) => {
    const script = `LD_BIND_NOW=1 LD_PRELOAD=${again} TIMES=${share} ${argv} | grep -c ^time.elapsed=`;
    // Daemons and other labs have priority.
    return Number(await run('nice', ['sh', '-c', script], { timeoutMs: 900_000 }));
  });
}

async function byClients(polls: number, ask: (share: number) => Promise<number>): Promise<number> {
  const answers = await Promise.all(Array.from({ length: CLIENTS }, () => ask(polls / CLIENTS)));
  return answers.reduce((sum, more) => sum + more, 0);
}
