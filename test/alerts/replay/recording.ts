import type { Scenario, Step } from '../../../src/demo/scenario.ts';
import { passTimeTo } from '../../support/scenarios/simulated-time.ts';
import type { WatchedDemo } from '../../support/scenarios/watched-demo.ts';

/** The longest interval of scrapes that the rules support. */
const INTERVAL_SECONDS = 120;

/** Time for which a fault lasts after its first scrape. The slowest checks need ten minutes. */
const HOLD_SECONDS = 6 * INTERVAL_SECONDS;

/** Minimum age of a fault at its first scrape. OVN's configuration changes once in this time, which shows a lag. */
const ONSET_SECONDS = 100;

/** The steps that cause the fault: all before the longest pause, which ends with the repair. */
export function stepsOfFault(steps: Scenario['steps']): readonly Step[] {
  const pauses = steps.map(({ afterSeconds }) => afterSeconds);
  return steps.slice(0, pauses.indexOf(Math.max(...pauses)));
}

/**
 * Plays the steps of a scenario up to its fault, and lets the fault last. Reads are expensive, so it only scrapes until
 * the last step is visible, and once at the end.
 * @returns `/metrics` of each scrape
 * @param observe is called after each scrape that follows a step, and returns whether it has seen the fault
 */
export async function record(
  demo: WatchedDemo,
  steps: Scenario['steps'],
  observe?: () => Promise<boolean>,
): Promise<readonly string[]> {
  const startMs = Date.now();
  const scrapes: string[] = [];
  let hasBegun = false;
  let isSeen = true;
  const scrapeAt = async (seconds: number) => {
    await passTimeTo(startMs + 1000 * seconds);
    scrapes.push(await demo.scrape());
    if (hasBegun && observe) isSeen = await observe();
  };
  const nextScrape = () => scrapes.length * INTERVAL_SECONDS;
  await scrapeAt(0);
  let stepSeconds = 0;
  for (const { act, afterSeconds } of stepsOfFault(steps)) {
    stepSeconds += afterSeconds;
    while (nextScrape() <= stepSeconds) await scrapeAt(nextScrape());
    await passTimeTo(startMs + 1000 * stepSeconds);
    act(demo.state);
    hasBegun = true;
  }
  const firstWithFault = Math.ceil((stepSeconds + ONSET_SECONDS) / INTERVAL_SECONDS) * INTERVAL_SECONDS;
  await scrapeAt(firstWithFault);
  // Some checks compare reads that are only a few minutes apart, or count one event per read.
  for (let passed = INTERVAL_SECONDS; !isSeen && passed < HOLD_SECONDS; passed += INTERVAL_SECONDS) {
    await passTimeTo(startMs + 1000 * (firstWithFault + passed));
    await demo.scrape();
  }
  await scrapeAt(firstWithFault + HOLD_SECONDS);
  return scrapes;
}
