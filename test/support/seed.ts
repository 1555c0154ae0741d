export const DEFAULT_SEED = 34;

const text = process.env.RACKWATCH_SEED || String(DEFAULT_SEED);
if (!/^\d{1,10}$/.test(text) || Number(text) >= 2 ** 31)
  throw new Error(`RACKWATCH_SEED=${text}: not a whole number from 0 to ${2 ** 31 - 1}`);

/** Seed of all random test data. It is fixed, so that results repeat. `.ci/run explore` sets a new one. */
export const seed = Number(text);
