import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { hostname } from 'node:os';
import * as z from 'zod';
import { disk } from '../../archive/disk.ts';
import { cleanTexts } from '../../engine/clean-text.ts';
import { parseJson, readIfExists } from './line-file.ts';

const HEARTBEAT_S = 60;
/** A process renews its lock after a read, and scrapes can be five minutes apart. */
const EXPIRY_S = 360;

const holderSchema = z.object({
  id: z.string(),
  host: z.string(),
  pid: z.number(),
  /** The start of the process according to the kernel. Absent without /proc. */
  ticks: z.string().optional(),
  startedAtMs: z.number(),
  /** The digests of its sources. A process with the same ones is a replica. */
  setup: z.string().optional(),
});

export type Holder = z.output<typeof holderSchema>;

/** Undefined if no such process runs. */
function startTicksOf(pid: number): string | undefined {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    return fields[0] === 'Z' ? undefined : fields[19];
  } catch {
    return undefined;
  }
}

const thisProcess: Holder = {
  id: randomUUID(),
  host: hostname(),
  pid: process.pid,
  ticks: startTicksOf(process.pid),
  startedAtMs: performance.timeOrigin,
};

/** False for a process that has ended, and for one in another container or on another host. */
const isVisible = ({ pid, ticks }: Holder): boolean =>
  pid !== process.pid && ticks !== undefined && ticks === startTicksOf(pid);

/**
 * Decides which process writes the files of a state file. A lock only counts with evidence that its holder runs: the
 * process is visible, or the file changes. So a restart never waits. If it takes the lock of a process that runs in
 * another container, that older process takes it back.
 */
export class StateLock {
  /** The process that holds the lock, unless it is this one. */
  other: Holder | undefined;
  readonly #file: string;
  readonly #self: Holder;
  /** The content at the last look. */
  #text: string | undefined;
  #wasVisible = false;
  #changedAtS = 0;
  #renewAtS = 0;
  #setup: string | undefined;

  constructor(stateFile: string, self = thisProcess) {
    this.#file = `${stateFile}.lock`;
    this.#self = self;
  }

  /** Updates `other`. */
  check(): void {
    const text = this.#read();
    // The holder cannot renew its lock during a hang either.
    if (text !== this.#text) this.#changedAtS = process.uptime();
    if (text === undefined) return;
    const holder = cleanTexts(holderSchema.safeParse(parseJson(text)).data);
    const isOwn = holder?.id === this.#self.id;
    const hasChanged = this.#text !== undefined && text !== this.#text;
    this.other = holder && !isOwn && this.#yieldsTo(holder, hasChanged) ? holder : undefined;
    this.#text = text;
    if (!isOwn) this.#renewAtS = 0;
  }

  /** Takes or renews the lock, unless another process holds it. @throws an error of `Disk` */
  renew(setup?: string): void {
    if (this.other || (process.uptime() < this.#renewAtS && setup === this.#setup)) return;
    const text = JSON.stringify({ version: 1, ...this.#self, setup, uptime: process.uptime() });
    disk.call('replace', this.#file, text);
    this.#text = text;
    this.#setup = setup;
    this.#renewAtS = process.uptime() + HEARTBEAT_S;
  }

  release(): void {
    try {
      if (!this.other) disk.call('remove', this.#file);
    } catch {
      // The next process ignores the file.
    }
  }

  #yieldsTo(holder: Holder, hasChanged: boolean): boolean {
    const wasVisible = this.#wasVisible && holder.id === this.other?.id;
    this.#wasVisible = isVisible(holder);
    if (process.uptime() - this.#changedAtS > EXPIRY_S) return false;
    if (this.#wasVisible) return true;
    if (this.other) return !wasVisible;
    return hasChanged && holder.startedAtMs <= this.#self.startedAtMs;
  }

  /** Undefined during a hang. An unreadable file is no lock. */
  #read(): string | undefined {
    try {
      return readIfExists(this.#file);
    } catch {
      return disk.hang ? undefined : '';
    }
  }
}
