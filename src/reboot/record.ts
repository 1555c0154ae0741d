import { z } from 'zod';
import type { Api } from './api.ts';
import { parseJson, retry, SHORT_MS } from './attempts.ts';
import { readServer } from './cluster.ts';
import type { Host } from './host.ts';
import { progressSchema } from './steps.ts';

export const RECORD_KEY = 'user.rackwatch.reboot';

const changesSchema = z.object({
  progress: progressSchema.optional(),
  /** The fsid of the Ceph in which the run has set `noout`. */
  noout: z.string().optional(),
});

export type Changes = Readonly<z.infer<typeof changesSchema>>;

/** The changes that a run still has to undo. They are stored in the cluster before they are made. */
export class ChangeRecord {
  readonly #api: Api;
  readonly #host: Host;
  #changes: Changes = {};
  #isStored = true;

  constructor(api: Api, host: Host) {
    this.#api = api;
    this.#host = host;
  }

  get changes(): Changes {
    return this.#changes;
  }

  get isStored(): boolean {
    return this.#isStored;
  }

  /** The changes in the cluster, which may be those of another run. */
  async read(): Promise<Changes> {
    const text = (await readServer(this.#api)).config?.[RECORD_KEY];
    if (!text) return {};
    return parseJson(changesSchema.extend({ version: z.literal(1) }), String(text), `the server key ${RECORD_KEY}`);
  }

  update(changes: Changes): void {
    this.#changes = { ...this.#changes, ...changes };
    this.#isStored = false;
  }

  /** Only the holder of the lock may call this. */
  async store(): Promise<void> {
    const { noout, progress } = this.#changes;
    const config = { [RECORD_KEY]: progress || noout ? JSON.stringify({ version: 1, progress, noout }) : '' };
    await retry(this.#host, SHORT_MS, () => this.#api.send('PATCH', '/1.0', { config }));
    this.#isStored = true;
  }
}
