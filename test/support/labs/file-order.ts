import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** The longest files with labs, in the order in which they start. Those that compute alternate with those that wait. */
const FIRST = [
  ...['rest/lxd-first-half', 'rest/lxd-second-half', 'rest/others', 'restarts/first-half', 'restarts/second-half'],
  ...['e2e/rolling-reboot', 'demo-scenarios/first-half', 'alerts/mesh', 'first-steps/incus', 'ceph/preflight'],
  ...['reads/lxd', 'reboot/lxd', 'incus/cluster', 'demo-scenarios/second-half', 'reboot/incus6', 'ceph/releases'],
  ...['reboot/incus7', 'reads/others', 'first-steps/lxd', 'e2e/rack', 'alerts/incidents', 'probes/outages'],
  ...['outages/first-half', 'outages/second-half', 'outages/pairs', 'alerts/outage-law'],
  ...[
    'incus/ordinary-work',
    'ordinary-work-read-only',
    'lxd/ordinary-work',
    'packaging/upgrade-package',
    'restarts/sample',
  ],
  ...['services/servers', 'first-steps/two-commands', 'alerts/disturbed-scrapes'],
  ...['packaging/debian-package', 'ceph/drills', 'lxd/cluster', 'frr/newer', 'incus/rights', 'frr/cluster'],
  'incus/certificate',
  ...['insights/redundancy', 'ovn/failover', 'packaging/lxd-instance', 'frr/large-router', 'lxd/maintenance'],
  ...['e2e/preflight', 'http/browser', 'ovn/ordinary-work', 'ovn/incus-daemons', 'reads/sample', 'alerts/times'],
  ...['real-faults', 'live', 'interruptions'].map((name) => `scenarios/${name}`),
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
