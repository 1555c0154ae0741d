import { createHash, timingSafeEqual } from 'node:crypto';
import { createRequire } from 'node:module';
import { Worker } from 'node:worker_threads';

/** Logins queue up because bcrypt is slow by design. */
const MAX_QUEUED_PER_CLIENT = 2;

/** Maximum number of clients with queued logins. */
const MAX_QUEUED_CLIENTS = 100;

/** Failed logins are cached, because a misconfigured client keeps sending the same wrong password. */
const MAX_CACHED_FAILURES = 1000;

/** Source of the worker thread. On the main thread, a bcrypt comparison would block all scrapes. */
const workerSource = `
const { parentPort, workerData } = require('node:worker_threads');
const bcrypt = require(workerData);
parentPort.on('message', ({ password, hash }) => parentPort.postMessage(bcrypt.compareSync(password, hash)));`;

/** Passwords of unknown users are compared with this, so that the response time does not reveal which users exist. */
const DUMMY_SALT_AND_HASH = 'abcdefghijklmnopqrstuuABCDEFGHIJKLMNOPQRSTUVWXYZabcde';

export interface Login {
  readonly user: string;
  readonly password: string;
}

interface PendingComparison {
  readonly password: string;
  readonly hash: string;
  readonly resolve: (isMatch: boolean) => void;
  readonly reject: (error: unknown) => void;
}

/** Compares bcrypt hashes one at a time. Clients take turns, so that one client cannot hold up the others. */
export class PasswordVerifier {
  readonly #acceptedDigests = new Map<string, Buffer>();
  /** Digests of failed logins, oldest first. */
  readonly #rejected = new Set<string>();
  /** Queued logins by client address. The first client in the map is served next. */
  readonly #queues = new Map<string, PendingComparison[]>();
  #current: PendingComparison | undefined;
  #worker: Worker | undefined;

  /** Whether the user name and password are valid. Returns undefined if too many logins are queued. */
  async verify(
    users: ReadonlyMap<string, string>,
    { password, user }: Login,
    client: string,
  ): Promise<boolean | undefined> {
    const hash = users.get(user);
    const digest = createHash('sha256').update(`${hash}\0${user}\0${password}`).digest();
    const acceptedDigest = this.#acceptedDigests.get(user);
    if (hash !== undefined && acceptedDigest && timingSafeEqual(acceptedDigest, digest)) return true;
    const key = digest.toString('base64');
    if (this.#rejected.has(key)) return false;
    const queue = this.#queues.get(client) ?? [];
    if (queue.length >= MAX_QUEUED_PER_CLIENT || this.#queues.size >= MAX_QUEUED_CLIENTS) return undefined;
    this.#queues.set(client, queue);
    const isMatch = await this.#compare(password, hash ?? dummyHash(users), queue);
    if (!isMatch || hash === undefined) return this.#cacheFailure(key);
    this.#acceptedDigests.set(user, digest);
    return true;
  }

  async close(): Promise<void> {
    await this.#worker?.terminate();
  }

  #cacheFailure(key: string): false {
    this.#rejected.add(key);
    const [oldest] = this.#rejected;
    if (this.#rejected.size > MAX_CACHED_FAILURES && oldest !== undefined) this.#rejected.delete(oldest);
    return false;
  }

  #compare(password: string, hash: string, queue: PendingComparison[]): Promise<boolean> {
    return new Promise((resolve, reject) => {
      queue.push({ password, hash, resolve, reject });
      if (!this.#current) this.#compareNext();
    });
  }

  #compareNext(): void {
    const [client, queue = []] = this.#queues.entries().next().value ?? [];
    this.#current = queue.shift();
    if (client === undefined || !this.#current) return;
    this.#queues.delete(client);
    if (queue.length > 0) this.#queues.set(client, queue);
    const { hash, password } = this.#current;
    this.#worker ??= this.#startWorker();
    this.#worker.postMessage({ password, hash });
  }

  #startWorker(): Worker {
    const workerData = createRequire(import.meta.url).resolve('bcryptjs');
    const resourceLimits = { maxOldGenerationSizeMb: 32 };
    const worker = new Worker(workerSource, { eval: true, workerData, resourceLimits });
    worker.unref();
    worker.on('message', (isMatch: boolean) => this.#finish((comparison) => comparison.resolve(isMatch)));
    worker.on('error', (error) => this.#finish((comparison) => comparison.reject(error)));
    worker.on('exit', () => {
      this.#worker = undefined;
      this.#finish((comparison) => comparison.reject(new Error('the password worker has stopped')));
    });
    return worker;
  }

  #finish(settle: (comparison: PendingComparison) => void): void {
    const comparison = this.#current;
    this.#compareNext();
    if (comparison) settle(comparison);
  }
}

/** A bcrypt hash that no password matches, with the same cost as the hash of the first user. */
function dummyHash(users: ReadonlyMap<string, string>): string {
  const [first = '$2a$10$'] = users.values();
  return first.slice(0, 7) + DUMMY_SALT_AND_HASH;
}
