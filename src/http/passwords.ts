import { createHash, timingSafeEqual } from 'node:crypto';
import { createRequire } from 'node:module';
import { Worker } from 'node:worker_threads';

/** Maximum number of queued logins per client. Logins queue up because bcrypt is slow on purpose. */
const MAX_WAITING = 2;

/** Maximum number of clients with queued logins. */
const MAX_CLIENTS = 100;

/** Size of the cache of failed logins. A misconfigured client sends the same wrong password again and again. */
const MAX_REJECTED = 1000;

/** Source of the worker thread. On the main thread, a bcrypt comparison would block all scrapes. */
const workerSource = `
const { parentPort, workerData } = require('node:worker_threads');
const bcrypt = require(workerData);
parentPort.on('message', ({ password, hash }) => parentPort.postMessage(bcrypt.compareSync(password, hash)));`;

/** Passwords of unknown users are compared with this, so that the response time does not reveal which users exist. */
const DUMMY_DIGEST = 'abcdefghijklmnopqrstuuABCDEFGHIJKLMNOPQRSTUVWXYZabcde';

export interface Login {
  readonly user: string;
  readonly password: string;
}

interface PendingCheck {
  readonly password: string;
  readonly hash: string;
  readonly resolve: (isMatch: boolean) => void;
  readonly reject: (error: Error) => void;
}

/** Compares bcrypt hashes one at a time. Clients take turns, so that failed logins of one do not delay others. */
export class Passwords {
  readonly #accepted = new Map<string, Buffer>();
  /** Digests of failed logins, oldest first. */
  readonly #rejected = new Set<string>();
  /** Queued logins by client address. The first client in the map is served next. */
  readonly #waiting = new Map<string, PendingCheck[]>();
  #current: PendingCheck | undefined;
  #worker: Worker | undefined;

  /** @returns undefined if too many logins are waiting */
  async isKnown(
    users: ReadonlyMap<string, string>,
    { password, user }: Login,
    client: string,
  ): Promise<boolean | undefined> {
    const hash = users.get(user);
    const digest = createHash('sha256').update(`${hash}\0${user}\0${password}`).digest();
    const accepted = this.#accepted.get(user);
    if (hash !== undefined && accepted && timingSafeEqual(accepted, digest)) return true;
    const key = digest.toString('base64');
    if (this.#rejected.has(key)) return false;
    const waiting = this.#waiting.get(client) ?? [];
    if (waiting.length >= MAX_WAITING || this.#waiting.size >= MAX_CLIENTS) return undefined;
    this.#waiting.set(client, waiting);
    const isMatch = await this.#compare(password, hash ?? dummyHash(users), waiting);
    if (!isMatch || hash === undefined) return this.#reject(key);
    this.#accepted.set(user, digest);
    return true;
  }

  async close(): Promise<void> {
    await this.#worker?.terminate();
  }

  #reject(key: string): false {
    this.#rejected.add(key);
    const [oldest] = this.#rejected;
    if (this.#rejected.size > MAX_REJECTED && oldest !== undefined) this.#rejected.delete(oldest);
    return false;
  }

  #compare(password: string, hash: string, waiting: PendingCheck[]): Promise<boolean> {
    return new Promise((resolve, reject) => {
      waiting.push({ password, hash, resolve, reject });
      if (!this.#current) this.#next();
    });
  }

  #next(): void {
    const [client, waiting = []] = this.#waiting.entries().next().value ?? [];
    this.#current = waiting.shift();
    if (client === undefined || !this.#current) return;
    this.#waiting.delete(client);
    if (waiting.length > 0) this.#waiting.set(client, waiting);
    const { hash, password } = this.#current;
    this.#worker ??= this.#start();
    this.#worker.postMessage({ password, hash });
  }

  #start(): Worker {
    const workerData = createRequire(import.meta.url).resolve('bcryptjs');
    const resourceLimits = { maxOldGenerationSizeMb: 32 };
    const worker = new Worker(workerSource, { eval: true, workerData, resourceLimits });
    worker.unref();
    worker.on('message', (isMatch: boolean) => this.#finish((check) => check.resolve(isMatch)));
    worker.on('error', (error) => this.#finish((check) => check.reject(error)));
    worker.on('exit', () => {
      this.#worker = undefined;
      this.#finish((check) => check.reject(new Error('the password worker has stopped')));
    });
    return worker;
  }

  #finish(settle: (check: PendingCheck) => void): void {
    const check = this.#current;
    this.#next();
    if (check) settle(check);
  }
}

/** A bcrypt hash that no password matches, with the same cost as the hash of the first user. */
function dummyHash(users: ReadonlyMap<string, string>): string {
  const [first = '$2a$10$'] = users.values();
  return first.slice(0, 7) + DUMMY_DIGEST;
}
