/**
 * `npm run bench -- --short` runs all benchmarks with minimal sizes, to check that they work. Results are meaningless,
 * and limits are not checked.
 */
export const isShort = process.env.BENCH_SHORT === '1';

/** Returns the value for a normal or a short run. */
export const scaled = (full, short) => (isShort ? short : full);
