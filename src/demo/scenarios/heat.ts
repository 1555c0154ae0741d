import type { Scenario } from '../scenario.ts';
import { addToSet, faultScenario } from './fault.ts';

export const heatScenarios = (member: string): readonly Scenario[] => [
  faultScenario(
    'cpu-overheats',
    `The CPU fan of ${member} stops. The hot CPU is a note at first, and a fault after five minutes.`,
    addToSet((state) => state.faults.overheatedHosts, member),
    `the CPU fan of ${member} stops, and the CPU reaches 100 °C`,
    `the CPU fan of ${member} is replaced`,
  ),
];
