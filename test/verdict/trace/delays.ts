import { timing } from '../../../src/model/timing.ts';

type Timing = typeof timing;

/** Such as `outage.for`. */
export type DelayName = { [Stage in keyof Timing]: `${Stage}.${keyof Timing[Stage] & string}` }[keyof Timing];

export const delayNames = Object.entries(timing).flatMap(([stage, delays]) =>
  Object.keys(delays).map((name) => `${stage}.${name}` as DelayName),
);

/** Runs a function while a delay has twice its value. */
export async function withDoubled<T>(delay: DelayName, run: () => Promise<T>): Promise<T> {
  const [stage, name = ''] = delay.split('.');
  const delays = timing[stage as keyof Timing] as Record<string, number>;
  const valueMs = delays[name] as number;
  delays[name] = 2 * valueMs;
  try {
    return await run();
  } finally {
    delays[name] = valueMs;
  }
}
