import type { Prometheus } from '../../../support/labs/prometheus.ts';

/** An alert, and how many times it started to fire. */
export interface Episode {
  readonly alertname: string;
  readonly severity: string;
  readonly member: string;
  readonly count: number;
}

interface Series {
  readonly metric: Readonly<Record<string, string>>;
  readonly values: readonly (readonly [seconds: number, value: string])[];
}

/** Maximum gap between the points of one episode. The query returns a point for each second in which an alert fires. */
const GAP_SECONDS = 2;

/** Returns alerts that have fired since a time in milliseconds, by name. */
export async function episodesOf({ url }: Prometheus, matcher: string, sinceMs: number): Promise<readonly Episode[]> {
  const query = `max by (alertname, severity, member) (ALERTS{alertstate="firing", ${matcher}})`;
  const end = Math.ceil(Date.now() / 1000);
  const parameters = new URLSearchParams({
    query,
    start: String(Math.floor(sinceMs / 1000)),
    end: String(end),
    step: '1',
  });
  const answer = (await (await fetch(`${url}/api/v1/query_range?${parameters}`)).json()) as {
    data: { result: Series[] };
  };
  const episodes = answer.data.result.map(({ metric, values }) => ({
    alertname: metric['alertname'] ?? '',
    severity: metric['severity'] ?? '',
    member: metric['member'] ?? '',
    count: values.filter(([at], index) => index === 0 || at - (values[index - 1]?.[0] ?? 0) > GAP_SECONDS).length,
  }));
  const key = ({ alertname, member }: Episode) => `${alertname} ${member}`;
  return episodes.sort((a, b) => (key(a) < key(b) ? -1 : 1));
}
