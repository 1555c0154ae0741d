import { type Emit, emitKnown, gauge, type Metric } from '../../../engine/metric.ts';
import type { Rows } from '../../../protocols/snmp/client.ts';
import { toNumber } from '../../../protocols/snmp/value.ts';
import { type SwitchCollector, unlessRejected } from '../device.ts';
import type { SwitchPartFacts } from '../facts.ts';
import { environmentColumns } from '../mib.ts';
import { native } from '../native.ts';
import { nameEnvironment, readParts } from '../parts/parts.ts';

const states = 'State: 1 normal, 2 warning, 3 critical, 4 shutdown, 5 not present, 6 not functioning.';
const temperatureLabels = ['switch', 'ciscoEnvMonTemperatureStatusDescr'] as const;

/** Metrics of CISCO-ENVMON-MIB by kind of part. Their last label is the name of the part. */
const metrics = {
  temperature: [
    native('gauge', 'ciscoEnvMonTemperatureStatusValue', temperatureLabels, 'Temperature in °C.'),
    native('gauge', 'ciscoEnvMonTemperatureThreshold', temperatureLabels, 'Temperature limit in °C.'),
    native('gauge', 'ciscoEnvMonTemperatureState', temperatureLabels, states),
  ],
  fan: [native('gauge', 'ciscoEnvMonFanState', ['switch', 'ciscoEnvMonFanStatusDescr'], states)],
  supply: [native('gauge', 'ciscoEnvMonSupplyState', ['switch', 'ciscoEnvMonSupplyStatusDescr'], states)],
} as const satisfies Record<SwitchPartFacts['kind'], readonly Metric[]>;

/** Not exposed for parts with an unknown state. */
const healthy = gauge('switch_part_healthy', {
  help: '1 if the switch reports that the power supply, fan or temperature is ok, 0 if not.',
  labels: ['switch', 'kind', 'part'],
});

export const environment: SwitchCollector = {
  name: 'environment',
  help: 'Power supplies, fans and temperatures, from the MIB that the switch supports.',
  metrics: [...Object.values(metrics).flat(), healthy],
  async collect({ client, emit, signal }) {
    const rows = await unlessRejected(client.walkOnce(environmentColumns, signal), new Map());
    emitEnvironment(emit, client.name, rows);
    const parts = await readParts(client, signal);
    for (const { health, kind, name } of parts)
      if (health !== 'unknown' && health !== 'absent')
        emit(healthy, { switch: client.name, kind, part: name }, health === 'ok' ? 1 : 0);
    return { parts };
  },
};

function emitEnvironment(emit: Emit, switchName: string, rows: Rows<keyof typeof environmentColumns>): void {
  for (const [kind, kindMetrics] of Object.entries(metrics) as [SwitchPartFacts['kind'], readonly Metric[]][])
    for (const [index, name] of nameEnvironment(rows, kind))
      for (const metric of kindMetrics) {
        const value = toNumber(rows.get(index)?.[metric.name as keyof typeof environmentColumns]);
        emitKnown(emit, metric, { switch: switchName, [metric.labels[1] as string]: name }, value);
      }
}
