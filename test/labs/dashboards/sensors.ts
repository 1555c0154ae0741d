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

const sensor = (family: string, member: string, name: string) => `bmc_${family}{member="${member}", sensor="${name}"}`;

/** Test for promtool: each server has one power value, from the best source that its BMC has. */
export const bmcSensors = (): string =>
  toTestFile({
    series: {
      'bmc_power_consumption_watts{member="dcmi"}': '200x10',
      [sensor('power_watts', 'dcmi', 'Pwr Consumption')]: '210x10',
      [sensor('power_watts', 'dell', 'Pwr Consumption')]: '98x10',
      'bmc_psu_input_power_watts{member="dell", psu="PS1", id="1"}': '60x10',
      [sensor('power_watts', 'old-dell', 'System Level')]: '105x10',
      [sensor('power_watts', 'intel', 'PS1 Input Power')]: '168x10',
      'bmc_psu_input_power_watts{member="intel", psu="PS1", id="1"}': '168x10',
      'bmc_psu_input_power_watts{member="intel", psu="PS2", id="2"}': '12x10',
      [sensor('power_watts', 'only-cpu', 'CPU Power')]: '40x10',
      [sensor('fan_speed_ratio', 'hpe', 'Fan 1')]: '0.25x10',
      'bmc_up{member="dell"}': '1x10',
      'bmc_sensor_state{member="dell", sensor="VBAT", state="noncritical"}': '1x10',
    },
    results: [
      ...[queryOf('overview', 'Power'), queryOf('hardware', 'Power by server')].map(
        (query) =>
          [
            query,
            { '{member="dcmi"}': 200, '{member="dell"}': 98, '{member="old-dell"}': 105, '{member="intel"}': 180 },
          ] as const,
      ),
      [queryOf('server', 'Power', { member: 'dell' }), { '{member="dell"}': 98 }],
      [queryOf('hardware', 'Energy a day', { member: 'dcmi' }), { '{}': 4.8 }],
      [queryOf('overview', 'Fans', {}, 'B'), { '{member="hpe"}': 0.25 }],
      [queryOf('hardware', 'Fans', {}, 'B'), { '{member="hpe", sensor="Fan 1"}': 0.25 }],
      [queryOf('server', 'Fans', { member: 'hpe' }, 'B'), { '{sensor="Fan 1"}': 0.25 }],
      [
        queryOf('hardware', 'Sensors beyond their limits'),
        { '{member="dell", sensor="VBAT", state="noncritical"}': 1 },
      ],
    ],
  });
