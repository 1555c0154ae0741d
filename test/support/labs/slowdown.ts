/**
 * Factor that slows down the labs with accelerated scenarios, for machines on which they fail in spite of their priority
 * (priority.ts). With `RACKWATCH_PACE=4`, each scrape has four times as much time, and the labs take four times as
 * long.
 */
export const slowdown = Number(process.env.RACKWATCH_PACE || 1);
if (!(slowdown >= 1 && Number.isFinite(slowdown)))
  throw new Error(`RACKWATCH_PACE=${process.env.RACKWATCH_PACE}: not a number of 1 or more`);
