import { accents } from '../kit/colors.ts';
import type { PanelDefinition } from '../kit/definition.ts';
import { graph } from '../kit/panels.ts';
import { ofCluster, preferring } from '../kit/query.ts';

type Direction = 'receive' | 'transmit';

const atMembers = (direction: Direction, role: string): string =>
  `role:link_${direction}_bytes:rate5m{${ofCluster}, role="${role}"}`;
const atSwitch = (direction: Direction): string => `role:switch_${direction}_bytes:rate8m{${ofCluster}, role="wan"}`;

/** The mean removes the ripple of a recording whose window contains sometimes one read more. */
const bits = (series: string): string => `8 * max(avg_over_time(${series}[2m]))`;
const percentile = (series: string): string => `8 * max(quantile_over_time(0.95, ${series}[$__range] @ end()))`;

/** @param queryOf applies `show` to the recorded bytes per second of one direction */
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

export const wan = trafficGraph(
  'WAN',
  'Traffic at the switch ports with the role wan, which the provider counts. Without them, traffic of the links of the members with this role.',
  (direction, show) => preferring(show(atSwitch(direction)), atSwitch(direction), show(atMembers(direction, 'wan'))),
);

export const uplink = trafficGraph(
  'Uplink',
  'Traffic of all links of the members with the role uplink.',
  (direction, show) => show(atMembers(direction, 'uplink')),
);

export const mesh = trafficGraph('Mesh', 'Traffic of all links between the members.', (direction, show) =>
  show(atMembers(direction, 'mesh')),
);
