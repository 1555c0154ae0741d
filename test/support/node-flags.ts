/** Saves CPU time in a process that ends after a few seconds. */
export const shortRunFlags = ['--no-opt', '--liftoff-only', '--single-threaded-gc', '--min-semi-space-size=32'];
