import { defineFault, type FaultDefinition, mutedInMaintenance } from '../framework/definition.ts';
import { ratioLimit } from '../framework/limit.ts';
import { heldAs, lxdOrIncus, recorded } from '../framework/recordings.ts';
import { cluster, delay, promql, template } from '../framework/template.ts';

const maxUtilization = ratioLimit(0.8, 'Traffic of a link, as a ratio of its speed.');

const utilizationRatio = recorded(
  'member_device:link_utilization:ratio5m',
  promql`
    max without (instance, replica, job) (
    rate(lxd_link_receive_bytes_total[5m]) > rate(lxd_link_transmit_bytes_total[5m]) or rate(lxd_link_transmit_bytes_total[5m])
    or rate(incus_link_receive_bytes_total[5m]) > rate(incus_link_transmit_bytes_total[5m])
    or rate(incus_link_transmit_bytes_total[5m])
    )
    / max without (instance, replica, job) (last_over_time(${lxdOrIncus('link_speed_bytes_per_second')}[5m]) > 0)
  `,
  ['The direction with more traffic, because links are full duplex.'],
);

const linkUtilization = heldAs(
  'link_utilization',
  promql`${utilizationRatio} and on (${cluster}, member, device) ${lxdOrIncus('link_speed_bytes_per_second')}`,
);

const linkBusy = defineFault({
  name: 'LinkBusy',
  subject: 'saturated links',
  inputs: ['host-resources'],
  limit: maxUtilization,
  alert: {
    file: 'lxd',
    component: 'network',
    severity: 'warning',
    comment: [
      template`Above ${maxUtilization}, queues and latency grow, and the average hides peaks that are already too high.`,
    ],
    expr: promql`${linkUtilization} > ${maxUtilization}`,
    for: ['15m', 'a backup or recovery of Ceph may fill a link for some minutes'],
    labels: mutedInMaintenance,
    summary:
      '{{ $labels.device }} ({{ $labels.role }}) on {{ $labels.member }} uses {{ $value | humanizePercentage }} of its speed',
    description: template`
      The {{ $labels.role }} link {{ $labels.device }} of {{ $labels.member }} has used
      {{ $value | humanizePercentage }} of its speed for ${delay}. The dashboard shows which project sends the traffic.
    `,
    dashboard: ['rackwatch-network', 'Busiest links'],
  },
});

export const linkTrafficFaults: readonly FaultDefinition[] = [linkBusy];
