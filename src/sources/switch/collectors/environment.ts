import { type Emit, emitKnown, gauge, type Metric } from '../../../engine/metric.ts';
import type { Rows } from '../../../protocols/snmp/client.ts';
import { toNumber } from '../../../protocols/snmp/value.ts';
import { environmentComponentNames, readComponents } from '../components/components.ts';
import { fallbackIfRejected, type SwitchCollector } from '../device.ts';
import type { SwitchComponentFacts } from '../facts.ts';
import { environmentColumns } from '../mib.ts';
import { mibMetric } from '../native.ts';

const stateHelp = 'State: 1 normal, 2 warning, 3 critical, 4 shutdown, 5 not present, 6 not functioning.';
const temperatureLabels = ['switch', 'ciscoEnvMonTemperatureStatusDescr'] as const;

/** Metrics of CISCO-ENVMON-MIB. The last label of each is the name of the temperature sensor, fan or power supply. */
const metricsByKind = {
  temperature: [
    mibMetric('gauge', 'ciscoEnvMonTemperatureStatusValue', temperatureLabels, 'Temperature in °C.'),
    mibMetric('gauge', 'ciscoEnvMonTemperatureThreshold', temperatureLabels, 'Temperature limit in °C.'),
    mibMetric('gauge', 'ciscoEnvMonTemperatureState', temperatureLabels, stateHelp),
  ],
  fan: [mibMetric('gauge', 'ciscoEnvMonFanState', ['switch', 'ciscoEnvMonFanStatusDescr'], stateHelp)],
  supply: [mibMetric('gauge', 'ciscoEnvMonSupplyState', ['switch', 'ciscoEnvMonSupplyStatusDescr'], stateHelp)],
} as const satisfies Record<SwitchComponentFacts['kind'], readonly Metric[]>;

/** Not exposed for an empty slot or an unknown state. */
const componentHealthy = gauge('switch_part_healthy', {
  help: '1 if the switch reports that the power supply, fan or temperature sensor is healthy, 0 if not.',
  labels: ['switch', 'kind', 'part'],
});

export const environment: SwitchCollector = {
  name: 'environment',
  help: 'Power supplies, fans and temperatures, from the MIB that the switch supports.',
  metrics: [...Object.values(metricsByKind).flat(), componentHealthy],
  async collect({ client, emit, signal }) {
    const rows = await fallbackIfRejected(client.walkOncePerCycle(environmentColumns, signal), new Map());
    emitEnvironment(emit, client.name, rows);
    const components = await readComponents(client, signal);
    for (const { health, kind, name } of components)
      if (health !== 'unknown' && health !== 'absent')
        emit(componentHealthy, { switch: client.name, kind, part: name }, health === 'ok' ? 1 : 0);
    return { components };
  },
};

function emitEnvironment(emit: Emit, switchName: string, rows: Rows<keyof typeof environmentColumns>): void {
  for (const [kind, metrics] of Object.entries(metricsByKind) as [SwitchComponentFacts['kind'], readonly Metric[]][])
    for (const [index, name] of environmentComponentNames(rows, kind))
      for (const metric of metrics) {
        const value = toNumber(rows.get(index)?.[metric.name as keyof typeof environmentColumns]);
        emitKnown(emit, metric, { switch: switchName, [metric.labels[1] as string]: name }, value);
      }
}
