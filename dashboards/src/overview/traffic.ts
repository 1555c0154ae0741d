import { accents } from '../kit/colors.ts';
import type { PanelDefinition } from '../kit/definition.ts';
import { graph } from '../kit/panels.ts';
import { overRange, percentile95 } from '../kit/query.ts';
import { computed } from '../kit/recordings.ts';
import { job } from '../kit/shared.ts';

type Direction = 'receive' | 'transmit';

const atMembers = (direction: Direction, role: string): string =>
  computed(`role:link_${direction}_bytes:rate5m`, `role="${role}"`);

const wanPorts = `switch_port_info{${job}, role="wan"}`;
const portCounters = { receive: 'ifHCInOctets', transmit: 'ifHCOutOctets' };

/** With the window of the recordings `role:switch_*_bytes:rate8m`. */
const atSwitch = (direction: Direction): string =>
  `(sum(max by (switch, ifName) (rate(${portCounters[direction]}{${job}}[8m15s]) and on(switch, ifName) ${wanPorts})))`;

const bits = (series: string): string => `8 * max(${series})`;
const percentile = (series: string): string => bits(percentile95(series));

/** @param queryOf applies `show` to the bytes per second of one direction */
const trafficGraph = (
  title: string,
  description: string,
  queryOf: (direction: Direction, show: (series: string) => string) => string,
): PanelDefinition =>
  graph({
    title,
    description: `${description} Outgoing traffic is below the axis. Dashed lines are the 95th percentile of the time range.`,
    next: 'network',
    queries: {
      in: queryOf('receive', bits),
      out: queryOf('transmit', bits),
      '95th in': queryOf('receive', percentile),
      '95th out': queryOf('transmit', percentile),
    },
    styles: {
      in: { color: accents.first },
      out: { color: accents.second, below: true },
      '95th in': { color: accents.first, dashed: true },
      '95th out': { color: accents.second, below: true, dashed: true },
    },
    unit: 'bps',
    needs: `links with the role ${title.toLowerCase()}`,
  });

/** While a switch is silent, the line has a gap instead of jumping to the other measurement. */
export const wan = trafficGraph(
  'WAN',
  'Traffic at the switch ports with the role wan, which the provider counts. Without them, traffic of the links of the members with this role.',
  (direction, show) =>
    `${show(atSwitch(direction))} or ${show(atMembers(direction, 'wan'))} unless on() ${overRange('last_over_time', wanPorts)}`,
);

export const uplink = trafficGraph(
  'Uplink',
  'Traffic of all links of the members with the role uplink.',
  (direction, show) => show(atMembers(direction, 'uplink')),
);

export const mesh = trafficGraph('Mesh', 'Traffic of all links between the members.', (direction, show) =>
  show(atMembers(direction, 'mesh')),
);
