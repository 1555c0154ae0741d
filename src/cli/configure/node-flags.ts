/** The flags of Node for `serve`. The Dockerfile and packaging/launcher.sh have the same ones. */
export const NODE_FLAGS = [
  // Node 24 would take tens of megabytes for new objects.
  '--max-semi-space-size=4',
  // V8 shrinks the heap in the pause between two scrapes, and would then run a full collection in each one.
  '--heap-growing-percent=30',
  '--no-memory-reducer',
  // Most code runs once per scrape, and is not worth the memory of machine code. Hot loops are still optimised.
  '--no-sparkplug',
  '--no-maglev',
  '--liftoff-only',
  // Each thread keeps memory of its own.
  '--v8-pool-size=1',
] as const;
