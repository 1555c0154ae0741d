import { once } from 'node:events';
import fs from 'node:fs';
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from 'node:worker_threads';
import { FileOperations } from './file-operations.ts';

const TIMEOUT_MS = 2000;
/** Waiting in steps, a pause of the whole process costs one step and not the timeout. */
const STEP_MS = 100;

const threadSource = `
const { busy, port } = require('node:worker_threads').workerData;
const operations = new (${FileOperations})(require('node:fs'));
port.on('message', ({ name, args }) => {
  try {
    const value = operations[name](...args);
    port.postMessage({ value }, value instanceof Uint8Array ? [value.buffer] : []);
  } catch ({ code, message }) {
    port.postMessage({ error: { code, message } });
  }
  Atomics.store(busy, 0, 0);
  Atomics.notify(busy, 0);
});`;

interface Reply<T> {
  readonly value: T;
  readonly error?: { readonly code?: string; readonly message: string };
}

type Name = keyof FileOperations;

/**
 * Synchronous file access with a timeout. A system call cannot be cancelled, so it runs in a thread. After a timeout,
 * all calls fail at once until `resume` finds that it has ended. A hang therefore costs one wait and one thread.
 *
 * The thread takes 10 MB. The pool of libuv would cost nothing, but pages read the archive while they are rendered.
 */
class Disk {
  /** Set from a timeout until `resume` succeeds. */
  hang: Error | undefined;
  readonly #operations = new FileOperations(fs);
  readonly #busy = new Int32Array(new SharedArrayBuffer(4));
  #port: MessagePort | undefined;

  /** Only `serve` needs it. Without it, calls have no timeout. */
  async startThread(): Promise<void> {
    const { port1, port2 } = new MessageChannel();
    const worker = new Worker(threadSource, {
      eval: true,
      workerData: { busy: this.#busy, port: port2 },
      transferList: [port2],
      // The thread must not load the modules that are preloaded into the process.
      execArgv: [],
      env: {},
      resourceLimits: { maxYoungGenerationSizeMb: 1 },
    });
    await once(worker, 'online');
    worker.unref();
    this.#port = port1;
  }

  /** @throws `hang`, or an error of the system */
  call<N extends Name>(name: N, ...args: Parameters<FileOperations[N]>): ReturnType<FileOperations[N]> {
    if (this.hang) throw this.hang;
    if (!this.#port) return Reflect.apply(this.#operations[name], this.#operations, args);
    Atomics.store(this.#busy, 0, 1);
    this.#port.postMessage({ name, args });
    if (!this.waitUntilIdle()) {
      this.hang = new Error(`the access to ${args[0]} hangs`);
      throw this.hang;
    }
    const reply: Reply<ReturnType<FileOperations[N]>> = receiveMessageOnPort(this.#port)?.message;
    if (reply.error) throw Object.assign(new Error(reply.error.message), { code: reply.error.code });
    return reply.value;
  }

  /** Accepts calls again if the one that hung has ended. Its result is dropped. */
  resume(): void {
    if (!this.hang || !this.#port || this.#isBusy) return;
    receiveMessageOnPort(this.#port);
    this.hang = undefined;
  }

  /** @returns false after the timeout */
  waitUntilIdle(): boolean {
    for (let waitedMs = 0; waitedMs < TIMEOUT_MS && this.#isBusy; waitedMs += STEP_MS)
      Atomics.wait(this.#busy, 0, 1, STEP_MS);
    return !this.#isBusy;
  }

  get #isBusy(): boolean {
    return Atomics.load(this.#busy, 0) === 1;
  }
}

/** The file system of the state folder. */
export const disk = new Disk();

export const isNotFound = (error: unknown): boolean => (error as NodeJS.ErrnoException).code === 'ENOENT';

/** Undefined if the file or folder does not exist. */
export function ifExists<T>(access: () => T): T | undefined {
  try {
    return access();
  } catch (error) {
    if (isNotFound(error)) return undefined;
    throw error;
  }
}

/** Undefined if the file is larger. */
export function readBytes(file: string, maxBytes: number): Buffer | undefined {
  const bytes = disk.call('read', file, maxBytes);
  return bytes && Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
}
