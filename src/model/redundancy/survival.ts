import type { FactsView } from '../../engine/insight.ts';
import { serviceLosses } from './services/losses.ts';
import type { Services } from './services.ts';
import type { Loss } from './survival/loss.ts';
import { memoryLosses } from './survival/memory.ts';
import { storageLosses } from './survival/storage.ts';

/** Effects of losing each member, by resource. */
export const listLosses = (facts: FactsView, { all }: Services, usableRatio: number): readonly Loss[] => [
  ...memoryLosses(facts),
  ...serviceLosses(facts, all),
  ...storageLosses(facts, usableRatio),
];
