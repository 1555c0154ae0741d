import type { Scenario } from '../scenario.ts';

export const hostDriveScenarios = (_member: string): readonly Scenario[] => [];
