// serve-floor.mjs serve --config FILE: an empty Fastify with undici, which answers every request with one line.
import { readFileSync } from 'node:fs';
import Fastify from 'fastify';
import 'undici';

const [host, port] = JSON.parse(readFileSync(process.argv.at(-1), 'utf8')).listen.split(':');
await Fastify()
  .get('/*', async () => 'up 1\n')
  .listen({ host, port: Number(port) });
console.error(JSON.stringify({ msg: 'listening' }));
