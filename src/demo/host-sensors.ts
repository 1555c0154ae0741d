import type { Family } from './host-families.ts';
import type { RackState } from './state.ts';

export const sensorFamilies = (_member: string, _state: RackState): readonly Family[] => [];
