import { existsSync, readFileSync } from 'node:fs';
import { connect } from 'node:net';

/**
 * `healthy.js HOST:PORT|FILE`: health check for containers and systemd. `serve` writes its address to FILE; a missing
 * file counts as healthy, because rackwatch is still starting. Any response or disconnect also counts as healthy,
 * because a server with TLS, passwords or client certificates rejects this request. A hung process times out.
 */
const TIMEOUT_MS = 4000;

const [, , argument = ''] = process.argv;
const isFile = argument.startsWith('/');
if (isFile && !existsSync(argument)) process.exit(0);
const address = isFile ? readFileSync(argument, 'utf8').trim() : argument;
const colon = address.lastIndexOf(':');
const host = address.slice(0, colon).replace(/^\[|\]$/g, '');
const exitWith = (status: number) => () => process.exit(status);
let isConnected = false;
connect(Number(address.slice(colon + 1)), host, () => {
  isConnected = true;
})
  .setTimeout(TIMEOUT_MS, exitWith(1))
  .on('error', () => process.exit(isConnected ? 0 : 1))
  .on('data', exitWith(0))
  .on('close', exitWith(0))
  .end('GET /-/healthy HTTP/1.0\r\n\r\n');
