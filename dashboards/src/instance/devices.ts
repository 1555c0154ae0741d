import { graph } from '../kit/panels.ts';
import { lxdOrIncus } from '../kit/shared.ts';
import { selected } from './selectors.ts';

// A bridge or a logical volume repeats what passes through other devices, so these graphs add nothing up.

const perDevice = (family: string): string =>
  `max by (device) ${lxdOrIncus('rate', family, `${selected}, device!="lo"`, '$__rate_interval')}`;

export const operations = graph({
  title: 'IOPS by device',
  description: 'Read and write operations per second on each disk. Containers on ZFS do not report them.',
  queries: {
    '{{device}} read': perDevice('disk_reads_completed_total'),
    '{{device}} write': perDevice('disk_writes_completed_total'),
  },
  unit: 'iops',
  lines: true,
});

export const traffic = graph({
  title: 'Traffic by device',
  description: 'Traffic of each interface, including the bridges and tunnels inside the instance.',
  queries: {
    '{{device}} received': `8 * ${perDevice('network_receive_bytes_total')}`,
    '{{device}} sent': `8 * ${perDevice('network_transmit_bytes_total')}`,
  },
  unit: 'bps',
  lines: true,
});

export const lost = graph({
  title: 'Packet loss',
  description: 'Dropped packets and errors per second. The normal value is 0.',
  queries: {
    '{{device}} drops in': perDevice('network_receive_drop_total'),
    '{{device}} errors in': perDevice('network_receive_errs_total'),
    '{{device}} drops out': perDevice('network_transmit_drop_total'),
    '{{device}} errors out': perDevice('network_transmit_errs_total'),
  },
  unit: 'pps',
  lines: true,
});
