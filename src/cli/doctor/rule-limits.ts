import { z } from 'zod';
import { loadHttpOptions } from '../../config/http-access.ts';
import type { Config } from '../../config/schema.ts';
import { JsonApi } from '../../protocols/prometheus/api.ts';
import { limitOf } from '../alerts/limits.ts';

/** A threshold in `limits` that differs from the rule in Prometheus, so the status page and the alert disagree. */
export interface LimitDifference {
  readonly alert: string;
  readonly configured: number;
  readonly loaded: number;
}

const TIMEOUT_MS = 10_000;

const rulesResponse = z.object({
  data: z.object({
    groups: z.array(z.object({ rules: z.array(z.object({ name: z.string(), query: z.string() })) })),
  }),
});

/** Returns an empty list if no Prometheus is configured or it does not answer. */
export async function compareLimits({ limits, links }: Config): Promise<readonly LimitDifference[]> {
  if (links.prometheus === undefined) return [];
  const api = new JsonApi({ url: links.prometheus, ...loadHttpOptions(links) });
  try {
    const response = rulesResponse.safeParse(
      await api.get('/api/v1/rules?type=alert', AbortSignal.timeout(TIMEOUT_MS)),
    );
    const rules = response.success ? response.data.data.groups.flatMap((group) => group.rules) : [];
    return Object.entries(limits).flatMap(([alert, configured]) =>
      rules.flatMap(({ name, query }) => {
        const loaded = name === alert ? limitOf(query) : undefined;
        return loaded === undefined || loaded === configured ? [] : [{ alert, configured, loaded }];
      }),
    );
  } catch {
    return [];
  } finally {
    await api.close();
  }
}
