import { job } from '../kit/shared.ts';

export const selected = `${job}, source=~"$source"`;
