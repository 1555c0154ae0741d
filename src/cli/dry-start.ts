import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { ConfigError } from '../config/problems.ts';
import { describeError } from '../engine/errors.ts';
import { readSystemFile } from '../protocols/text-file.ts';
import { createLogger } from '../telemetry/logger.ts';
import { parseCommandLine } from './command-line.ts';
import { DEFAULT_CONFIG, findConfig } from './default-config.ts';
import { splitAddress } from './listen-address.ts';
import { openApp } from './open-app.ts';
import { createServerFor, loadForServe } from './serve.ts';

/** Takes the steps of `serve` up to its first request, beside a running process. Writes no file. */
export async function findRefusal(args: readonly string[]): Promise<string | undefined> {
  const call = parseCommandLine(['serve', ...args]);
  if (typeof call === 'number') return 'serve does not accept its options: check ARGS in /etc/default/rackwatch';
  const file = call.values.config ?? findConfig() ?? DEFAULT_CONFIG;
  try {
    const { address, config } = loadForServe({ ...call.values, config: file });
    const app = openApp(file, { config, configFile: file, log: createLogger('silent') });
    try {
      await createServerFor(app, address, config).ready();
    } finally {
      await app.close();
    }
    await tryAddress(address);
    return undefined;
  } catch (error) {
    return error instanceof ConfigError ? error.message : describeError(error);
  }
}

async function tryAddress(address: string): Promise<void> {
  const { host, port } = splitAddress(address);
  const server = createServer().listen(port, host || '::');
  try {
    await once(server, 'listening');
    server.close();
  } catch (error) {
    const isInUse = (error as NodeJS.ErrnoException).code === 'EADDRINUSE';
    if (!isInUse || port !== findRunningPort()) throw new Error(`cannot listen on ${address}`, { cause: error });
  }
}

/** The restart frees this port. */
function findRunningPort(): number | undefined {
  const folder = process.env['RUNTIME_DIRECTORY'];
  return folder ? splitAddress(readSystemFile(join(folder, 'address')).trim()).port : undefined;
}
