import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '../free-port.ts';
import { run, until } from './lab.ts';
import { type AlertLab, programOf } from './needs.ts';
import { start } from './process.ts';
import { slowdown } from './slowdown.ts';

/** An alert in the format of Alertmanager's API. */
export interface HeldAlert {
  readonly labels: Readonly<Record<string, string>>;
  readonly receivers: readonly { readonly name: string }[];
  readonly status: {
    readonly state: 'active' | 'suppressed' | 'unprocessed';
    readonly inhibitedBy: readonly string[];
    readonly silencedBy: readonly string[];
  };
}

/** A local Alertmanager. */
export interface Alertmanager {
  readonly url: string;
  /** Address for the mesh. */
  readonly peer: string;
  alerts(): Promise<readonly HeldAlert[]>;
  /** Runs amtool. */
  amtool(...args: readonly string[]): Promise<string>;
  log(): string;
  stop(): Promise<void>;
}

interface Options {
  readonly lab: AlertLab;
  /** Configuration file. */
  readonly file: string;
  readonly port: number;
  /** `peer` addresses of the mesh. */
  readonly peers?: readonly string[];
  /** Time for which it waits for each preceding one. The default suits shortened intervals. */
  readonly peerTimeoutSeconds?: number;
  /** CA certificate of the mail server in PEM. */
  readonly caFile?: string;
  /** Folder for its data, which then outlive the process. */
  readonly storage?: string;
  /** Replaces the flags of the mesh. */
  readonly flags?: readonly string[];
}

/**
 * Starts Debian's Alertmanager. Within a mesh, an Alertmanager waits for the preceding ones before it sends
 * notifications.
 */
export async function startAlertmanager({
  caFile = '',
  file,
  flags,
  lab,
  peers = [],
  peerTimeoutSeconds = 3 * slowdown,
  port,
  storage,
}: Options): Promise<Alertmanager> {
  const data = mkdtempSync(join(tmpdir(), 'rackwatch-alertmanager-'));
  const url = `http://127.0.0.1:${port}`;
  const peer = `127.0.0.1:${await freePort()}`;
  const mesh = flags ?? [
    `--cluster.listen-address=${peer}`,
    `--cluster.peer-timeout=${peerTimeoutSeconds}s`,
    '--cluster.settle-timeout=2s',
  ];
  const child = start(
    'alertmanager',
    programOf(lab, 'prometheus-alertmanager'),
    [
      ...[`--config.file=${file}`, `--storage.path=${storage ?? data}`, `--web.listen-address=127.0.0.1:${port}`],
      ...[`--web.external-url=${url}`, ...mesh, ...peers.map((address) => `--cluster.peer=${address}`)],
    ],
    { env: { SSL_CERT_FILE: caFile } },
  );
  const isReady = async () => (await fetch(`${url}/-/ready`)).ok;
  await until(isReady, { what: 'Alertmanager is ready' }).catch(async (error) => {
    await child.stop();
    throw new Error(`${error.message}\n${child.output()}`, { cause: error });
  });
  return {
    url,
    peer,
    alerts: async () => (await (await fetch(`${url}/api/v2/alerts`)).json()) as readonly HeldAlert[],
    amtool: (...args) => run(programOf(lab, 'amtool'), [`--alertmanager.url=${url}`, ...args]),
    log: child.output,
    stop: async () => {
      await child.stop();
      rmSync(data, { recursive: true, force: true });
    },
  };
}
