import type { AlertDefinition, FaultDefinition } from './definition.ts';
import { defaultLimits } from './limits.ts';
import { metricsOf } from './metric-names.ts';
import { type RenderContext, render } from './template.ts';

/** Maps rule files and `component` labels to their sources, where the names differ. */
const sourcesByName: Readonly<Record<string, readonly string[]>> = {
  lxd: ['lxd', 'incus'],
  hardware: ['bmc'],
  routes: ['frr'],
};

export const sourcesOf = (name: string): readonly string[] => sourcesByName[name] ?? [name];

/** These files have alerts on several sources. */
const sharedFiles: readonly string[] = ['rackwatch', 'insights'];

/** The alert needs one of these sources. A name that is no source, such as `redundancy`, stands for any. */
export const sourcesOfAlert = ({ component, file, sources }: AlertDefinition): readonly string[] =>
  sharedFiles.includes(file) ? (sources ?? sourcesOf(component)) : sourcesOf(file);

/** Matches the recording rules that only track failed scrapes. Their metrics are not inputs of an alert. */
const scrapeStateRule = /rackwatch_scrapes:(lost|down)$/;

/** The metrics of the check, the expression of the alert, and those of all recording rules that it uses, directly or indirectly. */
export function expressionsOf(fault: FaultDefinition): readonly string[] {
  const { alert, name } = fault;
  const recorded = new Set<string>();
  const context: RenderContext = {
    clusterLabel: 'cluster',
    limits: defaultLimits,
    file: alert.file,
    alert: name,
    delay: alert.for?.[0] ?? '',
    record(recording) {
      if (!scrapeStateRule.test(recording.name)) recorded.add(render(recording.expr, context));
    },
  };
  return [...metricsOf(fault), render(alert.expr ?? '', context), ...recorded];
}
