import type { InsightInput } from '../engine/insight.ts';
import { backendLosses } from './backends.ts';
import type { Loss } from './survival/loss.ts';
import { memoryLosses } from './survival/memory.ts';
import { gatewayLosses, quorumLosses } from './survival/quorum.ts';
import type { ServerMembers } from './survival/server-members.ts';
import { storageLosses } from './survival/storage.ts';

/** Effects of losing each member, by resource. */
export const listLosses = (
  input: Pick<InsightInput, 'facts' | 'nowMs'>,
  { servers, usable_ratio: ratio }: { readonly servers: ServerMembers; readonly usable_ratio: number },
): readonly Loss[] => [
  ...memoryLosses(input.facts),
  ...storageLosses(input.facts, ratio),
  ...gatewayLosses(input.facts, input.nowMs),
  ...backendLosses(input.facts),
  ...quorumLosses(input.facts, servers),
];
