import { BaseSequencer, type TestSpecification } from 'vitest/node';

/**
 * Files that take more than a minute, in the order in which they start. Those that need all labs come first, and then
 * the longest.
 */
const FIRST = [
  ...['e2e/rolling-reboot', 'e2e/rack', 'incus/cluster', 'ceph/releases', 'sources/services', 'bundle/debian-package'],
  ...['alerts/interruptions', 'ceph/drills', 'lxd/cluster', 'frr/routers', 'incus/rights', 'frr/cluster'],
  ...['insights/redundancy', 'ovn/failover', 'recipes/lxd-instance', 'frr/large-router', 'bench/benchmarks'],
  ...['checks/scenarios', 'ceph/values', 'lxd/maintenance', 'checks/preflight', 'http/browser'],
  ...['alerts/shipped', 'alerts/rolling-reboot', 'alerts/real-faults', 'alerts/every-alert', 'dashboards/live'],
  ...['alerts/newest-delivery', 'alerts/delivery', 'bundle/bundle', 'alerts/dead-member'],
];

function rankOf({ moduleId }: TestSpecification): number {
  const index = FIRST.findIndex((name) => moduleId.endsWith(`/${name}.lab.test.ts`));
  return index === -1 ? FIRST.length : index;
}

/** Starts long files first. Vitest only knows the size of a file, which says little about the duration of a lab. */
export class FileOrder extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).toSorted((a, b) => rankOf(a) - rankOf(b));
  }
}
