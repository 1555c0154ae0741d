import { openRackwatchApi } from '../running-rackwatch.ts';

const TIMEOUT_MS = 5000;

/** Only the running rackwatch knows whether it is scraped. False if it does not answer. */
export async function isServiceScraped(configFile: string): Promise<boolean> {
  try {
    const api = openRackwatchApi(undefined, configFile);
    const answer = await api.get('/api/verdict', AbortSignal.timeout(TIMEOUT_MS)).finally(() => api.close());
    return (answer as { readonly isScraped?: unknown }).isScraped === true;
  } catch {
    return false;
  }
}
