import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import pino from 'pino';
import { systemClock } from '../../dist/engine/clock.js';
import { runCycle } from '../../dist/engine/cycle.js';
import { dns } from '../../dist/sources/dns/index.js';
import { haproxy } from '../../dist/sources/haproxy/index.js';
import { nsd } from '../../dist/sources/nsd/index.js';
import { unbound } from '../../dist/sources/unbound/index.js';
import { cpuMsFor } from './cost.mjs';
import { cpuMsOfSession } from './process.mjs';
import { inRenders } from './prom-client.mjs';
import { withServices } from './services-lab.mjs';
import { scaled } from './short.mjs';

/** Measures the CPU time of rackwatch and of the real daemons per cycle of the service sources. Needs the lab. */
const WARM_UP = scaled(20, 1);
const CYCLES = scaled(200, 2);
const log = pino({ level: 'silent' });

export const needs = ['services'];

export const run = (report) =>
  withServices(async (labs) => {
    for (const [name, daemon, source, config] of listServices(labs))
      await measure(
        report,
        `services: ${name}`,
        Number(readFileSync(join(labs.folder, `${daemon}.run`))),
        source,
        config,
      );
  });

function listServices({ addressOf, controlOf, folder }) {
  const addressedServer = (program, n) => ({ name: program, address: addressOf(program, n) });
  const bySocket = (program) => ({ servers: [controlOf(program, 2)] });
  const byPort = (program) => ({ servers: [controlOf(program, 1)] });
  const sockets = { socket: join(folder, 'haproxy1.ctl'), master_socket: join(folder, 'haproxy1.master') };
  return [
    ['dns, a zone', 'nsd2', dns, { authoritative: { zones: ['lab.example'], servers: [addressedServer('nsd', 2)] } }],
    [
      'dns, a name',
      'unbound2',
      dns,
      { resolvers: { names: ['www.lab.example'], servers: [addressedServer('unbound', 2)] } },
    ],
    ['unbound by its socket', 'unbound2', unbound, bySocket('unbound')],
    ['unbound by its port', 'unbound1', unbound, byPort('unbound')],
    ['nsd by its socket', 'nsd2', nsd, bySocket('nsd')],
    ['nsd by its port', 'nsd1', nsd, byPort('nsd')],
    ['haproxy by its sockets', 'haproxy1', haproxy, { servers: [{ name: 'haproxy', ...sockets }] }],
  ];
}

async function measure(report, name, session, source, config) {
  const common = { min_age: 0, timeout: 60_000, stale_after: 180_000, collectors: {}, members: new Map() };
  const settings = { ...source.configSchema.parse(config), ...common };
  const opened = source.open(settings, { log, clock: systemClock });
  const [spec] = opened.targets();
  const targetSource = { ...source, collectors: source.collectors.filter(({ scope }) => scope === spec.scope) };
  const cycles = async (count) => {
    for (let i = 0; i < count; i++) {
      const { outcomes } = await runCycle({ source: targetSource, spec, settings, log, clock: systemClock });
      const failure = outcomes.find((outcome) => outcome.failure);
      if (failure) throw new Error(JSON.stringify(failure));
    }
  };
  await cycles(WARM_UP);
  const before = cpuMsOfSession(session);
  const cpuMs = await cpuMsFor(() => cycles(CYCLES));
  const daemonMs = cpuMsOfSession(session) - before;
  const cycleMs = cpuMs / CYCLES;
  const note = `${cycleMs.toFixed(1)} ms CPU, and ${(daemonMs / CYCLES).toFixed(2)} ms of the daemon's`;
  report(`${name}, a cycle`, await inRenders(cycleMs), 'renders', note, 2);
  await opened.close();
}
