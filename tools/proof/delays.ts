import { parse } from 'yaml';
import { sources } from '../../src/sources/index.ts';
import { type Alert, matches, readShipped, secondsOf } from '../../test/alerts/shipped.ts';

interface Route {
  readonly receiver?: string;
  readonly matchers?: readonly string[];
  readonly group_wait?: string;
  readonly continue?: boolean;
  readonly routes?: readonly Route[];
}

/** First receiver of an alert, and the maximum delay after the fault in seconds. */
export interface Delay {
  readonly receiver: string;
  readonly seconds: number;
}

const { global } = parse(readShipped('prometheus.yml')) as {
  global: { scrape_interval: string; evaluation_interval: string };
};
const { route: root } = parse(readShipped('alertmanager.yml')) as { route: Route };

/** The first matching route. Child routes inherit missing settings. */
function firstRoute(labels: Readonly<Record<string, string>>, route: Route = root): Route {
  const child = (route.routes ?? []).find(({ matchers = [] }) => matchers.every((matcher) => matches(matcher, labels)));
  return child ? firstRoute(labels, { ...route, routes: [], ...child }) : route;
}

/** BMCs and switches are read less often than they are scraped. */
function readingSeconds({ labels }: Alert): number {
  const name = labels['component'] === 'hardware' ? 'bmc' : labels['component'];
  const minAge = secondsOf(sources.find((source) => source.name === name)?.defaults?.min_age ?? '0s');
  return minAge > secondsOf(global.scrape_interval) ? minAge : 0;
}

/** Time until the mean over scrapes reaches the threshold when nothing answers any more. */
const meanSeconds: Readonly<Record<string, number>> = {
  RackwatchDown: 90,
  RackwatchReplicaDown: 90,
  RackwatchScrapesFailing: 15 * 60,
};

/** Sum of the maximum delays of read, scrape, evaluation, mean over scrapes, `for` and `group_wait`. */
export function delayOf(alert: Alert): Delay {
  const { group_wait = '0s', receiver = '' } = firstRoute({ ...alert.labels, alertname: alert.alert });
  const parts = [global.scrape_interval, global.evaluation_interval, alert.for ?? '0s', group_wait];
  const seconds = parts.reduce(
    (sum, part) => sum + secondsOf(part),
    readingSeconds(alert) + (meanSeconds[alert.alert] ?? 0),
  );
  return { receiver, seconds };
}
