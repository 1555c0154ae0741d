/** Saves a quarter of the CPU time of a process that ends after a few seconds. */
export const shortRunFlags = ['--no-opt', '--liftoff-only', '--single-threaded-gc', '--min-semi-space-size=32'];

/** Saves a quarter of the CPU time of a process that ends after a few minutes, which V8 spends on optimising code. */
export const labFlags = ['--no-turbo-inlining', '--liftoff-only', '--min-semi-space-size=32'];
