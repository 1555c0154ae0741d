// client.mjs resolve SERVER | fetch URL | write POOL: sends a request every 200 ms without waiting for the response.
// After SIGTERM, waits for outstanding responses and prints JSON: number of requests, failed requests, and the longest
// response time in ms.
import { execFile } from 'node:child_process';
import { Resolver } from 'node:dns/promises';
import { promisify } from 'node:util';

const [kind, target] = process.argv.slice(2);
const EVERY_MS = 200;
const TIMEOUT_MS = 2000;

const requests = {
  resolve: async () => {
    const resolver = new Resolver({ timeout: TIMEOUT_MS, tries: 1 });
    resolver.setServers([target]);
    await resolver.resolve4('www.lab.example');
  },
  fetch: async () => {
    const { status } = await fetch(target, {
      headers: { connection: 'close' },
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    if (status !== 200) throw new Error(`status ${status}`);
  },
  // Ceph clients have no timeout.
  write: () => promisify(execFile)('rados', ['-p', target, 'put', 'client', import.meta.filename]),
};

const result = { requests: 0, lost: 0, longestMs: 0 };
const open = new Set();
const timer = setInterval(
  () => {
    const began = performance.now();
    result.requests++;
    const answer = requests[kind]()
      .catch((error) => {
        result.lost++;
        process.stderr.write(`${new Date().toISOString()} ${error.cause?.message ?? error.message}\n`);
      })
      .finally(() => {
        result.longestMs = Math.max(result.longestMs, Math.round(performance.now() - began));
        open.delete(answer);
      });
    open.add(answer);
  },
  kind === 'write' ? 1000 : EVERY_MS,
);

process.on('SIGTERM', async () => {
  clearInterval(timer);
  await Promise.all(open);
  process.stdout.write(`${JSON.stringify(result)}\n`);
  process.exit();
});
