import { texts, upOrDown, yesIsBad } from '../kit/colors.ts';
import type { PanelDefinition } from '../kit/definition.ts';
import { faultyThings } from '../kit/faulty-things.ts';
import { graph } from '../kit/panels.ts';
import { orNone } from '../kit/query.ts';
import { memberColumn } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import { describedPort, hasSwitch, port, portsByRole, selected } from './selectors.ts';

const portStateTexts = texts(
  { value: 1, text: '✓ up', color: 'good' },
  { value: 2, text: '– down', color: 'unknown' },
  { value: 7, text: '– down', color: 'unknown' },
);
/** EtherLike-MIB. */
const duplexTexts = texts(
  { value: 1, text: 'unknown', color: 'unknown' },
  { value: 2, text: '△ half', color: 'warning' },
  { value: 3, text: 'full', color: 'good' },
);
/** Ports with a description; the others are unused or unimportant. */
const withAlias = `${selected}, ifAlias!=""`;
const rate = (family: string, matchers = selected): string => `rate(${family}{${matchers}}[$__rate_interval])`;

const portColumns = [
  { field: 'ifName', title: 'Port' },
  { field: 'switch', title: 'Switch', width: 80 },
] as const;

const cable = `${port}, member, device`;
const cableEndUp = (end: string): string => `max by (${cable}) (rackwatch_cable_end_up{${selected}, end="${end}"})`;

export const portsOfSwitch = table({
  title: 'Ports of the switch',
  description: 'State and traffic of all ports with a description.',
  queries: [
    `max by (${describedPort}) (ifOperStatus{${withAlias}})`,
    `max by (${describedPort}) (ifHighSpeed{${withAlias}}) * 1e6`,
    `8 * max by (${describedPort}) (${rate('ifHCInOctets', withAlias)})`,
    `8 * max by (${describedPort}) (${rate('ifHCOutOctets', withAlias)})`,
    `max by (${describedPort}) (dot3StatsDuplexStatus{${withAlias}})`,
  ],
  columns: [
    { field: 'switch', title: 'Switch', width: 80 },
    { field: 'ifName', title: 'Port' },
    { field: 'ifAlias', title: 'Description', width: 160 },
    { field: 'Value #A', title: 'Link', mappings: portStateTexts },
    { field: 'Value #B', title: 'Speed', unit: 'bps', decimals: 0 },
    { field: 'Value #E', title: 'Duplex', mappings: duplexTexts },
    { field: 'Value #C', title: 'In', unit: 'bps', decimals: 1 },
    { field: 'Value #D', title: 'Out', unit: 'bps', decimals: 1 },
  ],
  sortBy: { title: 'Port' },
  needs: 'ports with a description',
});

export const neighbours = table({
  title: 'Neighbours',
  description: 'Device at the other end of each port, according to LLDP or CDP.',
  queries: [`max by (${port}, neighbor, neighbor_port) (switch_neighbor_info{${selected}})`],
  columns: [
    { field: 'switch', title: 'Switch', width: 80 },
    { field: 'ifName', title: 'Port', width: 85 },
    { field: 'neighbor', title: 'Neighbour', width: 170 },
    { field: 'neighbor_port', title: 'Remote port', width: 150 },
  ],
  sortBy: { title: 'Port' },
});

export const cablesToMembers = table({
  title: 'Cables to members',
  description: 'Both ends of each cable, as reported by switch and member, and contradictions between them.',
  queries: [
    cableEndUp('switch'),
    cableEndUp('member'),
    `max by (${cable}) (rackwatch_cable_fault{${selected}, fault="wrong_port"})`,
    `max by (${cable}) (rackwatch_cable_fault{${selected}, fault="wrong_bundle"})`,
  ],
  columns: [
    { field: 'switch', title: 'Switch', width: 80 },
    { field: 'ifName', title: 'Port' },
    { field: 'Value #A', title: 'Link', mappings: upOrDown },
    memberColumn,
    { field: 'device', title: 'Member port' },
    { field: 'Value #B', title: 'Member link', mappings: upOrDown },
    { field: 'Value #C', title: 'Wrong port', mappings: yesIsBad },
    { field: 'Value #D', title: 'Wrong bundle', mappings: yesIsBad },
  ],
  sortBy: { title: 'Port' },
});

export const receivedByRole = graph({
  title: 'Received by role',
  description: 'Traffic that the switch receives at the ports of providers, uplinks and BMCs.',
  queries: { '{{role}}': portsByRole('ifHCInOctets', selected) },
  unit: 'bps',
  needs: 'ports with a role',
});

export const sentByRole = graph({
  title: 'Sent by role',
  description: 'Traffic that the switch sends at the ports of providers, uplinks and BMCs.',
  queries: { '{{role}}': portsByRole('ifHCOutOctets', selected) },
  unit: 'bps',
  needs: 'ports with a role',
});

const lostBy = (family: string, cause: string): string =>
  `label_replace(max by (${describedPort}) (${rate(family)}) > 0, "cause", "${cause}", "", "")`;

export const lostFrames = graph({
  title: 'Lost frames',
  description: 'Damaged and dropped frames per second by port. The normal value is 0.',
  queries: orNone(
    `${lostBy('dot3StatsFCSErrors', 'damaged')} or ${lostBy('ifOutDiscards', 'dropped')}`,
    hasSwitch,
    'switch',
    'ifName',
    'ifAlias',
    'cause',
  ),
  unit: 'pps',
});

const trafficByPort = (title: string, family: string, description: string): PanelDefinition =>
  graph({
    title,
    description,
    queries: { '{{switch}} {{ifName}} {{ifAlias}}': `8 * max by (${describedPort}) (${rate(family, withAlias)})` },
    unit: 'bps',
    table: true,
    needs: 'ports with a description',
  });

export const receivedByPort = trafficByPort(
  'Received by port',
  'ifHCInOctets',
  'Traffic that the switch receives at each port with a description.',
);
export const sentByPort = trafficByPort(
  'Sent by port',
  'ifHCOutOctets',
  'Traffic that the switch sends at each port with a description.',
);

export const unbundledPorts = faultyThings({
  title: 'Unbundled ports',
  description: 'Ports that have a link but have left their bond.',
  faulty: `switch_lag_member_in_sync{${selected}} == 0 and on(${port}) ifOperStatus{${selected}} == 1`,
  known: hasSwitch,
  columns: [...portColumns, { field: 'lag', title: 'Bond' }],
});

export const errorDisabledPorts = faultyThings({
  title: 'Error-disabled ports',
  description: 'Ports that the switch has disabled because of an error.',
  faulty: `cErrDisableIfStatusCause{${selected}}`,
  known: hasSwitch,
  columns: [...portColumns, { field: 'ifAlias', title: 'Description' }],
});
