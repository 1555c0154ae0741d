import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { App } from '../../../../src/app.ts';
import { loadConfig } from '../../../../src/config/load.ts';
import { startDemoRack } from '../../../../src/demo/index.ts';
import { defineInsight } from '../../../../src/engine/insight.ts';
import { gauge } from '../../../../src/engine/metric.ts';
import type { AnySource } from '../../../../src/engine/source.ts';
import { buildServer } from '../../../../src/http/server.ts';
import { insights } from '../../../../src/insights/index.ts';
import { sources } from '../../../../src/sources/index.ts';
import { createLogger } from '../../../../src/telemetry/logger.ts';
import { startScrapeRelay } from '../../../alerts/scrape-relay.ts';
import { shortenDelays } from '../../../alerts/short-delays.ts';
import { slowdown } from '../../../support/labs/slowdown.ts';

const isRead = gauge('frr_repeater_there', { help: 'Whether the collector of this lab was read.', labels: [] });
const flood = gauge('frr_repeater_flood', { help: 'Many series of the collector of this lab.', labels: ['number'] });

/** More than a router of the rack has, and less than during the scenario. */
const MAX_SERIES = 5000;

/** The simulated rack with two addresses of rackwatch, and methods to trigger faults of rackwatch. */
export interface WatchedRack {
  /** Local ports of rackwatch. */
  readonly ports: readonly number[];
  /** Makes an insight fail. */
  breakInsight(): void;
  /** Makes a collector return a series twice. */
  repeatSeries(): void;
  /** Makes a collector exceed the series limit. */
  floodSeries(): void;
  /** Simulates an unexpected error and a lost log line. */
  raiseProcessErrors(): void;
  /** Reloads an invalid configuration. */
  breakConfiguration(): Promise<void>;
  /** Makes one of the addresses available for only three of six seconds. */
  answerAlternately(index: number): void;
  /** Closes one of the addresses. */
  stopAnswering(index: number): void;
  close(): Promise<void>;
}

/** @param speed factor by which the intervals of the rack are shortened; rackwatch reads it at every scrape */
export async function startWatchedRack(speed: number): Promise<WatchedRack> {
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-watched-'));
  const configFile = join(folder, 'rackwatch.yaml');
  let brokenFromMs = Number.POSITIVE_INFINITY;
  const extra = defineInsight({
    name: 'extra',
    help: 'Has no metrics, and fails on request of the test.',
    metrics: [],
    // Uses the simulated time, so that it is read at every scrape.
    derive: ({ nowMs }) => {
      if (nowMs >= brokenFromMs) throw new Error('a simulated bug');
    },
  });
  let isRepeating = false;
  let isFlooding = false;
  const processErrors = { uncaughtErrors: 0, droppedLines: 0 };
  const repeater: AnySource['collectors'][number] = {
    name: 'repeater',
    help: 'Exposes a series, and a duplicate on request of the test.',
    // Sends no request, so its success does not prove that the router is up.
    provesReachable: false,
    metrics: [isRead, flood],
    collect: async ({ emit }) => {
      for (let i = isRepeating ? 2 : 1; i > 0; i--) emit(isRead, {}, 1);
      for (let i = isFlooding ? 2 * MAX_SERIES : 0; i > 0; i--) emit(flood, { number: String(i) }, 1);
      return {};
    },
  };
  const watched = sources.map((source) =>
    source.name === 'frr' ? { ...source, collectors: [...source.collectors, repeater] } : source,
  );
  const rack = await startDemoRack(undefined, speed);
  // An unreachable BMC times out after seven seconds, which must be shorter than the cycle.
  const bmc = { timeout: `${25 * slowdown}s`, stale_after: `${30 * slowdown}s` };
  const frr = { max_series: MAX_SERIES };
  const sourceSettings: Readonly<Record<string, object>> = { ovn: { answer_timeout: `${slowdown}s` }, bmc, frr };
  const fastSettings = { min_age: `${slowdown}s`, timeout: `${4 * slowdown}s`, stale_after: `${8 * slowdown}s` };
  const settings = Object.entries(rack.sources).map(
    ([name, source]) =>
      [name, { ...source, ...fastSettings, ...sourceSettings[name] } as Record<string, unknown>] as const,
  );
  const config = {
    log: { level: 'fatal' },
    limits: shortenDelays(speed, 3000 * slowdown),
    sources: Object.fromEntries(settings),
    insights: rack.insights,
  };
  writeFileSync(configFile, JSON.stringify(config));
  const allInsights = [...insights, extra];
  const app = new App({
    config: loadConfig(configFile, watched, allInsights),
    ...{
      configFile,
      sources: watched,
      insights: allInsights,
      log: createLogger('silent'),
      processErrors: () => processErrors,
    },
  });
  const server = buildServer(app);
  await server.listen({ port: 0, host: '127.0.0.1' });
  const relay = await startScrapeRelay((server.server.address() as AddressInfo).port);
  const forwarders = await Promise.all([1, 2].map(() => openForwarder(relay.port)));
  return {
    ports: forwarders.map(({ port }) => port),
    breakInsight: () => {
      brokenFromMs = 0;
    },
    repeatSeries: () => {
      isRepeating = true;
    },
    floodSeries: () => {
      isFlooding = true;
    },
    raiseProcessErrors: () => {
      processErrors.uncaughtErrors++;
      processErrors.droppedLines++;
    },
    breakConfiguration: async () => {
      writeFileSync(configFile, 'sources: [');
      await app.reload().catch(() => undefined);
    },
    answerAlternately: (index) => forwarders[index]?.alternate(),
    stopAnswering: (index) => forwarders[index]?.close(),
    close: async () => {
      for (const forwarder of forwarders) forwarder.close();
      await relay.close();
      await server.close();
      await app.close();
      await rack.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/** Two scrape intervals of the lab. */
const ALTERNATION_MS = 3000 * slowdown;

interface Forwarder {
  readonly port: number;
  /** Alternately closes and opens the port. */
  alternate(): void;
  close(): void;
}

/** A port that forwards to another one, to simulate a second replica. */
async function openForwarder(to: number): Promise<Forwarder> {
  const sockets = new Set<Socket>();
  let isClosed = false;
  let alternation: NodeJS.Timeout | undefined;
  const closeConnections = () => {
    for (const socket of sockets) socket.destroy();
  };
  const server = createServer((socket) => {
    if (isClosed) {
      socket.destroy();
      return;
    }
    const inner = connect(to, '127.0.0.1');
    for (const end of [socket, inner]) {
      sockets.add(end);
      end.on('error', () => undefined);
      end.once('close', () => {
        sockets.delete(end);
        socket.destroy();
        inner.destroy();
      });
    }
    socket.pipe(inner).pipe(socket);
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const close = () => {
    clearInterval(alternation);
    server.close();
    closeConnections();
  };
  const alternate = () => {
    alternation ??= setInterval(() => {
      isClosed = !isClosed;
      if (isClosed) closeConnections();
    }, ALTERNATION_MS);
  };
  return { port: (server.address() as AddressInfo).port, alternate, close };
}
