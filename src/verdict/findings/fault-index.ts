import { sourcesOf, sourcesOfAlert } from '../../checks/framework/alert-inputs.ts';
import type { FaultDefinition } from '../../checks/framework/definition.ts';
import { metricsOf } from '../../checks/framework/metric-names.ts';
import { faults as allFaults } from '../../checks/index.ts';
import type { InputName } from '../../model/watching/not-verified/item.ts';
import type { Feature } from '../../model/watching/not-verified/setup.ts';

export type Faults = readonly FaultDefinition[];

/** The alerts of the group `hosts` are about the members. */
export const sourcesOfFault = ({ alert }: FaultDefinition): readonly string[] =>
  alert.group === 'hosts' ? [...sourcesOf('lxd'), 'node'] : sourcesOfAlert(alert);

/** Finds the faults that need an input. The answers are cached, because each verdict asks again. */
export function indexFaults(faults: Faults) {
  const answers = new Map<string, Faults>();
  const select = (key: string, isSelected: (fault: FaultDefinition) => boolean | undefined): Faults => {
    const selected = answers.get(key) ?? faults.filter(isSelected);
    answers.set(key, selected);
    return selected;
  };
  const reads = (fault: FaultDefinition, metric: string) => metricsOf(fault).includes(metric);
  return {
    withoutCheck: faults.filter(({ rule }) => rule),
    ofInput: (name: InputName) => select(`input ${name}`, ({ inputs }) => inputs?.includes(name)),
    ofSource: (name: string) => select(`source ${name}`, (fault) => sourcesOfFault(fault).includes(name)),
    ofMetrics: (names: readonly string[]) =>
      select(`metrics ${names}`, (fault) => names.some((name) => reads(fault, name))),
    ofFeature: (feature: Feature) =>
      select(
        `feature ${feature.source} ${feature.name}`,
        (fault) => declares(fault, feature) || feature.metrics.some(({ name }) => reads(fault, name)),
      ),
  };
}

export type FaultIndex = ReturnType<typeof indexFaults>;

function declares(fault: FaultDefinition, { name, source }: Feature): boolean {
  const collectors = fault.collectors ?? fault.check?.needs?.collectors ?? [];
  return collectors.includes(name) && sourcesOfFault(fault).includes(source);
}

export const shippedFaults = indexFaults(allFaults);
