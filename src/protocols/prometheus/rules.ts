import * as z from 'zod';
import { type ApiOptions, JsonApi } from './api.ts';

const TIMEOUT_MS = 10_000;

const texts = z.record(z.string(), z.string());

const loadedRule = z.object({
  name: z.string(),
  query: z.string(),
  duration: z.number().optional(),
  labels: texts.optional(),
  annotations: texts.optional(),
  alerts: z.array(z.object({ labels: texts, annotations: texts })).optional(),
});
export type LoadedRule = z.output<typeof loadedRule>;

const rulesResponse = z.object({ data: z.object({ groups: z.array(z.object({ rules: z.array(loadedRule) })) }) });

/** Undefined if Prometheus does not answer. */
export async function readLoadedRules(options: ApiOptions): Promise<readonly LoadedRule[] | undefined> {
  const api = new JsonApi(options);
  try {
    const response = await api.get('/api/v1/rules', AbortSignal.timeout(TIMEOUT_MS));
    return rulesResponse.parse(response).data.groups.flatMap((group) => group.rules);
  } catch {
    return undefined;
  } finally {
    await api.close();
  }
}
