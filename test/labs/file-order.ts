import { readFileSync } from 'node:fs';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { SLOTS } from './lock.ts';

/**
 * Vitest starts the largest files first, because it expects them to take longest. These files take minutes, whatever
 * their size, and start in this order. It keeps two scenarios and one file that only computes running at a time.
 */
const FIRST = [
  ...['ceph/drills', 'ceph/releases', 'e2e/rolling-reboot', 'incus/cluster', 'sources/services'],
  ...['alerts/shipped', 'alerts/rolling-reboot', 'alerts/real-faults', 'alerts/every-alert', 'checks/scenarios'],
  ...['dashboards/live', 'alerts/newest-delivery', 'alerts/delivery'],
];

function rankOf({ moduleId }: TestSpecification): number {
  const index = FIRST.findIndex((name) => moduleId.endsWith(`/${name}.lab.test.ts`));
  return index === -1 ? FIRST.length : index;
}

const usesLxd = ({ moduleId, project }: TestSpecification): boolean =>
  project.name === 'labs' && /describeLab\([^)]*'lxd'/.test(readFileSync(moduleId, 'utf8'));

/**
 * Starts long files first, and spreads the files of the LXD lab evenly. They run one at a time and together take as
 * long as all others, so one of them must be ready whenever the lab is free.
 */
export class FileOrder extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const bySize = await super.sort(files);
    const sorted = bySize.toSorted((a, b) => rankOf(a) - rankOf(b));
    const labs = sorted.filter(({ project }) => project.name === 'labs');
    const lxd = labs.filter(usesLxd);
    const others = labs.filter((file) => !lxd.includes(file));
    const spread = lxd.flatMap((file) => [file, ...others.splice(0, SLOTS - 1)]);
    return [...sorted.filter((file) => !labs.includes(file)), ...spread, ...others];
  }
}
