import { accents } from '../kit/colors.ts';
import type { PanelDefinition } from '../kit/definition.ts';
import { type Direction, linkTraffic } from '../kit/link-traffic.ts';
import { graph } from '../kit/panels.ts';
import { overRange, percentile95 } from '../kit/query.ts';
import { job } from '../kit/shared.ts';

const wanPorts = `switch_port_info{${job}, role="wan"}`;
const portCounters = { receive: 'ifHCInOctets', transmit: 'ifHCOutOctets' };

/**
 * rackwatch reads a switch every one to two minutes, and the window must contain three reads. At a scrape interval of
 * 15 s, its samples span exactly eight reads.
 */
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
    `${show(atSwitch(direction))} or ${show(linkTraffic(direction, 'wan'))} unless on() ${overRange('last_over_time', wanPorts)}`,
);

export const uplink = trafficGraph(
  'Uplink',
  'Traffic of all links of the members with the role uplink.',
  (direction, show) => show(linkTraffic(direction, 'uplink')),
);

export const mesh = trafficGraph('Mesh', 'Traffic of all links between the members.', (direction, show) =>
  show(linkTraffic(direction, 'mesh')),
);
