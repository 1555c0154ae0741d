import { graph } from '../kit/panels.ts';
import { ofCluster } from '../kit/query.ts';
import { table } from '../kit/table.ts';
import { port, selected } from './selectors.ts';

const opticalPower = (direction: string): string => `switch_optical_power_watts{${selected}, direction="${direction}"}`;
const minimumPower = `switch_optical_power_limit_watts{${selected}, direction="received", limit="minimum"}`;
/** Uses the weakest laser of a module. The logarithm is undefined without light. */
const toDbm = (watts: string): string => `10 * log10(1000 * min by (${port}) (${watts}) > 0)`;
const ifTransceiver = `and on(${port}) switch_optical_power_watts{${selected}}`;
const memberErrors = `max by (member, device) (rate(node_network_receive_errs_total{${ofCluster}}[15m]))`;
const memberEnd = `max by (${port}, member, device) (rackwatch_cable_end_up{${selected}, end="member"})`;

export const fibres = table({
  title: 'Fibres',
  description:
    'Optical power with the minimum that the receiver needs, and damaged frames per second at both ends. The errors at members come from node_exporter.',
  queries: [
    toDbm(opticalPower('received')),
    toDbm(minimumPower),
    toDbm(opticalPower('transmitted')),
    `max by (${port}) (rate(dot3StatsFCSErrors{${selected}}[15m])) ${ifTransceiver}`,
    `max by (${port}) (0 * ${memberEnd} + on(member, device) group_left() ${memberErrors}) ${ifTransceiver}`,
  ],
  columns: [
    { field: 'switch', title: 'Switch' },
    { field: 'ifName', title: 'Port' },
    { field: 'Value #A', title: 'Receives', unit: 'dBm', decimals: 1 },
    { field: 'Value #B', title: 'Minimum', unit: 'dBm', decimals: 1 },
    { field: 'Value #C', title: 'Transmits', unit: 'dBm', decimals: 1 },
    { field: 'Value #D', title: 'Errors', unit: 'pps', decimals: 2 },
    { field: 'Value #E', title: 'Errors at member', unit: 'pps', decimals: 2 },
  ],
  sortBy: { title: 'Receives' },
  needs: 'transceivers that measure their light',
});

export const receivedLight = graph({
  title: 'Received light',
  description:
    'A sudden drop indicates a bent fibre or a dirty connector. A slow decrease indicates a failing laser at the other end. A loss of 3 dB halves the power.',
  queries: { '{{switch}} {{ifName}}': toDbm(opticalPower('received')) },
  unit: 'dBm',
  needs: 'transceivers that measure their light',
  fromZero: false,
  lines: true,
});

export const temperatureOfTransceivers = graph({
  title: 'Temperature of transceivers',
  description: 'Most transceivers are specified for 70 °C. One that is hotter than the others may fail soon.',
  queries: { '{{switch}} {{ifName}}': `max by (${port}) (switch_transceiver_temperature_celsius{${selected}})` },
  unit: 'celsius',
  needs: 'transceivers that measure their temperature',
  fromZero: false,
  lines: true,
});
