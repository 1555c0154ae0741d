import { job } from '../kit/shared.ts';

export const selected = `${job}, project="$project", name="$name"`;
