import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Duplex } from 'node:stream';
import { codeOf, SourceError } from '../../engine/errors.ts';
import { runWithTimeout } from '../with-timeout.ts';
import { Session } from './session.ts';
import { connect } from './transport.ts';

const MAX_RESPONSE_BYTES = 4 * 1024 * 1024;

/**
 * Runs a command of a local daemon over its control socket, as ovs-appctl(8) does (JSON-RPC 1.0).
 * @param pattern path of the socket. A `*` in the file name matches the pid. The newest socket that accepts a
 * connection is used.
 */
export async function runUnixctl(
  pattern: string,
  command: string,
  args: readonly string[],
  { answerTimeoutMs, signal }: { answerTimeoutMs: number; signal: AbortSignal },
): Promise<string> {
  const { stream } = await runWithTimeout(signal, answerTimeoutMs, (deadline) => connectFirst(pattern, deadline));
  const session = new Session(stream, {
    answerTimeoutMs,
    idleMs: answerTimeoutMs * 2,
    maxMessageBytes: MAX_RESPONSE_BYTES,
    onNotification: () => {},
  });
  try {
    const output = await session.request(command, args);
    if (typeof output !== 'string') throw new SourceError('protocol', `${command}: the response is not a string`);
    return output;
  } finally {
    session.close();
  }
}

/**
 * Returns the start time of the daemon in milliseconds since the epoch, which is the mtime of its socket. Undefined if
 * the daemon has just exited.
 */
export async function readStartTime(pattern: string, signal: AbortSignal): Promise<number | undefined> {
  const { path, stream } = await connectFirst(pattern, signal);
  stream.destroy();
  return modifiedAt(path) || undefined;
}

/**
 * The state of a daemon whose command has failed: `silent` if it hangs or was killed, and `stopped` if it has removed
 * its socket. Rethrows all other errors, such as a missing folder, which means that the configuration is wrong.
 */
export function stateAfterError(pattern: string, error: unknown): 'silent' | 'stopped' {
  const { code } = (error ?? {}) as { code?: unknown };
  if (codeOf(error) === 'timeout' || code === 'ECONNREFUSED') return 'silent';
  if (error instanceof NoSocketError || (code === 'ENOENT' && existsSync(dirname(pattern)))) return 'stopped';
  throw error;
}

class NoSocketError extends SourceError {}

/** Tries each matching socket in turn, because killed daemons leave sockets behind that refuse connections. */
async function connectFirst(pattern: string, signal: AbortSignal): Promise<{ path: string; stream: Duplex }> {
  let firstError: unknown;
  for (const path of findSockets(pattern)) {
    try {
      return { path, stream: await connect({ kind: 'unix', path }, undefined, signal) };
    } catch (error) {
      firstError ??= error;
    }
  }
  throw firstError;
}

/** Returns the matching paths, newest first. */
function findSockets(pattern: string): readonly string[] {
  const [prefix = '', suffix, ...others] = basename(pattern).split('*');
  if (suffix === undefined) return [pattern];
  if (others.length > 0) throw new SourceError('not_found', `${pattern}: more than one *`);
  const folder = dirname(pattern);
  const names = readFolder(folder).filter((name) => name.startsWith(prefix) && name.endsWith(suffix));
  if (names.length === 0) throw new NoSocketError('not_found', `${pattern}: no socket matches`);
  const sockets = names.map((name) => join(folder, name)).map((path) => ({ path, time: modifiedAt(path) }));
  return sockets.sort((a, b) => b.time - a.time).map(({ path }) => path);
}

/** Returns 0 if the socket has just been deleted. */
const modifiedAt = (path: string): number => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;

function readFolder(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch (error) {
    throw new SourceError('connect', `${folder} cannot be read`, { cause: error });
  }
}
