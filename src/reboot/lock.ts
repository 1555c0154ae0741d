import { randomUUID } from 'node:crypto';
import * as z from 'zod';
import type { Api } from './api.ts';
import { asFailure, Failure, parseJson, retry, SHORT_MS } from './attempts.ts';
import { listProfiles } from './cluster.ts';
import type { Host } from './host.ts';

/** The lock is a profile, because the creation of a name is atomic. An update with an ETag is not. */
export const LOCK_PROFILE = 'rackwatch-reboot';
const OWNER_KEY = 'user.rackwatch.owner';

const ownerSchema = z.object({
  id: z.uuid(),
  label: z.string(),
  machineId: z.string(),
  pid: z.int().positive(),
  start: z.string(),
});
type Owner = z.infer<typeof ownerSchema>;

/** Allows one run per cluster. It never expires: only the host of a run can prove that the run has ended. */
export class Lock {
  readonly #api: Api;
  readonly #host: Host;
  readonly #client: string;
  readonly #self: Owner;
  #wasRequested = false;

  constructor(api: Api, host: Host, client: string) {
    this.#api = api;
    this.#host = host;
    this.#client = client;
    const { machineId, name, pid, user } = host;
    const label = `${user}@${name},pid=${pid},since=${new Date(host.now()).toISOString().slice(0, 19)}Z`;
    this.#self = { id: randomUUID(), label, machineId, pid, start: host.startOf(pid) ?? '' };
  }

  get wasRequested(): boolean {
    return this.#wasRequested;
  }

  /** Returns the owner that has ended without releasing the lock. @throws if another run may be active */
  async findAbandoned(): Promise<Owner | undefined> {
    const owner = await this.#readOwner(LOCK_PROFILE);
    if (owner) this.#requireEnded(owner);
    return owner;
  }

  async acquire(abandoned: Owner | undefined): Promise<void> {
    this.#wasRequested = true;
    if (abandoned) await this.#remove(abandoned, abandoned);
    const owner = await this.#create(LOCK_PROFILE);
    if (owner.id !== this.#self.id) throw new Failure(`another reboot holds the lock: ${owner.label}`);
    await this.verify();
    // A run can be killed after the takeover, and before it has deleted its claim.
    for (const { config, name } of await listProfiles(this.#api))
      if (name.startsWith(`${LOCK_PROFILE}-`) && config?.[OWNER_KEY]) await this.#delete(name).catch(asFailure);
  }

  /** Called before each change. It also notices if the client was switched to another cluster. */
  async verify(): Promise<void> {
    if ((await this.holder()) !== 'self') throw new Failure('this run no longer holds the lock');
  }

  async holder(): Promise<'self' | 'other' | 'nobody'> {
    const owner = await this.#readOwner(LOCK_PROFILE);
    if (!owner) return 'nobody';
    return owner.id === this.#self.id ? 'self' : 'other';
  }

  async release(): Promise<void> {
    await retry(this.#host, SHORT_MS, async () => {
      if ((await this.holder()) === 'self') await this.#delete(LOCK_PROFILE);
    });
  }

  /**
   * Of two runs that delete an abandoned lock, the slower one would delete the new lock of the other. So only the run
   * that creates a claim with the id of the ended run may do it. A claim can be abandoned as well.
   */
  async #remove(abandoned: Owner, ended: Owner): Promise<void> {
    const claim = `${LOCK_PROFILE}-${ended.id}`;
    const claimant = await this.#create(claim);
    if (claimant.id !== this.#self.id) {
      this.#requireEnded(claimant);
      return this.#remove(abandoned, claimant);
    }
    if ((await this.#readOwner(LOCK_PROFILE))?.id === abandoned.id) await this.#delete(LOCK_PROFILE);
    await this.#delete(claim).catch(asFailure);
  }

  #requireEnded({ label, machineId, pid, start }: Owner): void {
    const held = `another reboot holds the lock: ${label}`;
    if (machineId !== this.#self.machineId) {
      const remove = `${this.#client} profile delete ${LOCK_PROFILE} --project default`;
      throw new Failure(`${held}. If it has ended, use --resume on that host, or here after: ${remove}`);
    }
    const current = this.#host.startOf(pid);
    if (current === start || current === '') throw new Failure(`${held}. It is still running`);
  }

  /** Returns the owner of the name. The status of a conflict is 500, and a response can get lost, so it reads that. */
  #create(name: string): Promise<Owner> {
    const description = `Lock of ${this.#self.label}`;
    const profile = { name, description, config: { [OWNER_KEY]: JSON.stringify(this.#self) } };
    return retry(this.#host, SHORT_MS, async () => {
      const result = await this.#api.send('POST', '/1.0/profiles?project=default', profile).catch(asFailure);
      const owner = result instanceof Failure ? await this.#readOwner(name) : this.#self;
      if (!owner) throw result;
      return owner;
    });
  }

  #delete(name: string): Promise<string> {
    return this.#api.send('DELETE', `/1.0/profiles/${encodeURIComponent(name)}?project=default`);
  }

  async #readOwner(name: string): Promise<Owner | undefined> {
    const profile = (await listProfiles(this.#api)).find((candidate) => candidate.name === name);
    return profile && parseJson(ownerSchema, profile.config?.[OWNER_KEY] ?? '', `the profile ${name}`);
  }
}
