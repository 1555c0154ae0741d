import { egressInsight } from '../../src/insights/egress.ts';
import { verdictOf } from '../checks/judging.ts';
import { linesOf, type ObservedCluster, viewOf } from './targets.ts';

/** The label `cut_at` of each network. Undefined for one whose value is 1. */
export function cutsOf(observed: ObservedCluster): readonly (string | undefined)[] {
  const { pathFaults } = verdictOf(observed).states;
  const lines = linesOf(egressInsight, viewOf(observed), { pathFaults });
  return lines.map((line) => /cut_at="(\w+)".* 0$/.exec(line)?.[1]);
}
