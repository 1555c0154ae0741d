import { texts, upOrDown, yesIsBad } from '../kit/colors.ts';
import type { Row } from '../kit/dashboard.ts';
import { faultyThings } from '../kit/faulty-things.ts';
import { graph } from '../kit/panels.ts';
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
  { field: 'switch', title: 'Switch' },
] as const;

const cable = `${port}, member, device`;
const cableEndUp = (end: string): string => `max by (${cable}) (rackwatch_cable_end_up{${selected}, end="${end}"})`;

export const ports: Row = {
  title: 'Ports',
  panels: [
    table({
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
        { field: 'ifName', title: 'Port', width: 90 },
        { field: 'ifAlias', title: 'Description' },
        { field: 'Value #A', title: 'Link', mappings: portStateTexts, width: 80 },
        { field: 'Value #B', title: 'Speed', unit: 'bps', decimals: 0, width: 90 },
        { field: 'Value #E', title: 'Duplex', mappings: duplexTexts, width: 80 },
        { field: 'Value #C', title: 'In', unit: 'bps', decimals: 1, width: 100 },
        { field: 'Value #D', title: 'Out', unit: 'bps', decimals: 1, width: 100 },
      ],
      sortBy: { title: 'Port' },
      needs: 'ports with a description',
      width: 14,
      height: 12,
    }),
    table({
      title: 'Neighbours',
      description: 'Device at the other end of each port, according to LLDP or CDP.',
      queries: [`max by (${port}, neighbor, neighbor_port) (switch_neighbor_info{${selected}})`],
      columns: [
        { field: 'switch', title: 'Switch', width: 80 },
        { field: 'ifName', title: 'Port', width: 90 },
        { field: 'neighbor', title: 'Neighbour' },
        { field: 'neighbor_port', title: 'Its port', width: 110 },
      ],
      sortBy: { title: 'Port' },
      width: 10,
      height: 12,
    }),
    table({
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
        { field: 'ifName', title: 'Port', width: 90 },
        { field: 'Value #A', title: 'Link', mappings: upOrDown },
        memberColumn,
        { field: 'device', title: 'Member port' },
        { field: 'Value #B', title: 'Member link', mappings: upOrDown },
        { field: 'Value #C', title: 'Wrong port', mappings: yesIsBad },
        { field: 'Value #D', title: 'Wrong bundle', mappings: yesIsBad },
      ],
      sortBy: { title: 'Port' },
      width: 24,
    }),
    graph({
      title: 'Received by role',
      description: 'Traffic that the switch receives at the ports of providers, uplinks and BMCs.',
      queries: { '{{role}}': portsByRole('ifHCInOctets', selected) },
      unit: 'bps',
      needs: 'ports with a role',
      width: 8,
    }),
    graph({
      title: 'Sent by role',
      description: 'Traffic that the switch sends at the ports of providers, uplinks and BMCs.',
      queries: { '{{role}}': portsByRole('ifHCOutOctets', selected) },
      unit: 'bps',
      needs: 'ports with a role',
      width: 8,
    }),
    graph({
      title: 'Lost frames',
      description: 'Damaged and dropped frames per second by port. The normal value is 0.',
      queries: {
        '{{ifName}} {{ifAlias}} damaged': `max by (${describedPort}) (${rate('dot3StatsFCSErrors')}) > 0`,
        '{{ifName}} {{ifAlias}} dropped': `max by (${describedPort}) (${rate('ifOutDiscards')}) > 0`,
      },
      unit: 'pps',
      width: 8,
    }),
    faultyThings({
      title: 'Unbundled ports',
      description: 'Ports that have a link but have left their bond.',
      faulty: `switch_lag_member_in_sync{${selected}} == 0 and on(${port}) ifOperStatus{${selected}} == 1`,
      known: hasSwitch,
      columns: [...portColumns, { field: 'lag', title: 'Bond' }],
      width: 12,
    }),
    faultyThings({
      title: 'Error-disabled ports',
      description: 'Ports that the switch has disabled because of an error.',
      faulty: `cErrDisableIfStatusCause{${selected}}`,
      known: hasSwitch,
      columns: [...portColumns, { field: 'ifAlias', title: 'Description' }],
      width: 12,
    }),
  ],
};
