import { constants } from 'node:os';
import { runCommand } from './command.ts';
import { createHost } from './host.ts';
import { createOutput } from './output.ts';

const interruption = new AbortController();
let signalStatus: number | undefined;

// The handlers stay, so that neither a second signal nor a closed terminal prevents the cleanup.
function interrupt(signal: NodeJS.Signals): void {
  signalStatus ??= 128 + constants.signals[signal];
  interruption.abort(new Error(`interrupted by ${signal}`));
}
for (const signal of ['SIGHUP', 'SIGINT', 'SIGTERM'] as const) process.on(signal, interrupt);
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => interrupt('SIGPIPE'));

const status = await runCommand(process.argv.slice(2), createHost(interruption.signal), createOutput());
process.exitCode = signalStatus ?? status;
