import type { AddressInfo } from 'node:net';
import type { FastifyInstance } from 'fastify';
import type { App } from '../app.ts';
import { disk } from '../archive/disk.ts';
import { loadConfig } from '../config/load.ts';
import { wantsWeeklyReport } from '../config/notify.ts';
import { keysOfStart } from '../config/reloader.ts';
import { type Config, parseListen } from '../config/schema.ts';
import { bracketIPv6 } from '../engine/brackets.ts';
import { sleep } from '../engine/clock.ts';
import { createCpuWatch } from '../engine/cpu-shortage.ts';
import { describeError } from '../engine/errors.ts';
import { buildServer } from '../http/server.ts';
import { loadWebConfig } from '../http/web-config.ts';
import { insights } from '../insights/index.ts';
import { weeklyDigest } from '../report/digest.ts';
import { sources } from '../sources/index.ts';
import { createLogger, LogDestination } from '../telemetry/logger.ts';
import { UncaughtErrorHandler } from '../telemetry/uncaught-errors.ts';
import { version } from '../version.ts';
import { compareRunningFiles } from './configure/running-files.ts';
import './libraries.ts';
import { describeSite } from './configure/site.ts';
import { splitAddress } from './listen-address.ts';
import { openApp, pickSourcesAndStateFile } from './open-app.ts';
import { isExposed, refuseOpenPort } from './open-port.ts';
import type { CliOptions } from './options.ts';
import { readOnOwnClock } from './own-clock.ts';
import { writeReloadResult, writeRuntimeFile } from './runtime-files.ts';
import { onSighup } from './sighup.ts';
import { watchDelivery } from './watch-delivery.ts';
import { ReportSender } from './weekly/sender.ts';

/** Time that open requests get to finish after the stop signal. */
const DRAIN_MS = 4000;

/** @throws ConfigError */
export function loadForServe({ config: file = '', listen, source: sourceNames = [] }: CliOptions) {
  const givenAddress = listen === undefined ? undefined : parseListen(listen);
  // A reload is also refused if the next start would be.
  const pick = (config: Config) => {
    refuseOpenPort(file, config, givenAddress);
    return pickSourcesAndStateFile(config, sourceNames, file);
  };
  const config = pick(loadConfig(file, sources, insights));
  return { config, pick, address: givenAddress ?? config.listen };
}

export async function serve(options: CliOptions): Promise<number> {
  const { config: file = '', source: sourceNames = [] } = options;
  const { address, config, pick } = loadForServe(options);
  const logDestination = new LogDestination();
  const log = createLogger(config.log.level, logDestination);
  const errorHandler = new UncaughtErrorHandler();
  errorHandler.install(log);
  const processErrors = () => ({ uncaughtErrors: errorHandler.count, droppedLines: logDestination.dropped });
  await disk.startThread();
  process.on('exit', endIfDiskHangs);
  const app = openApp(file, {
    config,
    configFile: file,
    pick,
    log,
    processErrors,
    watchCpu: createCpuWatch(),
    writesStateFile: true,
    // The files are written for all sources.
    compareFiles: sourceNames.length === 0 ? compareRunningFiles(file) : undefined,
  });
  const server = await listenOn(app, address, config);
  log.info({ url: serverUrl(server), state: config.expectations.state_file }, 'listening');
  // For the health check.
  writeRuntimeFile('address', serverUrl(server).replace(/^https?:\/\//, ''), log);
  reloadOnSighup(app);
  const stopping = new AbortController();
  if (sourceNames.length === 0)
    void new ReportSender(app, (week) => weeklyDigest(app.evaluator.records, week)).run(stopping.signal);
  else if (wantsWeeklyReport(config.notify)) log.warn('serve --source sends no weekly report');
  await waitForStopSignal();
  stopping.abort();
  log.info('stopping');
  await stop(server, app);
  return 0;
}

/** Node waits for its threads before it exits, and only a signal ends one that hangs in a system call. */
function endIfDiskHangs(): void {
  if (disk.waitUntilIdle()) return;
  process.removeAllListeners('SIGTERM');
  process.kill(process.pid, 'SIGTERM');
}

function reloadOnSighup(app: App): void {
  const { config: first, log } = app;
  let count = 0;
  const report = (loadedAtMs: number, error?: string) => {
    const needsRestart = keysOfStart.some((key) => app.config[key] !== first[key]);
    writeReloadResult({ release: version, count: count++, error, loadedAtMs, needsRestart }, log);
  };
  report(performance.timeOrigin);
  onSighup(() => {
    const nowMs = Date.now();
    app.reload().then(
      () => report(nowMs),
      (error) => report(nowMs, describeError(error)),
    );
  });
}

export function createServerFor(app: App, address: string, config: Config): FastifyInstance {
  const web = config.web_config_file ? loadWebConfig(config.web_config_file) : undefined;
  return buildServer(app, web, isExposed(address));
}

/** Starts the HTTP server, and reads Alertmanager and the targets that nobody scrapes until the server closes. */
export async function listenOn(app: App, address: string, config: Config): Promise<FastifyInstance> {
  const server = createServerFor(app, address, config);
  const closing = new AbortController();
  server.addHook('preClose', async () => closing.abort());
  const { host, port } = splitAddress(address);
  try {
    await server.listen({ port, host: host || '::' });
  } catch (error) {
    await app.close();
    throw new Error(`cannot listen on ${address}`, { cause: error });
  }
  const listen = `${address.replace(/:\d+$/, '')}:${(server.server.address() as AddressInfo).port}`;
  app.linkWith((current) => {
    const { grafanaUrl, url } = describeSite({ ...current, listen });
    return { url, grafanaUrl, cluster: current.links.cluster, sources: current.sources };
  });
  void watchDelivery(app, closing.signal);
  void readOnOwnClock(app, closing.signal);
  return server;
}

export function serverUrl(server: FastifyInstance): string {
  const { address, port } = server.server.address() as AddressInfo;
  const scheme = 'setSecureContext' in server.server ? 'https' : 'http';
  return `${scheme}://${bracketIPv6(address)}:${port}`;
}

export function waitForStopSignal(): Promise<void> {
  return new Promise((resolve) => {
    // `on` instead of `once`, so that a second signal does not end the process during the graceful shutdown.
    for (const signal of ['SIGTERM', 'SIGINT'] as const) process.on(signal, () => resolve());
  });
}

/** Timeout of the whole shutdown, after which the process exits anyway. */
const SHUTDOWN_TIMEOUT_MS = DRAIN_MS + 4000;

/** Stops accepting requests, waits for open ones up to DRAIN_MS, and closes the application. */
export async function stop(server: FastifyInstance, app: App): Promise<void> {
  await Promise.race([stopGracefully(server, app), sleep(SHUTDOWN_TIMEOUT_MS)]);
}

async function stopGracefully(server: FastifyInstance, app: App): Promise<void> {
  const timer = setTimeout(() => server.server.closeAllConnections(), DRAIN_MS);
  await server.close();
  clearTimeout(timer);
  await app.close();
}
