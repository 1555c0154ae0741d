import { queryOf } from '../../dashboards/built.ts';
import { toTestFile } from './cases.ts';

/** Test for promtool: `rack` has a BMC, and `desk` only has node_exporter, whose raw series must not be shown. */
export const hostSensors = (): string =>
  toTestFile({
    series: {
      'rackwatch_member_reachable{member="rack"}': '1x10',
      'rackwatch_member_reachable{member="desk"}': '1x10',
      'bmc_temperature_celsius{member="rack", sensor="CPU Temp"}': '60x10',
      'bmc_fan_speed_rpm{member="rack", sensor="FAN1"}': '5000x10',
      'rackwatch_member_temperature_celsius{member="desk", kind="cpu", sensor="CPU"}': '45x10',
      'rackwatch_member_temperature_celsius{member="desk", kind="drive", sensor="nvme0"}': '38x10',
      'rackwatch_member_fan_speed_rpm{member="desk", sensor="nct6798 fan2"}': '900x10',
      'node_hwmon_temp_celsius{member="desk", chip="platform_nct6775_656", sensor="temp3"}': '127x10',
    },
    results: [
      [queryOf('overview', 'Temperature'), { '{member="rack"}': 60, '{member="desk"}': 45 }],
      [queryOf('overview', 'Fans'), { '{member="rack"}': 5000, '{member="desk"}': 900 }],
      [queryOf('server', 'Temperature', { member: 'desk' }), { '{sensor="CPU"}': 45, '{sensor="nvme0"}': 38 }],
      [queryOf('server', 'Fans', { member: 'desk' }), { '{sensor="nct6798 fan2"}': 900 }],
      [queryOf('hardware', 'Hottest sensor', { member: 'desk' }), { '{}': 45 }],
    ],
  });
