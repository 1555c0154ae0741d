import { SourceError } from '../../engine/errors.ts';
import type { LxdCluster } from './cluster.ts';
import type { LxdRequest, Reply } from './server.ts';

/** The operation fields that rackwatch uses. https://documentation.ubuntu.com/lxd/latest/rest-api/#operation */
interface ExecOperation {
  readonly status_code?: number;
  readonly err?: string;
  readonly metadata?: { readonly return?: number; readonly output?: Readonly<Record<string, string>> | null } | null;
}

/** Fields of the request, which replace the defaults: root, and recorded output. */
export interface GuestOptions {
  readonly user?: number;
  readonly group?: number;
  readonly environment?: Readonly<Record<string, string>>;
  readonly 'record-output'?: false;
}

const STATUS_RUNNING = 103;
const STATUS_SUCCESS = 200;
/** Exit status of shells and LXD for a missing program. */
const PROGRAM_NOT_FOUND = 127;

const REQUEST_TIMEOUT_MS = 30_000;
/** Timeout of one `/wait` request. The request is repeated until the program has ended. */
const WAIT_SECONDS = 15;

/**
 * Runs programs in an instance through the API of any member. LXD records the output in files, which
 * rackwatch reads and deletes after the program has ended, so no WebSocket is necessary.
 */
export class LxdExec {
  readonly #cluster: LxdCluster;
  readonly #target: { readonly project: string; readonly instance: string };

  constructor(cluster: LxdCluster, target: { readonly project: string; readonly instance: string }) {
    this.#cluster = cluster;
    this.#target = target;
  }

  /** Waits without a time limit until the program has ended. @throws SourceError */
  async run(
    argv: readonly string[],
    options: GuestOptions = {},
  ): Promise<{ code: number; stdout: string; stderr: string }> {
    // The POST request cannot be retried, so a GET request first makes a reachable member the preferred endpoint.
    await this.#cluster.topology(requestTimeout()).catch(() => undefined);
    const { error, operation } = await this.#send({
      method: 'POST',
      path: this.#withProject(`${this.#instancePath}/exec`),
      body: { command: argv, 'record-output': true, interactive: false, 'wait-for-websocket': false, ...options },
    });
    if (operation === undefined)
      throw new SourceError('protocol', `${this.#cluster.title}: ${error ?? 'the response has no operation'}`);
    const { output, return: code = -1 } = (await this.#wait(operation, argv)) ?? {};
    const { 1: stdout, 2: stderr } = output ?? {};
    try {
      return { code, stdout: await this.#readOutput(stdout), stderr: await this.#readOutput(stderr) };
    } finally {
      for (const path of [stdout, stderr])
        if (path) await this.#send({ method: 'DELETE', path: this.#withProject(path) }).catch(() => undefined);
    }
  }

  /** The status of the instance, such as `Running`. @throws SourceError */
  async readStatus(): Promise<string | undefined> {
    const query = { project: this.#target.project };
    return (await this.#cluster.get<{ status?: string }>(this.#instancePath, requestTimeout(), query)).status;
  }

  get #instancePath(): string {
    return `/1.0/instances/${encodeURIComponent(this.#target.instance)}`;
  }

  /** @param path URL path of the operation, with a query string if the request was forwarded to another member */
  async #wait(path: string, [program = '']: readonly string[]): Promise<ExecOperation['metadata']> {
    const url = new URL(path, 'http://localhost');
    url.pathname += '/wait';
    url.searchParams.set('timeout', String(WAIT_SECONDS));
    for (;;) {
      let reply = await this.#send({ method: 'GET', path: url.pathname + url.search });
      // An error response of `/wait` lacks the exit status, so the operation itself is read.
      if (reply.error !== undefined) reply = await this.#send({ method: 'GET', path });
      const { err, metadata, status_code: status } = (reply.metadata ?? {}) as ExecOperation;
      if (status === STATUS_RUNNING) continue;
      if (status === STATUS_SUCCESS) return metadata;
      if (metadata?.return === PROGRAM_NOT_FOUND)
        throw new SourceError('not_found', `there is no ${program} in the instance ${this.#target.instance}`);
      throw new SourceError('unavailable', `${this.#cluster.title}: ${err || 'the program could not be run'}`);
    }
  }

  async #readOutput(path: string | undefined): Promise<string> {
    if (!path) return '';
    const output = await this.#cluster.sendOnce((server) => server.getText(this.#withProject(path), requestTimeout()));
    return output.toString('utf8');
  }

  #send(request: LxdRequest): Promise<Reply> {
    return this.#cluster.sendOnce((server) => server.send(request, requestTimeout()));
  }

  #withProject(path: string): string {
    const url = new URL(path, 'http://localhost');
    url.searchParams.set('project', this.#target.project);
    return url.pathname + url.search;
  }
}

const requestTimeout = (): AbortSignal => AbortSignal.timeout(REQUEST_TIMEOUT_MS);
