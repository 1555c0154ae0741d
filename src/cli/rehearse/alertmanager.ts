import type { JsonApi } from '../../protocols/prometheus/api.ts';
import { parseMatchers } from '../../protocols/prometheus/matchers.ts';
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

const deadline = () => AbortSignal.timeout(REQUEST_TIMEOUT_MS);

export class Alertmanager {
  readonly #api: JsonApi;

  constructor(api: JsonApi) {
    this.#api = api;
  }

  send(alert: Alert): Promise<void> {
    return this.#api.post('/api/v2/alerts', [alert], deadline());
  }

  async integrations(): Promise<readonly Integration[]> {
    const { cluster, config } = (await this.#api.get('/api/v2/status', deadline())) as {
      cluster?: { peers?: readonly object[] | null };
      config: { original: string };
    };
    return listIntegrations(config.original, (cluster?.peers?.length ?? 0) > 1);
  }

  /** @param id the label `rehearsal` of the test alert */
  async read(id: string): Promise<Reading> {
    const counters = parseCounters(await this.#api.getText('/metrics', deadline()));
    const alerts = (await this.#api.get('/api/v2/alerts', deadline())) as readonly ActiveAlert[];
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

  close(): Promise<void> {
    return this.#api.close();
  }
}
