import { badAbove0, steps, texts } from './colors.ts';
import { type SizedPanel, stat } from './panels.ts';
import { orZero } from './query.ts';
import { isAnswering, job } from './shared.ts';

// Panels that several dashboards use.

export const cephHealth = (title: string, width: number): SizedPanel =>
  stat({
    title,
    next: 'storage',
    description: 'Health status that Ceph reports. Unknown while the data from Ceph are outdated.',
    queries: {
      health: `max(2 * rackwatch_ceph_health_state{${job}, state="error"} or rackwatch_ceph_health_state{${job}, state="warn"})`,
    },
    unit: 'short',
    width,
    mappings: texts(
      { value: 0, text: '✓ ok', color: 'good' },
      { value: 1, text: '△ warning', color: 'warning' },
      { value: 2, text: '✗ error', color: 'bad' },
    ),
  });

export const transitPeers = (width = 4): SizedPanel =>
  stat({
    title: 'Working transit peers',
    next: 'routing',
    description: 'Number of transit peers with an established session, by address family.',
    queries: { '{{name}}': `max by (name) (rackwatch_redundancy_current{${job}, component="bgp_transit"})` },
    unit: 'short',
    width,
    showNames: true,
    needs: 'peers with the role transit',
    thresholds: steps([0, 'bad'], [1, 'warning'], [2, 'good']),
  });

export const instancesDown = (): SizedPanel =>
  stat({
    title: 'Instances down',
    next: 'instances',
    description: 'Instances that should run but do not, including those of members that do not answer.',
    queries: {
      instances: orZero(
        `sum(max by (cluster, project, name) (rackwatch_instance_down{${job}} or {__name__=~"(lxd|incus)_instance_state", ${job}, state="error"}))`,
        isAnswering('lxd|incus'),
      ),
    },
    unit: 'short',
    width: 4,
    thresholds: badAbove0,
  });
