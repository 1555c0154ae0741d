import { BaseSequencer, type TestSpecification } from 'vitest/node';

/**
 * The longest files with labs, in the order in which they start. Those that need all labs come first.
 */
const FIRST = [
  ...['e2e/rolling-reboot', 'e2e/rack', 'ceph/preflight', 'incus/cluster', 'ceph/releases', 'services/servers'],
  ...['reads/lxd', 'reads/others', 'reboot/lxd', 'reboot/incus6', 'reboot/incus7'],
  ...['first-steps/lxd', 'first-steps/incus', 'agreement/first-half', 'agreement/second-half'],
  ...['alerts/agreement', 'alerts/disturbed-scrapes', 'checks/demo-scenarios'],
  ...['packaging/debian-package', 'ceph/drills', 'lxd/cluster', 'frr/newer', 'incus/rights', 'frr/cluster'],
  ...['insights/redundancy', 'ovn/failover', 'packaging/lxd-instance', 'frr/large-router', 'lxd/maintenance'],
  ...['e2e/preflight', 'http/browser', 'ovn/ordinary-work', 'ovn/incus-daemons'],
  ...['rolling-reboot', 'real-faults', 'every-alert', 'live', 'delivery'].map((name) => `scenarios/${name}`),
];

function rankOf({ moduleId }: TestSpecification): number {
  const index = FIRST.findIndex((name) => moduleId.endsWith(`/${name}.test.ts`));
  return index === -1 ? FIRST.length : index;
}

/** Starts long files first. Vitest only knows the size of a file, which says little about the duration of a lab. */
export class FileOrder extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).toSorted((a, b) => rankOf(a) - rankOf(b));
  }
}
