import * as z from 'zod';
import { type ApiOptions, JsonApi } from './api.ts';

const TIMEOUT_MS = 10_000;

const vector = z.object({
  data: z.object({ result: z.array(z.object({ metric: z.record(z.string(), z.string()) })) }),
});

/** The labels of each series that the expression returns now. Empty if Prometheus doesn't answer. */
export async function readLabelSets(options: ApiOptions, expr: string): Promise<readonly Record<string, string>[]> {
  const api = new JsonApi(options);
  try {
    const response = await api.get(`/api/v1/query?query=${encodeURIComponent(expr)}`, AbortSignal.timeout(TIMEOUT_MS));
    return vector.parse(response).data.result.map(({ metric }) => metric);
  } catch {
    return [];
  } finally {
    await api.close();
  }
}
