import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { PoolOptions, PoolRunnerInitializer, PoolWorker } from 'vitest/node';
import { requireIsolation } from './isolation.ts';

const name = 'isolated';
const isolate = fileURLToPath(new URL('isolate.sh', import.meta.url));

/** isolate.sh sets these anew, and drops most others. */
const ofNewRun = ['HOME', 'TMPDIR', 'LXD_CONF', 'INCUS_CONF', 'RACKWATCH_ISOLATED'];

/** Starts Vitest's own worker of the pool `forks`. */
function startWorker({ distPath, env, execArgv }: PoolOptions): ChildProcess {
  const variables = Object.entries({ ...env, NODE_CHANNEL_FD: '3', NODE_CHANNEL_SERIALIZATION_MODE: 'advanced' })
    .filter(([key, value]) => value !== undefined && !ofNewRun.includes(key))
    .map(([key, value]) => `${key}=${value}`);
  return spawn(isolate, ['env', ...variables, process.execPath, ...execArgv, join(distPath, 'workers/forks.js')], {
    env: { ...env, RACKWATCH_ISOLATED: '' },
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    serialization: 'advanced',
  });
}

function createPoolWorker(options: PoolOptions): PoolWorker {
  requireIsolation('npm run test:labs');
  const child = startWorker(options);
  const ended = once(child, 'exit');
  return {
    name,
    cacheFs: true,
    on: (event, callback) => child.on(event, callback),
    off: (event, callback) => child.off(event, callback),
    send: (message) => child.send(message),
    deserialize: (data) => data,
    start: async () => undefined,
    stop: async () => {
      child.kill('SIGKILL');
      await ended;
    },
  };
}

/**
 * Gives each test file an isolation of its own, within that of the run. Labs have fixed names and addresses, so files
 * would otherwise wait for each other, and meet the daemons of a failed one.
 */
export const isolatedPool: PoolRunnerInitializer = { name, createPoolWorker };
