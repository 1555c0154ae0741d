import { expressionsOf } from '../../checks/framework/alert-inputs.ts';
import { type MetricNames, metricNamesIn } from '../../checks/framework/metric-names.ts';
import { faults } from '../../checks/index.ts';
import { sourcesOfFault } from '../../verdict/findings/fault-index.ts';

export interface ShippedAlert {
  readonly name: string;
  /** Includes the metrics of the recording rules that the alert uses. */
  readonly metrics: MetricNames;
  /** Whether it needs this collector, even if it reads none of its metrics. */
  readonly needsCollector?: (source: string, name: string) => boolean;
  /** The BGP peer roles (label `role`) that the alert selects. */
  readonly roles: readonly string[];
}

/** In the order of the rule files. */
export const readShippedAlerts = (): readonly ShippedAlert[] =>
  faults
    .toSorted((a, b) => a.alert.file.localeCompare(b.alert.file, 'en'))
    .map((fault) => {
      const expressions = expressionsOf(fault);
      return {
        name: fault.name,
        metrics: metricNamesIn(expressions.join('\n')),
        needsCollector: (source, name) =>
          fault.collectors?.includes(name) === true && sourcesOfFault(fault).includes(source),
        roles: fault.metrics?.includes('frr_bgp_peer_info') ? ['transit'] : [],
      };
    });
