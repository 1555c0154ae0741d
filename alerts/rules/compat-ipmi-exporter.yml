# Generated from src/checks, src/rules and the runbooks by `npm run rules`.
groups:
# Metrics with the names of prometheus-ipmi-exporter, for a migration. Only load this file while dashboards or
# alerts use them. `name` is the name of the sensor and `id` its number; FreeIPMI uses the id of the SDR record,
# which can change. Two values may surprise you. A sensor beyond a non-critical threshold has the state 1
# (warning) here, whereas FreeIPMI reports 0 (nominal) by default. ipmi_chassis_*_fault_state is 1 if there is
# no fault.

- name: compat-ipmi-exporter
  rules:
  - record: ipmi_up
    expr: label_replace(bmc_up, "collector", "ipmi", "", "")

  - record: ipmi_bmc_info
    expr: label_replace(label_replace(bmc_info, "firmware_revision", "$1", "firmware", "(.*)"), "manufacturer_id", "$1", "manufacturer", "(.*)")

  - record: ipmi_temperature_celsius
    expr: label_replace(label_replace(bmc_temperature_celsius, "name", "$1", "sensor", "(.*)"), "id", "$1", "number", "(.*)")

  - record: ipmi_fan_speed_rpm
    expr: label_replace(label_replace(bmc_fan_speed_rpm, "name", "$1", "sensor", "(.*)"), "id", "$1", "number", "(.*)")

  - record: ipmi_fan_speed_ratio
    expr: label_replace(label_replace(bmc_fan_speed_ratio, "name", "$1", "sensor", "(.*)"), "id", "$1", "number", "(.*)")

  - record: ipmi_voltage_volts
    expr: label_replace(label_replace(bmc_voltage_volts, "name", "$1", "sensor", "(.*)"), "id", "$1", "number", "(.*)")

  - record: ipmi_current_amperes
    expr: label_replace(label_replace(bmc_current_amperes, "name", "$1", "sensor", "(.*)"), "id", "$1", "number", "(.*)")

  - record: ipmi_power_watts
    expr: label_replace(label_replace(bmc_power_watts, "name", "$1", "sensor", "(.*)"), "id", "$1", "number", "(.*)")

  - record: ipmi_temperature_state
    expr: label_replace(label_replace((sum without (state) (bmc_sensor_state{state="noncritical"}) + 2 * sum without (state) (bmc_sensor_state{state=~"critical|nonrecoverable"})) and on (member, sensor, number) bmc_temperature_celsius, "name", "$1", "sensor", "(.*)"), "id", "$1", "number", "(.*)")

  - record: ipmi_fan_speed_state
    expr: label_replace(label_replace((sum without (state) (bmc_sensor_state{state="noncritical"}) + 2 * sum without (state) (bmc_sensor_state{state=~"critical|nonrecoverable"})) and on (member, sensor, number) bmc_fan_speed_rpm, "name", "$1", "sensor", "(.*)"), "id", "$1", "number", "(.*)")

  - record: ipmi_voltage_state
    expr: label_replace(label_replace((sum without (state) (bmc_sensor_state{state="noncritical"}) + 2 * sum without (state) (bmc_sensor_state{state=~"critical|nonrecoverable"})) and on (member, sensor, number) bmc_voltage_volts, "name", "$1", "sensor", "(.*)"), "id", "$1", "number", "(.*)")

  - record: ipmi_current_state
    expr: label_replace(label_replace((sum without (state) (bmc_sensor_state{state="noncritical"}) + 2 * sum without (state) (bmc_sensor_state{state=~"critical|nonrecoverable"})) and on (member, sensor, number) bmc_current_amperes, "name", "$1", "sensor", "(.*)"), "id", "$1", "number", "(.*)")

  - record: ipmi_power_state
    expr: label_replace(label_replace((sum without (state) (bmc_sensor_state{state="noncritical"}) + 2 * sum without (state) (bmc_sensor_state{state=~"critical|nonrecoverable"})) and on (member, sensor, number) bmc_power_watts, "name", "$1", "sensor", "(.*)"), "id", "$1", "number", "(.*)")

  - record: ipmi_dcmi_power_consumption_watts
    expr: bmc_power_consumption_watts

  - record: ipmi_chassis_power_state
    expr: bmc_chassis_power_on

  - record: ipmi_chassis_drive_fault_state
    expr: 1 - sum without (fault) (bmc_chassis_fault{fault="drive"})

  - record: ipmi_chassis_cooling_fault_state
    expr: 1 - sum without (fault) (bmc_chassis_fault{fault="cooling"})

  - record: ipmi_sel_logs_count
    expr: bmc_sel_entries

  - record: ipmi_sel_free_space_bytes
    expr: bmc_sel_free_bytes
