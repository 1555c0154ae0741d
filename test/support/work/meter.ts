import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { Server } from 'node:tls';
import { Evaluator } from '../../../src/verdict/evaluator.ts';

const REQUESTS = 'http.server.request.start';
const CONNECTIONS = 'net.server.socket';

const countRequest = () => simulatedWork.requests++;

function countHandshake(message: unknown): void {
  const { socket } = message as { socket: { server: unknown } };
  if (socket.server instanceof Server) simulatedWork.handshakes++;
}

const { update } = Evaluator.prototype;

/** Counts HTTP requests and TLS handshakes at the servers of this process, which covers every kind of client. */
export function startMeter(): void {
  stopMeter();
  subscribe(REQUESTS, countRequest);
  subscribe(CONNECTIONS, countHandshake);
  // A spy would keep all arguments and results.
  Evaluator.prototype.update = function (...args) {
    simulatedWork.updates++;
    return update.apply(this, args);
  };
}

export function stopMeter(): void {
  unsubscribe(REQUESTS, countRequest);
  unsubscribe(CONNECTIONS, countHandshake);
  Evaluator.prototype.update = update;
}
