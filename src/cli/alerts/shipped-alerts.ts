import { hasAlert } from '../../checks/framework/definition.ts';
import { type MetricNames, metricsOf } from '../../checks/framework/metric-names.ts';
import { faults } from '../../checks/index.ts';
import { sourcesOfFault } from '../../verdict/findings/fault-index.ts';

export interface ShippedAlert {
  readonly name: string;
  readonly metrics: MetricNames;
  /** Whether it needs this collector, even if it reads none of its metrics. */
  readonly needsCollector?: (source: string, name: string) => boolean;
  /** The BGP peer roles (label `role`) that the alert selects. */
  readonly roles: readonly string[];
}

export const readShippedAlerts = (): readonly ShippedAlert[] =>
  faults
    .filter(hasAlert)
    .toSorted((a, b) => a.alert.group.localeCompare(b.alert.group, 'en'))
    .map((fault) => ({
      name: fault.name,
      metrics: new Set(metricsOf(fault)),
      needsCollector: (source, name) =>
        fault.collectors?.includes(name) === true && sourcesOfFault(fault).includes(source),
      roles: fault.metrics?.includes('frr_bgp_peer_info') ? ['transit'] : [],
    }));
