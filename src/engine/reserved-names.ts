import type { Collector } from './source.ts';
import type { FamilyHeader, OpenFamily } from './text/family-text.ts';

/** Names that rackwatch, Prometheus and other processes use for metrics about themselves. */
const reservedNames = /^(rackwatch_|scrape_|go_|process_|promhttp_|prometheus_|nodejs_|ALERTS(_|$)|up$)/;

type WithMetrics = Pick<Collector<never, object>, 'metrics'>;

/** Wraps `open` to reject reserved names and the metrics that `collectors` declare, so a target cannot forge them. */
export const protectReservedNames =
  (collectors: readonly WithMetrics[], runningCollector: WithMetrics, open: OpenFamily): OpenFamily =>
  (header) =>
    // The running collector may open the metrics that it has declared.
    runningCollector.metrics.some((metric: FamilyHeader) => metric === header) || !isReserved(collectors, header.name)
      ? open(header)
      : undefined;

const isReserved = (collectors: readonly WithMetrics[], family: string): boolean =>
  reservedNames.test(family) || collectors.some(({ metrics }) => metrics.some(({ name }) => name === family));
