import type { InsightInput } from '../engine/insight.ts';
import type { Override, Services } from '../model/redundancy/services.ts';
import { listServices } from '../model/redundancy/services.ts';
import type { ServerMembers } from '../model/redundancy/survival/server-members.ts';

interface Configs {
  readonly redundancy?: { readonly expected: readonly Override[] };
  readonly survival?: { readonly servers: ServerMembers };
}

/** The services, whose settings are spread over the insights `redundancy` and `survival`. */
export function configuredServices({
  configs = {},
  facts,
  hasSeen,
  nowMs,
}: Omit<InsightInput, 'emit' | 'config'>): Services {
  const { redundancy, survival } = configs as Configs;
  return listServices(facts, { nowMs, hasSeen, overrides: redundancy?.expected, servers: survival?.servers });
}
