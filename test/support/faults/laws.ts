/** One round of all clients, and what rackwatch said at its end. */
export interface Sample {
  /** Seconds since the fault. */
  readonly at: number;
  /** Clients that got no answer. */
  readonly lost: readonly string[];
  /** Servers and quorums that gave none. */
  readonly failed: readonly string[];
  readonly state: string;
  readonly headline: string;
  /** Only rackwatch itself has a fault, so the headline is not about the cluster. */
  readonly isOwnFault?: boolean;
}

/**
 * - `unreported`: a client has lost something for good, and the state is ok.
 * - `unnamed`: the state is not ok, but the headline names neither the broken part nor its place.
 * - `false alarm`: the state is broken, although clients, servers and quorums have lost nothing.
 * - `stuck`: the state does not return to ok after the repair.
 */
export type Miss = 'unreported' | 'unnamed' | 'false alarm' | 'stuck';

/** In seconds. docs/reference/detection.md promises the first two. */
export const times = {
  toReport: 180,
  toRecover: 360,
  /** A shorter loss is a failover. */
  forGood: 60,
  /** Four times the hold time of BGP in the lab. */
  quiet: 120,
  /** Ends the observation of a loss that comes and goes. */
  longest: 420,
};

/** The clients that have lost something at the end, and for how many seconds. Only two answers in a row end a loss. */
function listLosses(samples: readonly Sample[]): readonly { client: string; duration: number }[] {
  const endAt = samples.at(-1)?.at ?? 0;
  const clients = new Set(samples.slice(-2).flatMap(({ lost }) => lost));
  return [...clients].map((client) => {
    const isLostAt = (index: number) => samples[index]?.lost.includes(client);
    const lastGood = samples.findLastIndex((_, index) => !isLostAt(index) && !isLostAt(index - 1));
    return { client, duration: endAt - (samples[lastGood + 1]?.at ?? 0) };
  });
}

export const listLostForGood = (samples: readonly Sample[]): readonly string[] =>
  listLosses(samples)
    .filter(({ duration }) => duration >= times.forGood)
    .map(({ client }) => client);

/** `192.0.2.1` is not in `192.0.2.129`, nor `m1` in `vm1`. */
export const hasName = (text: string, name: string): boolean =>
  new RegExp(`(?<![\\w.-])${name.replaceAll('.', '\\.')}(?![\\w-]|\\.\\d)`).test(text);

function judgeReport({ headline, isOwnFault, state }: Sample, names: readonly string[]): Miss | undefined {
  if (state === 'ok') return 'unreported';
  return !isOwnFault && names.some((name) => hasName(headline, name)) ? undefined : 'unnamed';
}

/** Whether more samples could not change the judgement. @param names of the broken part and its place */
export function isDecided(samples: readonly Sample[], names: readonly string[]): boolean {
  const last = samples.at(-1);
  if (!last) return false;
  if (last.at >= times.longest) return true;
  const losses = listLosses(samples);
  // A lesser state can still become a false alarm.
  const quiet = ['ok', 'broken'].includes(last.state) ? times.quiet : times.toReport;
  if (losses.length === 0) return last.at >= quiet && !mayStillRecover(last, samples);
  // An unknown state is often the first of several.
  const isReported = last.state !== 'unknown' && !judgeReport(last, names);
  return losses.every(({ duration }) => duration >= (isReported ? times.forGood : times.toReport));
}

/** A loss or a failure explains the state `broken` for as long as its report may take. */
const isExplained = ({ at }: Sample, samples: readonly Sample[]): boolean =>
  samples.some((one) => one.lost.length + one.failed.length > 0 && one.at <= at && at <= one.at + times.toReport);

/** The state is still broken after a short loss. */
const mayStillRecover = (last: Sample, samples: readonly Sample[]): boolean =>
  last.state === 'broken' && last.failed.length === 0 && isExplained(last, samples);

/** Applies the first two laws to the samples from a fault until its repair. */
export function judge(samples: readonly Sample[], names: readonly string[]): Miss | undefined {
  const last = samples.at(-1);
  if (!last) throw new Error('no samples');
  const isOverdue = listLosses(samples).some(({ duration }) => duration >= times.toReport);
  const miss = isOverdue ? judgeReport(last, names) : undefined;
  if (miss) return miss;
  return samples.some((one) => one.state === 'broken' && !isExplained(one, samples)) ? 'false alarm' : undefined;
}
