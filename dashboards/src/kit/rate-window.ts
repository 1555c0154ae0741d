// Grafana computes `$__rate_interval` as max(step + scrape interval, 4 × scrape interval). It assumes a scrape interval of
// 15 s unless the data source has another one, but Prometheus scrapes every minute by default. A window with fewer than
// two samples has no rate. Each query therefore either falls back to a longer window, or has a minimum step, which
// replaces the scrape interval in this formula.

/** Contains two samples at a scrape interval of two minutes. */
const FALLBACK_WINDOW = '5m';

const sumOfRates = (counters: readonly string[], window: string): string =>
  counters.map((counter) => `rate(${counter}[${window}])`).join(' + ');

/**
 * The sum of the rates of some counters, over the shortest window, so that a burst keeps its height. The long window
 * only applies while no series has a rate, and to instances that still run. It would otherwise continue ended lines.
 */
export const quickRate = (...counters: readonly string[]): string =>
  `${sumOfRates(counters, '$__rate_interval')} or on() ${sumOfRates(counters, FALLBACK_WINDOW)} and ignoring(member) ${counters[0]}`;

/** For tiles and tables, which show the mean of the last minutes. */
export const recentRate = (...counters: readonly string[]): string => sumOfRates(counters, FALLBACK_WINDOW);

/** Gives a window of four minutes. That also smooths counters that a system updates less often than they are scraped. */
const MIN_STEP = '1m';

/** NSD and switches are read every 60 to 120 s, depending on the scrape interval. Eight minutes contain three reads. */
const MIN_STEP_OF_SLOW_SOURCES = '2m';

const RATE_OF_SLOW_SOURCE = /rate\((nsd_|if[A-Z]|dot3)\w*\{[^}]*\}\[\$__rate_interval\]/;

export const isQuickRate = (query: string): boolean => query.includes('[$__rate_interval]) or on() rate(');

/** Gives the other queries of a panel the same step as its rates. */
export const minIntervalOf = (queries: string): string | undefined =>
  queries.includes('$__rate_interval') && !isQuickRate(queries) ? MIN_STEP : undefined;

export const minStepOf = (query: string): string | undefined =>
  RATE_OF_SLOW_SOURCE.test(query) ? MIN_STEP_OF_SLOW_SOURCES : minIntervalOf(query);
