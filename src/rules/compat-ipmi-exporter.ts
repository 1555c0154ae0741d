import { type RuleFile, recorded } from './rule.ts';

export const ipmiExporterRecordings: RuleFile = {
  name: 'compat-ipmi-exporter',
  comment: [
    'Metrics with the names of prometheus-ipmi-exporter, for a migration. Only load this file while dashboards or',
    'alerts use them. `name` is the name of the sensor and `id` its number; FreeIPMI uses the id of the SDR record,',
    'which can change. Two values may surprise you. A sensor beyond a non-critical threshold has the state 1',
    '(warning) here, whereas FreeIPMI reports 0 (nominal) by default. ipmi_chassis_*_fault_state is 1 if there is',
    'no fault.',
  ],
  groups: [
    {
      name: 'compat-ipmi-exporter',
      rules: [
        recorded('ipmi_up', 'label_replace(bmc_up, "collector", "ipmi", "", "")'),
        recorded(
          'ipmi_bmc_info',
          'label_replace(label_replace(bmc_info, "firmware_revision", "$1", "firmware", "(.*)"), "manufacturer_id", "$1", "manufacturer", "(.*)")',
        ),
        recorded(
          'ipmi_temperature_celsius',
          'label_replace(label_replace(bmc_temperature_celsius, "name", "$1", "sensor", "(.*)"), "id", "$1", "number", "(.*)")',
        ),
        recorded(
          'ipmi_fan_speed_rpm',
          'label_replace(label_replace(bmc_fan_speed_rpm, "name", "$1", "sensor", "(.*)"), "id", "$1", "number", "(.*)")',
        ),
        recorded(
          'ipmi_fan_speed_ratio',
          'label_replace(label_replace(bmc_fan_speed_ratio, "name", "$1", "sensor", "(.*)"), "id", "$1", "number", "(.*)")',
        ),
        recorded(
          'ipmi_voltage_volts',
          'label_replace(label_replace(bmc_voltage_volts, "name", "$1", "sensor", "(.*)"), "id", "$1", "number", "(.*)")',
        ),
        recorded(
          'ipmi_current_amperes',
          'label_replace(label_replace(bmc_current_amperes, "name", "$1", "sensor", "(.*)"), "id", "$1", "number", "(.*)")',
        ),
        recorded(
          'ipmi_power_watts',
          'label_replace(label_replace(bmc_power_watts, "name", "$1", "sensor", "(.*)"), "id", "$1", "number", "(.*)")',
        ),
        recorded(
          'ipmi_temperature_state',
          'label_replace(label_replace((sum without (state) (bmc_sensor_state{state="noncritical"}) + 2 * sum without (state) (bmc_sensor_state{state=~"critical|nonrecoverable"})) and on (member, sensor, number) bmc_temperature_celsius, "name", "$1", "sensor", "(.*)"), "id", "$1", "number", "(.*)")',
        ),
        recorded(
          'ipmi_fan_speed_state',
          'label_replace(label_replace((sum without (state) (bmc_sensor_state{state="noncritical"}) + 2 * sum without (state) (bmc_sensor_state{state=~"critical|nonrecoverable"})) and on (member, sensor, number) bmc_fan_speed_rpm, "name", "$1", "sensor", "(.*)"), "id", "$1", "number", "(.*)")',
        ),
        recorded(
          'ipmi_voltage_state',
          'label_replace(label_replace((sum without (state) (bmc_sensor_state{state="noncritical"}) + 2 * sum without (state) (bmc_sensor_state{state=~"critical|nonrecoverable"})) and on (member, sensor, number) bmc_voltage_volts, "name", "$1", "sensor", "(.*)"), "id", "$1", "number", "(.*)")',
        ),
        recorded(
          'ipmi_current_state',
          'label_replace(label_replace((sum without (state) (bmc_sensor_state{state="noncritical"}) + 2 * sum without (state) (bmc_sensor_state{state=~"critical|nonrecoverable"})) and on (member, sensor, number) bmc_current_amperes, "name", "$1", "sensor", "(.*)"), "id", "$1", "number", "(.*)")',
        ),
        recorded(
          'ipmi_power_state',
          'label_replace(label_replace((sum without (state) (bmc_sensor_state{state="noncritical"}) + 2 * sum without (state) (bmc_sensor_state{state=~"critical|nonrecoverable"})) and on (member, sensor, number) bmc_power_watts, "name", "$1", "sensor", "(.*)"), "id", "$1", "number", "(.*)")',
        ),
        recorded('ipmi_dcmi_power_consumption_watts', 'bmc_power_consumption_watts'),
        recorded('ipmi_chassis_power_state', 'bmc_chassis_power_on'),
        recorded('ipmi_chassis_drive_fault_state', '1 - sum without (fault) (bmc_chassis_fault{fault="drive"})'),
        recorded('ipmi_chassis_cooling_fault_state', '1 - sum without (fault) (bmc_chassis_fault{fault="cooling"})'),
        recorded('ipmi_sel_logs_count', 'bmc_sel_entries'),
        recorded('ipmi_sel_free_space_bytes', 'bmc_sel_free_bytes'),
      ],
    },
  ],
};
