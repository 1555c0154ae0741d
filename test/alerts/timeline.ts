import type { Step } from '../../src/demo/scenario.ts';
import { passTimeUntil } from '../support/scenarios/simulated-time.ts';
import { watchDemo } from '../support/scenarios/watched-demo.ts';
import { query } from './agreement/promtool.ts';
import { INTERVAL_SECONDS, type Recording, type Scrape } from './agreement/recording.ts';
import type { Series } from './agreement/series.ts';
import { isMuted, type LabelSet } from './shipped.ts';

/** Twice the shipped interval, because reads are expensive. */
const STEP_SECONDS = 30;

/** The firing alerts at each evaluation. */
export type Timeline = readonly (readonly LabelSet[])[];

/** Plays the steps in simulated time, and scrapes rackwatch until some minutes after the last one. */
export async function recordEveryScrape(steps: readonly Omit<Step, 'message'>[], minutes: number): Promise<Recording> {
  const demo = await watchDemo({ minAge: '15s' });
  try {
    await demo.scrape();
    const startMs = Date.now();
    const scrapes: Scrape[] = [];
    // In short steps, because a long one would let the running probes time out.
    const waitFor = (seconds: number) => passTimeUntil(() => Date.now() >= startMs + 1000 * seconds);
    const scrapeUntil = async (seconds: number) => {
      while (scrapes.length * STEP_SECONDS <= seconds) {
        await waitFor(STEP_SECONDS * scrapes.length);
        // `toSeries` returns one value per interval.
        scrapes.push({ seconds: scrapes.length * INTERVAL_SECONDS, text: await demo.render() });
      }
      await waitFor(seconds);
    };
    let seconds = 0;
    for (const { act, afterSeconds } of steps) {
      seconds += afterSeconds;
      await scrapeUntil(seconds);
      act(demo.state);
    }
    await scrapeUntil(seconds + 60 * minutes);
    return { startMs, scrapes };
  } finally {
    await demo.close();
  }
}

/** Evaluates the rules with their own delays. */
export function toTimeline(rules: readonly object[], series: readonly Series[]): Timeline {
  const length = series[0]?.values.length ?? 0;
  const firing = 'count_values without (alertstate) ("at", timestamp(ALERTS{alertstate="firing"}))';
  const expr = `count_over_time(${firing}[${length * STEP_SECONDS}s:${STEP_SECONDS}s])`;
  const timeline = Array.from({ length }, (): LabelSet[] => []);
  for (const { at, ...labels } of query(expr, rules, series, STEP_SECONDS))
    timeline[Number(at) / STEP_SECONDS]?.push(labels);
  return timeline;
}

export const isUrgent = ({ severity }: LabelSet): boolean => severity === 'critical' || severity === 'warning';

export const withoutMuted = (timeline: Timeline): Timeline =>
  timeline.map((alerts) => alerts.filter((alert) => !alerts.some((other) => other !== alert && isMuted(alert, other))));

/** The alerts in the order in which they begin. One that ends and returns is listed again. */
export const listStarts = (timeline: Timeline): readonly LabelSet[] =>
  timeline.flatMap((alerts, index) => {
    const before = new Set(timeline[index - 1]?.map((alert) => JSON.stringify(alert)));
    return alerts.filter((alert) => !before.has(JSON.stringify(alert)));
  });
