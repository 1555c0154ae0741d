import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Report } from '../../../src/cli/doctor/report.ts';
import type { EventsResponse } from '../../../src/http/responses/events.ts';
import type { VerdictResponse } from '../../../src/http/responses/verdict.ts';
import { freePort } from '../free-port.ts';
import { shortRunFlags } from '../node-flags.ts';
import { until } from './lab.ts';
import { Page } from './page.ts';
import { type Running, start } from './process.ts';

const program = fileURLToPath(new URL('../../../dist/main.js', import.meta.url));

/** Additional time for a busy machine; short compared to the timeout of a hanging LXD. */
const MAX_WAIT_MS = 10_000;

interface ScrapeOptions {
  /** Value of the scrape timeout header. */
  readonly timeoutSeconds?: number;
  /** Such as `?source=lxd`. */
  readonly query?: string;
}

/** The built program, running `serve`. */
export interface Rackwatch {
  readonly url: string;
  readonly pid: number;
  /** Scrapes like Prometheus; rejects for incomplete, invalid or late responses. */
  scrape(options?: ScrapeOptions): Promise<Page>;
  /** Repeats scrapes until the page matches a condition, and returns it. */
  scrapeUntil(what: string, satisfies: (page: Page) => boolean, timeoutMs?: number): Promise<Page>;
  /** The verdict of the last read. */
  verdict(): Promise<VerdictResponse>;
  /** Scrapes, and returns `/api/events`. */
  events(): Promise<EventsResponse>;
  /** Repeats scrapes until the verdict has this state and a finding of this check, and returns the verdict. */
  verdictUntil(state: VerdictResponse['state'], check: string, timeoutMs?: number): Promise<VerdictResponse>;
  /** Replaces the configuration file; takes effect after `reload`. */
  configure(config: unknown): void;
  /** POST /-/reload; resolves to status and text. */
  reload(): Promise<{ readonly status: number; readonly text: string }>;
  log(): string;
  stop(): Promise<number | string>;
}

/** Command and arguments that run Node, in a network namespace if there is one. */
export const inNamespace = (
  args: readonly string[],
  namespace?: string,
  node = process.execPath,
): [string, readonly string[]] =>
  namespace === undefined ? [node, args] : ['ip', ['netns', 'exec', namespace, node, ...args]];

