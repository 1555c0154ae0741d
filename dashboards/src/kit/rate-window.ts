// Grafana computes `$__rate_interval` as max(step + scrape interval, 4 × scrape interval). It assumes a scrape interval of
// 15 s unless the data source has another one, but Prometheus scrapes every minute by default. A window with fewer than
// two samples has no rate. The minimum step of a query replaces the scrape interval in this formula, so the windows
// below don't depend on the settings of the data source.

/** Gives a window of four minutes. That also smooths counters that a system updates less often than they are scraped. */
const MIN_STEP = '1m';

/** NSD and switches are read every 60 to 120 s, depending on the scrape interval. Eight minutes contain three reads. */
const MIN_STEP_OF_SLOW_SOURCES = '2m';

const RATE_OF_SLOW_SOURCE = /rate\((nsd_|if[A-Z]|dot3)\w*\{[^}]*\}\[\$__rate_interval\]/;

/** Gives the other queries of a panel the same step as its rates. */
export const minIntervalOf = (queries: string): string | undefined =>
  queries.includes('$__rate_interval') ? MIN_STEP : undefined;

export const minStepOf = (query: string): string | undefined =>
  RATE_OF_SLOW_SOURCE.test(query) ? MIN_STEP_OF_SLOW_SOURCES : minIntervalOf(query);
