import type { MetricType } from '../../../engine/metric.ts';
import { renderSeries, renderValue } from '../../../engine/text/family-text.ts';

type Labels = Readonly<Record<string, string>>;

/** A metric family in Ceph's native format (that of the manager's Prometheus module), built from the monitors' data. */
export interface NativeFamily {
  readonly name: string;
  readonly type: MetricType;
  readonly help: string;
  readonly samples: readonly (readonly [Labels, value: number])[];
}

/** Omits samples without a value. */
export const nativeFamily = (
  name: string,
  type: MetricType,
  help: string,
  samples: readonly (readonly [Labels, value: number | undefined])[],
): NativeFamily => ({
  name,
  type,
  help,
  samples: samples.flatMap(([labels, value]) => (value === undefined ? [] : [[labels, value] as const])),
});

export const renderNativeText = (families: readonly NativeFamily[]): Buffer =>
  Buffer.from(families.map(renderFamily).join(''));

function renderFamily({ name, type, help, samples }: NativeFamily): string {
  const lines = samples.map(([labels, value]) => {
    const metric = { name, type, help, labels: Object.keys(labels) };
    return `${renderSeries(metric, labels)} ${renderValue(value)}\n`;
  });
  return `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n${lines.join('')}`;
}
