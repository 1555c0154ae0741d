import type { Delivery } from '../../model/watching/delivery.ts';
import { openRackwatchApi } from '../running-rackwatch.ts';

const TIMEOUT_MS = 5000;

/** What only the running rackwatch knows. Empty if it does not answer. */
export async function askService(
  configFile: string,
): Promise<{ readonly isScraped?: boolean; readonly delivery?: Delivery }> {
  try {
    const api = openRackwatchApi(undefined, configFile);
    return (await api.get('/api/verdict', AbortSignal.timeout(TIMEOUT_MS)).finally(() => api.close())) ?? {};
  } catch {
    return {};
  }
}
