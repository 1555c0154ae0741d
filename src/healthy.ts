import { existsSync, readFileSync } from 'node:fs';
import { connect } from 'node:net';

/**
 * `healthy.js HOST:PORT|FILE`: health check for containers and systemd. `serve` writes its address to FILE; a missing
 * file counts as healthy, because rackwatch is still starting. Any reaction counts as healthy: a server with TLS,
 * passwords or client certificates refuses this request, but only a hanging process does not react at all.
 */
const TIMEOUT_MS = 4000;

const [, , argument = ''] = process.argv;
const isFile = argument.startsWith('/');
if (isFile && !existsSync(argument)) process.exit(0);
const address = isFile ? readFileSync(argument, 'utf8').trim() : argument;
const colon = address.lastIndexOf(':');
const host = address.slice(0, colon).replace(/^\[|\]$/g, '');
const exit = (status: number) => () => process.exit(status);
let isConnected = false;
connect(Number(address.slice(colon + 1)), host, () => {
  isConnected = true;
})
  .setTimeout(TIMEOUT_MS, exit(1))
  .on('error', () => process.exit(isConnected ? 0 : 1))
  .on('data', exit(0))
  .on('close', exit(0))
  .end('GET /-/healthy HTTP/1.0\r\n\r\n');
