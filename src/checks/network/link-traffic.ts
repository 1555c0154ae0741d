import { percent } from '../../engine/units.ts';
import { linkThing } from '../../model/things-of-facts.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import type { CheckContext } from '../framework/check.ts';
import { defineFault, type FaultDefinition, mutedInMaintenance } from '../framework/definition.ts';
import { untilItsAlert } from '../framework/delay-rules.ts';
import type { Fault } from '../framework/finding.ts';
import { ratioLimit } from '../framework/limit.ts';
import { groupSeries, type Measured, measuredCheck } from '../framework/measured.ts';
import { rateOf } from '../framework/readings.ts';

/** Above it, queues and latency grow, and the average hides peaks that are already too high. */
const maxUtilization = ratioLimit(0.8, 'Traffic of a link, as a ratio of its speed.');

const SPEED = 'lxd_link_speed_bytes_per_second';

/** Links are full duplex, so the direction with more traffic counts. */
function judgeLink(series: readonly Measured<'member' | 'device' | 'role'>[], { limits }: CheckContext): Fault | [] {
  const speed = series.find(({ metric }) => metric === SPEED);
  if (!speed?.value) return [];
  const ratio = Math.max(...series.map((one) => (one === speed ? 0 : rateOf(one.readings)))) / speed.value;
  if (ratio <= limits.of(maxUtilization)) return [];
  const { device, member } = speed.labels;
  return {
    state: 'degraded',
    thing: linkThing({ member, device }),
    name: `${device} of ${member}`,
    labels: speed.labels,
    value: ratio,
    text: `${device} of ${member} uses ${percent(ratio)} of its speed`,
    plural: 'links are busy',
    member,
  };
}

const linkBusy = defineFault({
  name: 'LinkBusy',
  action: 'Find out what fills the link(s) NAME',
  stableText: 'the link NAME is busy',
  subject: 'saturated links',
  inputs: ['host-resources'],
  limit: maxUtilization,
  delays: [untilItsAlert],
  metrics: ['lxd_link_receive_bytes_total', 'lxd_link_transmit_bytes_total', SPEED],
  check: measuredCheck({
    part: 'network',
    source: lxdFacts,
    metrics: ['lxd_link_receive_bytes_total', 'lxd_link_transmit_bytes_total', SPEED],
    labels: ['member', 'device', 'role'],
    windowMinutes: 5,
    find: (series, context) => groupSeries(series, 'member', 'device').flatMap((ofLink) => judgeLink(ofLink, context)),
  }),
  alert: {
    group: 'lxd',
    component: 'network',
    severity: 'warning',
    for: ['15m', 'a backup or recovery of Ceph may fill a link for some minutes'],
    labels: mutedInMaintenance,
    thingLabels: ['member', 'device'],
    otherLabels: ['role'],
    dashboard: ['rackwatch-network', 'Busiest links'],
  },
});

export const linkTrafficFaults: readonly FaultDefinition[] = [linkBusy];
