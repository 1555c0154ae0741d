import * as z from 'zod';
import type { Api } from './api.ts';
import { asFailure, Failure, parseJson, retry, SHORT_MS } from './attempts.ts';
import { listProfiles } from './cluster.ts';
import type { Host } from './host.ts';
import { progressSchema } from './steps.ts';

/** A profile, because a failed `PATCH /1.0` makes Incus 6.0.4 delete the other keys of the server's configuration. */
const RECORD_PROFILE = 'rackwatch-reboot-record';
const RECORD_KEY = 'user.rackwatch.reboot';

export const forgetCommand = (client: string): string => `${client} profile delete ${RECORD_PROFILE} --project default`;

const changesSchema = z.object({
  progress: progressSchema.optional(),
  /** The fsid of the Ceph in which the run has set `noout`. */
  noout: z.string().optional(),
});

export type Changes = Readonly<z.infer<typeof changesSchema>>;

/** The record is quoted in an argument of the client, which Linux limits to 128 KiB. */
const MAX_LENGTH = 96_000;

function serialize({ noout, progress }: Changes): string {
  const text = JSON.stringify({ version: 1, progress, noout });
  return text.length > MAX_LENGTH && progress?.others
    ? serialize({ noout, progress: { ...progress, others: undefined } })
    : text;
}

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
    const text = await this.#readText();
    if (!text) return {};
    return parseJson(changesSchema.extend({ version: z.literal(1) }), text, `the profile ${RECORD_PROFILE}`);
  }

  update(changes: Changes): void {
    this.#changes = { ...this.#changes, ...changes };
    this.#isStored = false;
  }

  /** Only the holder of the lock may call this. */
  async store(): Promise<void> {
    const { noout, progress } = this.#changes;
    const text = progress || noout ? serialize(this.#changes) : undefined;
    await retry(this.#host, SHORT_MS, async () => {
      const result = await this.#write(text).catch(asFailure);
      // The server stores a profile first, and then fails if it cannot notify a member.
      if (result instanceof Failure && (await this.#readText()) !== text) throw result;
    });
    this.#isStored = true;
  }

  /** Undefined if the profile does not exist. */
  async #readText(): Promise<string | undefined> {
    const profile = (await listProfiles(this.#api)).find(({ name }) => name === RECORD_PROFILE);
    return profile && (profile.config?.[RECORD_KEY] ?? '');
  }

  async #write(text: string | undefined): Promise<string> {
    const path = `/1.0/profiles/${RECORD_PROFILE}?project=default`;
    if (text === undefined) return this.#api.send('DELETE', path);
    const profile = { description: 'An unfinished run of rackwatch-reboot', config: { [RECORD_KEY]: text } };
    return (await this.#readText()) === undefined
      ? this.#api.send('POST', '/1.0/profiles?project=default', { name: RECORD_PROFILE, ...profile })
      : this.#api.send('PUT', path, profile);
  }
}
