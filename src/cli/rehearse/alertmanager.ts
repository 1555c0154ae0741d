import type { RequestInit } from 'undici';
import { describeError } from '../../engine/errors.ts';
import { fetchUrl } from '../../protocols/http/fetch.ts';
import { parseMatchers } from '../../protocols/prometheus/matchers.ts';
import { splitUrlCredentials } from '../server-url.ts';
import { type Integration, listIntegrations } from './integrations.ts';

export interface Alert {
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  readonly startsAt: string;
  readonly endsAt: string;
}

interface ActiveAlert {
  readonly labels: Alert['labels'];
  readonly receivers: readonly { readonly name: string }[];
  readonly status: { readonly state: string };
}

/** A sample of `alertmanager_NAME_total`. */
export interface Counter {
  readonly name: string;
  readonly type: string;
  /** Only with `--enable-feature=receiver-name-in-metrics`. */
  readonly receiver: string | undefined;
  readonly value: number;
}

/** The state of Alertmanager during a rehearsal. */
export interface Reading {
  readonly counters: readonly Counter[];
  /** The receivers of the test alert. */
  readonly receivers: readonly string[];
  readonly isSuppressed: boolean;
  /** The receivers of all other alerts that can cause notifications. */
  readonly busyReceivers: readonly string[];
}

const parseCounters = (metrics: string): readonly Counter[] =>
  [...metrics.matchAll(/^alertmanager_(notification\w+)_total(\{.*\}) (\S+)$/gm)].map(
    ([, name = '', labels = '', value]) => {
      const labelOf = (wanted: string) => parseMatchers(labels).find(({ label }) => label === wanted)?.value;
      return { name, type: labelOf('integration') ?? '', receiver: labelOf('receiver_name'), value: Number(value) };
    },
  );

const REQUEST_TIMEOUT_MS = 10_000;

export class Alertmanager {
  readonly #url: string;
  readonly #headers: Readonly<Record<string, string>>;

  constructor(address: string) {
    const { authorization, url } = splitUrlCredentials(address);
    this.#url = url.replace(/\/+$/, '');
    this.#headers = authorization ? { authorization } : {};
  }

  async send(alert: Alert): Promise<void> {
    const body = JSON.stringify([alert]);
    await this.#request('/api/v2/alerts', { method: 'POST', body });
  }

  async integrations(): Promise<readonly Integration[]> {
    const { cluster, config } = JSON.parse(await this.#request('/api/v2/status')) as {
      cluster?: { peers?: readonly object[] | null };
      config: { original: string };
    };
    return listIntegrations(config.original, (cluster?.peers?.length ?? 0) > 1);
  }

  /** @param id the label `rehearsal` of the test alert */
  async read(id: string): Promise<Reading> {
    const counters = parseCounters(await this.#request('/metrics'));
    const alerts = JSON.parse(await this.#request('/api/v2/alerts')) as readonly ActiveAlert[];
    const own = alerts.find(({ labels }) => labels['rehearsal'] === id);
    const others = alerts.filter((alert) => alert !== own && alert.status.state !== 'suppressed');
    const namesOf = ({ receivers }: ActiveAlert) => receivers.map(({ name }) => name);
    return {
      counters,
      receivers: own ? namesOf(own) : [],
      isSuppressed: own?.status.state === 'suppressed',
      busyReceivers: others.flatMap(namesOf),
    };
  }

  async #request(path: string, init: RequestInit = {}): Promise<string> {
    const url = `${this.#url}${path}`;
    const headers = { ...this.#headers, 'content-type': 'application/json' };
    const response = await fetchUrl(url, { ...init, headers, signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) }).catch(
      (error: Error) => {
        throw new Error(`cannot connect to Alertmanager at ${this.#url}: ${describeError(error.cause ?? error)}`);
      },
    );
    const text = await response.text();
    if (response.ok) return text;
    throw new Error(`${url} returned HTTP ${response.status}; is it an Alertmanager? ${text.slice(0, 200)}`);
  }
}
