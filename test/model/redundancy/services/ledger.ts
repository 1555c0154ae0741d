import { redundancy } from '../../../../src/insights/redundancy.ts';
import { type ObservedCluster, valuesOf } from '../../../insights/targets.ts';

/** Current, expected and minimum number of units, and tolerated faults, by labels. */
export function ledgerOf(
  observed: ObservedCluster,
  options: { keys?: object; nowMs?: number } = {},
): Record<string, number[]> {
  const values = valuesOf(redundancy, observed, options);
  const lines: Record<string, number[]> = {};
  for (const [series, current] of values) {
    const labels = /^rackwatch_redundancy_current\{(.*)\}$/.exec(series)?.[1];
    if (labels === undefined) continue;
    const unitsOf = (quantity: string) => values.get(`rackwatch_redundancy_${quantity}{${labels}}`) as number;
    const name = labels.replaceAll(/(\w+)="([^"]*)"/g, '$2').replaceAll(',', ' ');
    lines[name] = [current, unitsOf('expected'), unitsOf('minimum'), unitsOf('faults_tolerated')];
  }
  return lines;
}
