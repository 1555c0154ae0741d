import { badAbove0, warningAbove0 } from '../kit/colors.ts';
import { stat } from '../kit/panels.ts';
import { orZero } from '../kit/query.ts';
import { describedPort, hasSwitch, port, selected } from './selectors.ts';

const unhealthyParts = `max by (switch, kind, part) (switch_part_healthy{${selected}}) == 0`;

export const switchesUnreachable = stat({
  title: 'Switches unreachable',
  description: 'Switches that do not answer. If members do not answer either, the rack has no network.',
  queries: { switches: `sum(max by (switch) (switch_up{${selected}}) == bool 0)` },
  thresholds: badAbove0,
});

export const portsDown = stat({
  title: 'Ports down',
  details: 'Ports of the switch',
  description: 'Enabled ports that have a description but no link, because of a cable fault or a device that is off.',
  queries: {
    ports: orZero(
      `count((max by (${port}) (ifOperStatus{${selected}, ifAlias!=""}) != 1) and on(${port}) (max by (${port}) (ifAdminStatus{${selected}}) == 1))`,
      hasSwitch,
    ),
  },
  thresholds: warningAbove0,
});

export const portsOutOfBond = stat({
  title: 'Ports out of their bond',
  details: 'Unbundled ports',
  description: 'Ports that have a link but have left their bond. The bond then has less bandwidth and redundancy.',
  queries: {
    ports: orZero(
      `count((max by (${port}) (switch_lag_member_in_sync{${selected}}) == 0) and on(${port}) (max by (${port}) (ifOperStatus{${selected}}) == 1))`,
      hasSwitch,
    ),
  },
  thresholds: warningAbove0,
});

export const disabledByError = stat({
  title: 'Disabled by an error',
  details: 'Error-disabled ports',
  description: 'Ports that the switch has disabled to protect itself. An administrator must enable them again.',
  queries: { ports: orZero(`count(max by (${port}) (cErrDisableIfStatusCause{${selected}}))`, hasSwitch) },
  thresholds: warningAbove0,
});

export const portsWithErrors = stat({
  title: 'Ports with errors',
  details: 'Lost frames',
  description: 'Ports with damaged frames in the last 15 minutes.',
  queries: {
    ports: orZero(`count(max by (${describedPort}) (rate(dot3StatsFCSErrors{${selected}}[15m])) > 0)`, hasSwitch),
  },
  thresholds: warningAbove0,
});

export const faultyParts = stat({
  title: 'Unhealthy parts',
  details: 'Parts',
  description: 'Power supplies, fans and sensors that the switch reports as faulty, excluding empty slots.',
  queries: { parts: orZero(`count(${unhealthyParts})`, hasSwitch) },
  thresholds: badAbove0,
});