interface NodeOptions {
  /** The program. By default, the Node that runs the test. */
  readonly node?: string;
  readonly flags?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

/** Forwards a port of 127.0.0.1 to the same port in a network namespace. */
const forwardPort = (port: number, namespace: string): Running =>
  start('forward', 'socat', [
    `TCP-LISTEN:${port},bind=127.0.0.1,fork,reuseaddr`,
    `EXEC:ip netns exec ${namespace} socat - TCP\\:127.0.0.1\\:${port}`,
  ]);

/**
 * Starts `rackwatch serve`. The configuration is written as JSON, which is valid YAML.
 * @param namespace network namespace in which it runs
 */
export async function startRackwatch(
  initialConfig: object,
  namespace?: string,
  { env = {}, flags = [], node }: NodeOptions = {},
): Promise<Rackwatch> {
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-test-'));
  const file = join(folder, 'rackwatch.yaml');
  const configure = (config: unknown) =>
    writeFileSync(
      file,
      typeof config === 'string' ? config : JSON.stringify({ reload_by_http: true, ...(config as object) }),
    );
  configure(initialConfig);
  const port = await freePort();
  const url = `http://127.0.0.1:${port}`;
  const args = [...flags, program, 'serve', '--config', file, '--listen', `127.0.0.1:${port}`];
  const child = start('rackwatch', ...inNamespace(args, namespace, node), { env });
  if (namespace !== undefined) void child.ended.then(forwardPort(port, namespace).stop);
  await waitHealthy(url, child);
  return {
    url,
    pid: child.pid,
    configure,
    scrape: (options) => scrape(url, options),
    scrapeUntil: (what, satisfies, timeoutMs = 60_000) => scrapeUntil(url, what, satisfies, timeoutMs),
    verdict: () => fetchVerdict(url),
    events: () => scrape(url).then(async () => (await (await fetch(`${url}/api/events`)).json()) as EventsResponse),
    verdictUntil: (state, check, timeoutMs = 60_000) => verdictUntil(url, state, check, timeoutMs),
    reload: async () => {
      const response = await fetch(`${url}/-/reload`, { method: 'POST' });
      return { status: response.status, text: await response.text() };
    },
    log: child.output,
    stop: () => child.stop().finally(() => rmSync(folder, { recursive: true, force: true })),
  };
}

const fetchVerdict = async (url: string) => (await (await fetch(`${url}/api/verdict`)).json()) as VerdictResponse;

async function verdictUntil(url: string, state: string, check: string, timeoutMs: number): Promise<VerdictResponse> {
  let last: VerdictResponse | undefined;
  const read = async () => {
    await scrape(url);
    last = await fetchVerdict(url);
    const findings = last.parts.flatMap((part) => part.findings);
    return last.state === state && findings.some((one) => one.check === check && one.state === state) && last;
  };
  return until(read, { what: `${check} is ${state}`, everyMs: 2000, timeoutMs }).catch((error: Error) => {
    throw new Error(`${error.message}. ${last?.sentence}`, { cause: error });
  });
}

export interface Dump {
  readonly code: number;
  readonly page: Page;
  /** One line for each failed collector. */
  readonly errors: readonly string[];
}

/** Runs `rackwatch dump`, which prints the metrics and the reasons of failures. */
export async function dump(config: object): Promise<Dump> {
  const { code, stdout, stderr } = await runOnce(['dump'], config);
  return { code, page: new Page(stdout), errors: stderr.split('\n').filter(Boolean) };
}

export interface Diagnosis {
  readonly code: number;
  /** Output of `--json`. */
  readonly report: Report;
}

/** Runs `rackwatch doctor --json`. */
export async function doctor(config: object, namespace?: string): Promise<Diagnosis> {
  const { code, stdout } = await runOnce(['doctor', '--json'], config, namespace);
  return { code, report: JSON.parse(stdout) as Report };
}

/** Runs a command with a configuration that is written as JSON. */
async function runOnce(command: readonly string[], config: object, namespace?: string) {
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-test-'));
  const file = join(folder, 'rackwatch.yaml');
  writeFileSync(file, JSON.stringify(config));
  try {
    return await execute(...inNamespace([...shortRunFlags, program, ...command, '--config', file], namespace));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function execute(command: string, args: readonly string[]): Promise<{ code: number; stdout: string; stderr: string }> {
  return new Promise((resolve, reject) => {
    execFile(command, args, { timeout: 240_000, maxBuffer: 64 * 1024 * 1024 }, (error, stdout, stderr) => {
      const code = error ? error.code : 0;
      if (typeof code === 'number') resolve({ code, stdout, stderr });
      else reject(error);
    });
  });
}

/** @throws with the output of the program if it ends first */
export async function waitHealthy(url: string, child: Running): Promise<void> {
  let exit: number | string | undefined;
  void child.ended.then((codeOrSignal) => {
    exit = codeOrSignal;
  });
  const isHealthyOrEnded = async () =>
    exit !== undefined || (await fetch(`${url}/-/healthy`, { signal: AbortSignal.timeout(MAX_WAIT_MS) })).ok;
  await until(isHealthyOrEnded, { what: `rackwatch answers at ${url}`, timeoutMs: 180_000 });
  if (exit !== undefined) throw new Error(`rackwatch ended with ${exit}:\n${child.output()}`);
}

async function scrape(url: string, { query = '', timeoutSeconds = 10 }: ScrapeOptions = {}): Promise<Page> {
  const response = await fetch(`${url}/metrics${query}`, {
    headers: { 'x-prometheus-scrape-timeout-seconds': String(timeoutSeconds) },
    signal: AbortSignal.timeout(timeoutSeconds * 1000 + MAX_WAIT_MS),
  });
  const text = await response.text();
  if (response.status !== 200) throw new Error(`${response.status} ${text}`);
  return new Page(text);
}

async function scrapeUntil(
  url: string,
  what: string,
  satisfies: (page: Page) => boolean,
  timeoutMs: number,
): Promise<Page> {
  let lastPage = new Page('');
  const findPage = async () => {
    lastPage = await scrape(url);
    return satisfies(lastPage) && lastPage;
  };
  try {
    return await until(findPage, { what, timeoutMs, everyMs: 500 });
  } catch (error) {
    throw new Error(`${(error as Error).message}\nthe last page was:\n${summarizePage(lastPage)}`, { cause: error });
  }
}

/**
 * Summary of a page for an error message: state of targets, collectors and members. Failures come first because long
 * messages are truncated.
 */
export function summarizePage(page: Page): string {
  const relevant =
    /^(rackwatch_(target|collector_(success|errors)|snapshot|member)|lxd_(cluster|instance_(info|state)))/;
  const failed = /^rackwatch_(target_up|collector_success).* 0$|^rackwatch_member_/;
  const lines = page.text.split('\n').filter((line) => relevant.test(line));
  return [...lines.filter((line) => failed.test(line)), ...lines.filter((line) => !failed.test(line))].join('\n');
}
