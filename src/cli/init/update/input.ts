import type { Config } from '../../../config/schema.ts';
import type { Lookups } from '../lookups.ts';
import type { Discovery } from '../render.ts';
import type { Setting } from './settings.ts';

/** The saved configuration, and the cluster as it is now. */
export interface UpdateInput {
  readonly config: Config;
  readonly settings: readonly Setting[];
  readonly discovery: Discovery;
  readonly lookups: Lookups;
}
