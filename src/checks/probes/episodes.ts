import type { PlacedProbe } from '../../model/probes/probes.ts';

/** The caches of routes and neighbours expire at different times, so one fault fails its probes over some minutes. */
const MAX_GAP_MS = 180_000;

/** Groups the probes that began to fail together. An older outage shows nothing about the place of a new one. */
export function groupByStart(
  probes: readonly PlacedProbe[],
  startOf: (probe: PlacedProbe) => number,
): readonly (readonly PlacedProbe[])[] {
  const episodeOf = new Map<number, number>();
  let episode = 0;
  let lastMs = Number.NEGATIVE_INFINITY;
  for (const startMs of probes.map(startOf).sort((a, b) => a - b)) {
    if (startMs - lastMs > MAX_GAP_MS) episode++;
    episodeOf.set(startMs, episode);
    lastMs = startMs;
  }
  return [...Map.groupBy(probes, (probe) => episodeOf.get(startOf(probe))).values()];
}
