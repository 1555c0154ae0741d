import { watchTurns } from './turns.mjs';

/** Preloaded into the rackwatch process. Reports the longest turn of the event loop between two messages. */

let stopWatching;
process.on('message', () => {
  const longest = stopWatching?.();
  stopWatching = longest === undefined ? watchTurns() : undefined;
  process.send({ longest });
});
// The channel must not keep the process running.
process.channel.unref();
