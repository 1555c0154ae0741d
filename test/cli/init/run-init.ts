import { readFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { dirname } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { vi } from 'vitest';
import { parse } from 'yaml';
import type { Host } from '../../../src/cli/host.ts';
import { type Lookups, systemLookups } from '../../../src/cli/init/lookups.ts';
import { acceptDefaults, askUser, type Prompt } from '../../../src/cli/init/prompt.ts';
import type { Unread } from '../../../src/cli/init/try-source.ts';
import { setUp } from '../../../src/cli/init.ts';
import { isLoopback } from '../../../src/cli/listen-address.ts';
import type { CliOptions } from '../../../src/cli/options.ts';
import { updatePins } from '../../../src/cli/trust.ts';
import { bracketIPv6 } from '../../../src/engine/brackets.ts';
import type { Network } from '../../../src/protocols/probe/network.ts';
import { shakeHands } from '../../../src/protocols/tls/handshake.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { hostWithoutSystemd } from './fake-host.ts';

/** What `init` finds on the network and on this host. */
export interface Surroundings {
  /** Metrics by URL. */
  readonly managers?: Readonly<Record<string, string>>;
  /** Metrics of ceph-exporters by URL. */
  readonly exporters?: Readonly<Record<string, string>>;
  /** URLs of node_exporter. */
  readonly nodes?: readonly string[];
  readonly monitors?: readonly string[];
  /** Schemes by `HOST:PORT`, without brackets. */
  readonly databases?: Readonly<Record<string, 'ssl' | 'tcp'>>;
  readonly files?: Readonly<Record<string, string>>;
  readonly ownAddresses?: readonly string[];
  /** Addresses by host name. */
  readonly names?: Readonly<Record<string, readonly string[]>>;
  /** The address of this host for each address that it has a route to. */
  readonly routes?: Readonly<Record<string, string>>;
  /** The names that each DNS server knows, by its address. */
  readonly resolvers?: Readonly<Record<string, readonly string[]>>;
  readonly network?: Network;
  /** Whether the configured sources are really read, which needs them on loopback. */
  readonly readsSources?: boolean;
  /** Otherwise, the failures of that read by source. */
  readonly unread?: Readonly<Record<string, readonly Unread[]>>;
  readonly host?: Host;
  /** Replaces the fakes above. */
  readonly lookups?: Lookups;
  /** Whether the answers are typed, and not piped. */
  readonly isTerminal?: boolean;
}

const noNetwork: Network = {
  resolve: () => Promise.reject(Object.assign(new Error('not found'), { code: 'ENOTFOUND' })),
  connect: () => new Socket().destroy(Object.assign(new Error('refused'), { code: 'ECONNREFUSED' })),
  canSendTo: async () => true,
};

/** Lookups that only connect to loopback, and read real files only in `folder`. */
export const fakeLookups = (
  {
    databases = {},
    exporters = {},
    files = {},
    managers = {},
    monitors = [],
    names = {},
    network = noNetwork,
    nodes = [],
    readsSources = false,
    resolvers = {},
    routes = {},
    unread = {},
    ownAddresses = ['10.0.0.5'],
  }: Surroundings,
  folder = '/nowhere',
): Lookups => ({
  readManager: async (url) => managers[url],
  hasNodeExporter: async (url) => nodes.includes(url),
  readMetrics: async (url) => exporters[url],
  findMonitors: async (hosts) => hosts.filter((host) => monitors.includes(host)),
  findDatabase: async (host, port) => databases[`${host}:${port}`],
  isListening: async (host, port) =>
    isLoopback(host)
      ? systemLookups.isListening(host, port)
      : [...nodes, ...Object.keys(managers)].includes(`http://${bracketIPv6(host)}:${port}`) ||
        `${host}:${port}` in databases ||
        (port === 3300 && monitors.includes(host)),
  readSources: async (settings) =>
    readsSources
      ? systemLookups.readSources(settings)
      : { unread: Object.keys(settings).flatMap((name) => unread[name] ?? []), failureOf: () => undefined },
  readFile: (file) => (file.startsWith(`${folder}/`) ? tryRead(file) : files[file]),
  listFolder: (parent) =>
    Object.keys(files).flatMap((file) => (dirname(file) === parent ? file.slice(parent.length + 1) : [])),
  exists: (path) => path in files,
  listOwnAddresses: () => ownAddresses,
  resolve: async (name) => names[name] ?? [],
  sourceAddressFor: async (address) => routes[address],
  askResolver: async (address, name) =>
    resolvers[address]?.includes(name) ?? Promise.reject(new Error('connection refused')),
  network,
});

function tryRead(file: string): string | undefined {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return undefined;
  }
}

/** What the user of a certificate has looked up for `--fingerprint`. */
async function findFingerprint({ certificate, endpoint, token }: CliOptions): Promise<string | undefined> {
  if (token !== undefined || certificate === undefined || !endpoint?.startsWith('https://')) return undefined;
  return (await shakeHands(endpoint).catch(() => undefined))?.fingerprint;
}

/**
 * Runs `init` in this process. Without `answers`, it runs as with --yes, and with the server's `--fingerprint`.
 * `--full-access` is the default, because most servers of the tests have no read-only keys.
 */
export async function runInit(options: CliOptions, surroundings: Surroundings = {}, answers?: readonly string[]) {
  const file = options.config ?? temporaryFile('rackwatch.yaml');
  const lookups = surroundings.lookups ?? fakeLookups(surroundings, dirname(file));
  const { host = hostWithoutSystemd, isTerminal } = surroundings;
  const fingerprint = answers ? undefined : await findFingerprint(options);
  const run = (prompt: Prompt) =>
    setUp(
      { 'full-access': !options['read-only'], ...(fingerprint && { fingerprint }), ...options, config: file },
      prompt,
      lookups,
      host,
    );
  const { output, result: code } = await converse(answers, run, isTerminal);
  const text = readFileSync(file, 'utf8');
  return { file, folder: dirname(file), text, config: parse(text), output, code };
}

/** Runs `trust` in this process, and returns its output. */
export const runTrust = async (file: string, answers: readonly string[]): Promise<string> =>
  (await converse(answers, (prompt) => updatePins(file, prompt))).output;

export async function converse<T>(
  answers: readonly string[] | undefined,
  run: (prompt: Prompt) => Promise<T>,
  isTTY = false,
) {
  let output = '';
  const collect = (text: unknown) => {
    output += String(text);
    return true;
  };
  const input = Object.assign(Readable.from((answers ?? []).map((answer) => `${answer}\n`)), { isTTY });
  const prompt = (answers ? askUser : acceptDefaults)(input, new PassThrough().on('data', collect));
  const spy = vi.spyOn(process.stdout, 'write').mockImplementation(collect);
  try {
    return { result: await run(prompt), output };
  } finally {
    spy.mockRestore();
    prompt.close();
  }
}

/** For a written file that a test runs outside of a network namespace: the simulated clusters publish outside addresses. */
export const withoutProbes = (text: string): string => text.replace(/^ {2}probes:\n.*\n/m, '');
