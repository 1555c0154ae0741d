import { writeFileSync } from 'node:fs';
import type { Server } from 'node:net';
import { connect } from 'node:net';
import pino from 'pino';
import { onTestFinished } from 'vitest';
import { configuredSources } from '../../../src/config/load.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { listen } from '../../../src/demo/server.ts';
import { systemClock } from '../../../src/engine/clock.ts';
import { TargetPool } from '../../../src/engine/target-pool.ts';
import { expose } from '../../../src/engine/text/exposition.ts';
import { attempt } from '../../../src/protocols/probe/attempt.ts';
import type { Network } from '../../../src/protocols/probe/network.ts';
import { systemNetwork } from '../../../src/protocols/probe/network.ts';
import { type ProbeConfig, probesConfig } from '../../../src/sources/probes/config.ts';
import type { ProbeResult, ProbesFacts, ProbeTarget } from '../../../src/sources/probes/facts.ts';
import { probesOn } from '../../../src/sources/probes/index.ts';
import { planConfigured } from '../../../src/sources/probes/requests.ts';
import { Page } from '../../support/labs/page.ts';
import { finish } from '../../support/scenarios/simulated-time.ts';
import { temporaryFile } from '../../support/temporary.ts';

/** A network in which each name is 192.0.2.1, and each connection leads to this server. */
export async function networkOf(server: Server): Promise<Network> {
  server.on('connection', (socket) => socket.on('error', () => undefined));
  const { close, port } = await listen(server);
  onTestFinished(close);
  return { resolve: async () => ['192.0.2.1'], connect: () => connect(port, '127.0.0.1'), canSendTo: async () => true };
}

export function fileWith(content: string): string {
  const file = temporaryFile('file');
  writeFileSync(file, content);
  return file;
}

/** One attempt of a configured probe, in real time. */
export function attemptOnce(target: object) {
  const [config] = probesConfig.parse({ targets: [target] }).targets;
  return attempt(planConfigured(config as ProbeConfig).request(), systemNetwork, 60_000, new AbortController().signal);
}

export const parseProbes = (probes: object) =>
  parseConfig(configSchema([probesOn(systemNetwork)]), JSON.stringify({ sources: { probes } }), 'file');

/** Returns a function that runs one round, in simulated time. */
export function openProbes(network: Network, settings: object, targets: readonly ProbeTarget[] = []) {
  const pool = new TargetPool(configuredSources(parseProbes(settings), [probesOn(network)]), {
    log: pino({ level: 'silent' }),
    clock: systemClock,
    derive: () => new Map([['probes', { targets }]]),
  });
  onTestFinished(() => pool.close());
  return async () => {
    const { snapshot } = (await finish(pool.readAfresh(['probes']))).views[0] ?? {};
    const { results = [] } = (snapshot?.facts ?? {}) as Partial<ProbesFacts>;
    const page = new Page(Buffer.concat(expose(snapshot?.texts ?? [])).toString());
    return { ...(results[0] as ProbeResult), results, page, outcomes: snapshot?.outcomes };
  };
}
