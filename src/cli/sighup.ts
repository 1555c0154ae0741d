// Handles SIGHUP as soon as this module is loaded, because SIGHUP terminates a process that has no handler.
// main.ts loads this module first for `serve`.
let isPending = false;
let listener: (() => void) | undefined;

process.on('SIGHUP', () => {
  if (listener) listener();
  else isPending = true;
});

/** Calls the listener on each SIGHUP, and immediately if a SIGHUP has already been received. */
export function onSighup(newListener: () => void): void {
  listener = newListener;
  if (isPending) newListener();
}
