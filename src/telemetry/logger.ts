import { fstatSync, writeSync } from 'node:fs';
import { Socket } from 'node:net';
import pino, { type DestinationStream, type Logger } from 'pino';

/** Keys whose values are redacted in log entries. */
const secretKeys = ['password', 'passphrase', 'token', 'authorization', 'cookie', 'key', 'secret'];

/** Logs JSON lines to standard error. Standard output is reserved for the results of CLI commands. */
export function createLogger(level: string, destination: DestinationStream = new LogDestination()): Logger {
  return pino(
    {
      name: 'rackwatch',
      level,
      base: null,
      timestamp: pino.stdTimeFunctions.isoTime,
      formatters: { level: (label) => ({ level: label }) },
      redact: { paths: secretKeys.flatMap((key) => [key, `*.${key}`, `*.*.${key}`]), censor: '<secret>' },
    },
    destination,
  );
}

/** Maximum amount of log text that is buffered for a slow reader. Further lines are dropped. */
const MAX_PENDING_BYTES = 1024 * 1024;

/** Drops and counts lines that cannot be written (full disk, closed pipe), instead of blocking or crashing. */
export class LogDestination {
  dropped = 0;
  readonly #descriptor: number;
  #write: ((line: string) => void) | undefined;

  constructor(descriptor = 2) {
    this.#descriptor = descriptor;
  }

  write(line: string): void {
    try {
      this.#write ??= this.#open();
      this.#write(line);
    } catch {
      this.dropped++;
    }
  }

  /** Writes to files and terminals synchronously. Buffers writes to pipes and sockets (journald), which can block. */
  #open(): (line: string) => void {
    const stats = fstatSync(this.#descriptor);
    if (stats.isFIFO() || stats.isSocket()) return this.#openPipe();
    return (line) => void writeSync(this.#descriptor, line);
  }

  #openPipe(): (line: string) => void {
    const socket = new Socket({ fd: this.#descriptor, readable: false, writable: true });
    // After an error the socket is no longer writable, and further lines are counted as dropped.
    socket.on('error', () => undefined);
    socket.unref();
    return (line) => {
      if (!socket.writable || socket.writableLength > MAX_PENDING_BYTES) this.dropped++;
      else socket.write(line, (error) => void (error && this.dropped++));
    };
  }
}
