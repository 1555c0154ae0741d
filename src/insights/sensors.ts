import { defineInsight } from '../engine/insight.ts';
import { emitKnown, gauge } from '../engine/metric.ts';
import { sensorsByMember } from '../model/hardware/sensors/sensors.ts';

const labels = ['member', 'kind', 'sensor'] as const;

const temperature = gauge('rackwatch_member_temperature_celsius', {
  help: 'Temperature of a CPU or drive of a server without a BMC.',
  labels,
});
const critical = gauge('rackwatch_member_temperature_critical_celsius', {
  help: 'Critical temperature that a CPU or drive of a server without a BMC reports for itself.',
  labels,
});
const fanSpeed = gauge('rackwatch_member_fan_speed_rpm', {
  help: 'Speed of a turning fan of a server without a BMC, in revolutions per minute.',
  labels: ['member', 'sensor'],
});

export const sensors = defineInsight({
  name: 'sensors',
  help: 'CPU and drive temperatures and fan speeds from node_exporter, for servers without a BMC.',
  metrics: [temperature, critical, fanSpeed],
  derive({ emit, facts }) {
    for (const [member, { devices, fans }] of sensorsByMember(facts)) {
      for (const { celsius, criticalCelsius, kind, name: sensor } of devices) {
        emitKnown(emit, temperature, { member, kind, sensor }, celsius);
        emitKnown(emit, critical, { member, kind, sensor }, criticalCelsius);
      }
      for (const { name: sensor, value } of fans) emit(fanSpeed, { member, sensor }, value);
    }
  },
});
