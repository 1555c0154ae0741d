import type { Scenario } from '../scenario.ts';

export const heatScenarios = (_member: string): readonly Scenario[] => [];
