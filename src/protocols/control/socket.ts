import { connect, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { codeOf, describeError, SourceError } from '../../engine/errors.ts';
import { requireFewLines } from '../../engine/size-limits.ts';
import { trustFor } from '../tls/trust.ts';
import { runWithTimeout } from '../with-timeout.ts';
import type { ControlAddress, ControlChannel, Reply } from './channel.ts';

/** Short, because unbound answers no DNS queries while it waits for a client of its control channel. */
const TIMEOUT_MS = 2000;
/** NSD returns 2 kB for each zone with its own statistics, HAProxy 250 bytes for each server. */
const MAX_RESPONSE_BYTES = 16 * 2 ** 20;

/**
 * Opens a connection for each command and sends the command immediately, because unbound and NSD block while they wait
 * for it.
 */
export class ControlSocket implements ControlChannel {
  readonly #address: ControlAddress;
  readonly #commands: readonly string[];

  /** @param commands without line feed */
  constructor(address: ControlAddress, commands: readonly string[]) {
    this.#address = address;
    this.#commands = commands;
  }

  async ask(signal: AbortSignal): Promise<Reply> {
    const responses: string[] = [];
    try {
      for (const command of this.#commands) responses.push(await this.#exchange(command, signal));
    } catch (error) {
      // Other errors, such as missing permissions, do not mean that the daemon is unresponsive, nor does any error
      // after an answer.
      if (signal.aborted || responses.length > 0 || !['connect', 'timeout'].includes(codeOf(error))) throw error;
      return { silence: describeError(error), ...(codeOf(error) === 'timeout' && { hasTimedOut: true }) };
    }
    return { text: responses.join('\n') };
  }

  async #exchange(command: string, signal: AbortSignal): Promise<string> {
    const response = await runWithTimeout(signal, TIMEOUT_MS, (deadline) =>
      exchange(this.#open(), this.#address, command, deadline),
    );
    requireFewLines(response);
    return response;
  }

  #open(): Socket {
    const address = this.#address;
    if ('socket' in address) return connect(address.socket);
    if (!address.identity) return connect(address.port, address.host);
    const { ca, host, identity, port, servername } = address;
    return connectTls({ host, port, servername, secureContext: trustFor({ ca, identity }).context });
  }
}

function exchange(socket: Socket, address: ControlAddress, command: string, signal: AbortSignal): Promise<string> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let length = 0;
    const onAbort = () => socket.destroy(new SourceError('timeout', 'timed out'));
    signal.addEventListener('abort', onAbort, { once: true });
    socket.on('data', (chunk: Buffer) => {
      chunks.push(chunk);
      length += chunk.length;
      if (length > MAX_RESPONSE_BYTES)
        socket.destroy(new SourceError('too_large', `more than ${MAX_RESPONSE_BYTES} bytes`));
    });
    socket.on('error', (error) => reject(explainSocketError(error, address)));
    socket.on('close', () => {
      signal.removeEventListener('abort', onAbort);
      const text = Buffer.concat(chunks).toString('utf8');
      if (text.trim() === '') reject(explainEmptyResponse(address));
      else if (text.startsWith('error')) reject(new SourceError('unavailable', text));
      else resolve(text);
    });
    socket.write(`${command}\n`);
    if (signal.aborted) onAbort();
  });
}

/** Servers also close the connection without a response if they reject the client certificate. */
const explainEmptyResponse = (address: ControlAddress): SourceError =>
  'identity' in address
    ? new SourceError('auth', 'the response is empty: the client certificate was rejected or has expired')
    : new SourceError('connect', 'the connection was closed without a response');

/** A missing socket file counts as a wrong path, not as a stopped daemon, which can leave its socket file behind. */
function explainSocketError(error: Error, address: ControlAddress): Error {
  if (!('socket' in address) || !('code' in error)) return error;
  if (error.code === 'ENOENT') return new SourceError('not_found', `${address.socket} does not exist`);
  if (error.code !== 'EACCES' && error.code !== 'EPERM') return error;
  return new SourceError('forbidden', `${address.socket}: permission denied`, { cause: error });
}
