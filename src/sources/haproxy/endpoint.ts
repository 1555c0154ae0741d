import { codeOf, describeError } from '../../engine/errors.ts';
import { HttpTextClient, type HttpTextOptions } from '../../protocols/ceph/manager/http-text.ts';
import type { ControlChannel, Reply } from '../../protocols/control/channel.ts';
import { notMetricsError, requireOk } from '../../protocols/http/require-ok.ts';
import type { WebUrl } from '../../protocols/http/web-url.ts';
import { withTimeout } from '../../protocols/with-timeout.ts';
import { isMetricsText, usedFamilies } from './metrics-text.ts';

/** Leaves a wide margin: HAProxy responds in 30 ms with a thousand servers. */
const TIMEOUT_MS = 5000;
const MAX_BYTES = 16 * 2 ** 20;

/** Excludes listeners and stick tables. HAProxy before 3.0 ignores the parameter `metrics`, which selects families. */
const QUERY = `scope=global&scope=frontend&scope=backend&scope=server&metrics=${[...usedFamilies].join()}`;

/** Client for HAProxy's built-in Prometheus exporter. */
export class HaproxyEndpoint implements ControlChannel {
  readonly #url: WebUrl;
  readonly #client: HttpTextClient;

  constructor(url: WebUrl, access: HttpTextOptions) {
    this.#url = url;
    this.#client = new HttpTextClient({ ...access, maxBodyBytes: MAX_BYTES });
  }

  async ask(signal: AbortSignal): Promise<Reply> {
    const path = `${this.#url.path}?${QUERY}`;
    try {
      const response = await this.#client.fetch(this.#url, withTimeout(signal, TIMEOUT_MS), path);
      requireOk(response);
      const text = response.body.toString('utf8');
      if (!isMetricsText(text)) throw notMetricsError(response.body, 'HAProxy');
      return { text };
    } catch (error) {
      if (signal.aborted || !['connect', 'timeout'].includes(codeOf(error))) throw error;
      return { silence: describeError(error) };
    }
  }
}
