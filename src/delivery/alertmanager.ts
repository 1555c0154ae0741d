import { loadLinkOptions, localOptions } from '../config/monitoring-access.ts';
import { LOCAL_ALERTMANAGER } from '../config/notify.ts';
import { type Config, clusterLabelOf } from '../config/schema.ts';
import { codeOf, describeError, type ErrorCode } from '../engine/errors.ts';
import { type Memory, remember } from '../engine/memory.ts';
import type { Delivery } from '../model/watching/delivery.ts';
import {
  countClusterMembers,
  type FiringAlert,
  JsonApi,
  readAlerts,
  readFiringAlerts,
} from '../protocols/prometheus/api.ts';

const TIMEOUT_MS = 10_000;

export const ALERTMANAGER = 'alertmanager';

/** With other errors, such as a login page or an unknown certificate, Prometheus may well reach Alertmanager. */
const outageCodes: readonly ErrorCode[] = ['connect', 'timeout', 'unavailable'];

export interface Reading extends Pick<Delivery, 'alertmanager' | 'reason' | 'hasPeers'> {
  /** The alerts that are neither silenced nor inhibited. Undefined if they were not read. */
  readonly alerts?: readonly FiringAlert[];
}

/** An address at which the Alertmanager of this cluster may be. */
export class AlertmanagerLink {
  readonly #getConfig: () => Config;
  readonly #isConfigured: boolean;
  readonly #memory: Memory;

  /** @param isConfigured whether this is `links.alertmanager`, and not the local address, which is a guess */
  constructor(getConfig: () => Config, isConfigured: boolean, memory: Memory) {
    this.#memory = memory;
    this.#getConfig = getConfig;
    this.#isConfigured = isConfigured;
  }

  get hasSeenWatchdog(): boolean {
    return this.#proof === 'watchdog';
  }

  get isOurs(): boolean {
    return this.#isConfigured || this.#proof !== undefined;
  }

  /** What has shown that it belongs to this cluster. */
  get #proof(): string | undefined {
    return this.#memory.get(ALERTMANAGER).get(this.#name);
  }

  get #name(): string {
    return this.#isConfigured ? 'configured' : 'local';
  }

  get #peersKey(): string {
    return `${this.#name}_peers`;
  }

  /** Never rejects. */
  async read(): Promise<Reading> {
    try {
      return await this.#use((api, signal) => this.#read(api, signal));
    } catch (error) {
      const reason = describeError(error);
      if (!outageCodes.includes(codeOf(error)))
        return { alertmanager: 'unknown', reason: `rackwatch cannot read Alertmanager: ${reason}` };
      const hasPeers = this.#memory.get(ALERTMANAGER).has(this.#peersKey) || undefined;
      return this.isOurs
        ? { alertmanager: 'silent', reason, hasPeers }
        : { alertmanager: 'unknown', reason: 'Alertmanager does not answer on this host, and may run on another' };
    }
  }

  find(name: string): Promise<readonly FiringAlert[]> {
    return this.#use((api, signal) => readOwnAlerts(api, name, signal));
  }

  /** Has the loaded configuration, without its secrets. */
  readStatus(): Promise<string> {
    return this.#use((api, signal) => api.getText('/api/v2/status', signal));
  }

  post(alert: object): Promise<void> {
    return this.#use((api, signal) => api.post('/api/v2/alerts', [alert], signal));
  }

  async #read(api: JsonApi, signal: AbortSignal): Promise<Reading> {
    const watchdogs = await readOwnAlerts(api, 'Watchdog', signal);
    const isOfCluster = matchCluster(this.#getConfig(), watchdogs);
    const hasWatchdog = watchdogs.some(isOfCluster);
    if (hasWatchdog) remember(this.#memory, ALERTMANAGER, this.#name, 'watchdog');
    // The inhibition rules of every release name this alert.
    if (!this.isOurs && (await api.getText('/api/v2/status', signal)).includes('RackwatchDown'))
      remember(this.#memory, ALERTMANAGER, this.#name, 'routes');
    if (!this.isOurs)
      return { alertmanager: 'unknown', reason: 'the Alertmanager on this host lacks the configuration of rackwatch' };
    const alerts = (await readFiringAlerts(api, signal)).filter(isOfCluster);
    await this.#rememberPeers(api, signal);
    if (hasWatchdog) return { alertmanager: 'works', alerts };
    // One Prometheus for many clusters has one Watchdog.
    return watchdogs.length > 0 && !this.hasSeenWatchdog
      ? {
          alertmanager: 'unknown',
          reason: 'the alert Watchdog has another label `cluster` than `links.cluster`',
          alerts,
        }
      : { alertmanager: 'no-watchdog', alerts };
  }

  /** A failure changes nothing, because the alerts prove the delivery without the status. */
  async #rememberPeers(api: JsonApi, signal: AbortSignal): Promise<void> {
    const count = await countClusterMembers(api, signal).catch(() => undefined);
    if (count !== undefined) remember(this.#memory, ALERTMANAGER, this.#peersKey, count > 1 ? 'connected' : undefined);
  }

  async #use<T>(request: (api: JsonApi, signal: AbortSignal) => Promise<T>): Promise<T> {
    const config = this.#getConfig();
    const url = this.#isConfigured ? config.links.alertmanager : undefined;
    const api = new JsonApi(
      url
        ? { url, ...loadLinkOptions(config, 'alertmanager') }
        : { url: LOCAL_ALERTMANAGER, ...localOptions(config, 'alertmanager') },
    );
    return request(api, AbortSignal.timeout(TIMEOUT_MS)).finally(() => api.close());
  }
}

/** Includes silenced and inhibited alerts, but none of other rule sets, which have a Watchdog too. */
async function readOwnAlerts(api: JsonApi, name: string, signal: AbortSignal): Promise<readonly FiringAlert[]> {
  const alerts = await readAlerts(api, `filter=alertname%3D${name}`, signal);
  return alerts.filter(({ labels }) => labels['alertname'] === name && labels['component'] === 'rackwatch');
}

/** Without `links.cluster`, only the files of `configure` have a known label. Any other alert may be about this cluster. */
function matchCluster(config: Config, watchdogs: readonly FiringAlert[]): (alert: FiringAlert) => boolean {
  const cluster = clusterLabelOf(config);
  const isKnown = config.links.cluster !== undefined || watchdogs.some(({ labels }) => labels['cluster'] === cluster);
  return ({ labels }) => !isKnown || (labels['cluster'] ?? cluster) === cluster;
}
