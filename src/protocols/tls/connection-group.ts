import type { Socket } from 'node:net';

export type Connections = Pick<ConnectionGroup, 'add' | 'refuse'>;

/**
 * The connections to servers that share a pinned certificate. Open ones outlive its replacement, so that only the
 * requests that happen to need a new connection would fail.
 */
export class ConnectionGroup {
  readonly #sockets = new Set<Socket>();
  /** Endpoints whose last handshake had another certificate. */
  readonly #refused = new Set<string>();

  add(endpoint: string, socket: Socket): void {
    this.#refused.delete(endpoint);
    this.#sockets.add(socket.once('close', () => this.#sockets.delete(socket)));
  }

  /** Makes all clients verify their servers again. A server that stays refused does not disturb the others. */
  refuse(endpoint: string): void {
    if (this.#refused.has(endpoint)) return;
    this.#refused.add(endpoint);
    for (const socket of this.#sockets) socket.destroy();
  }
}
