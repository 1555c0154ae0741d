import * as z from 'zod';
import { SourceError } from '../../engine/errors.ts';
import { explainUnauthorized } from '../http/authorization.ts';
import { HttpClient, type HttpOptions, type HttpRequest } from '../http/client.ts';
import { WebUrl } from '../http/web-url.ts';
import { parseJson } from '../json.ts';

export interface ApiOptions extends Omit<HttpOptions, 'endpoint' | 'maxBodyBytes'> {
  /** Base URL, which can include the path prefix of a reverse proxy: `https://example.net/prometheus`. */
  readonly url: WebUrl | string;
  readonly maxBodyBytes?: number;
  /** Returns an Authorization header to try after a 401. A server that needs no login never sees it. */
  readonly fallbackAuthorization?: () => string | undefined;
}

/** Enough for one day of state history of forty clusters, or for a thousand alerts. */
const MAX_BODY_BYTES = 8 * 1024 * 1024;

/** Client of the HTTP API of Prometheus or Alertmanager. */
export class JsonApi {
  readonly #http: HttpClient;
  readonly #httpOptions: HttpOptions;
  readonly #fallbackAuthorization: ApiOptions['fallbackAuthorization'];
  readonly #url: WebUrl;
  readonly #prefix: string;

  constructor({ url, maxBodyBytes = MAX_BODY_BYTES, fallbackAuthorization, ...options }: ApiOptions) {
    this.#url = typeof url === 'string' ? new WebUrl(url) : url;
    this.#prefix = this.#url.path.replace(/\/+$/, '');
    this.#httpOptions = { ...options, endpoint: this.#url.origin, maxBodyBytes };
    this.#http = new HttpClient(this.#httpOptions);
    this.#fallbackAuthorization = fallbackAuthorization;
  }

  /** @throws SourceError unless the response has status 200 */
  getText(path: string, signal: AbortSignal): Promise<string> {
    return this.#request({ path, signal });
  }

  /** @throws SourceError unless the response has status 200 */
  async post(path: string, value: unknown, signal: AbortSignal): Promise<void> {
    const headers = { 'content-type': 'application/json' };
    await this.#request({ path, signal, method: 'POST', headers, body: JSON.stringify(value) });
  }

  async #request({ path, ...options }: HttpRequest): Promise<string> {
    const request = { ...options, url: this.#url, path: this.#prefix + path };
    const { body, credentials, headers, status } = await this.#send(request);
    const [resource] = request.path.split('?');
    if (status === 401)
      throw new SourceError('auth', `${this.#http.endpoint}${resource}: ${explainUnauthorized(credentials)}`);
    if (status !== 200) {
      const reason = String(headers['content-type']).startsWith('text/plain')
        ? `: ${body.toString('utf8').trim()}`
        : '';
      const code = status === 403 ? 'auth' : status === 404 ? 'not_found' : status < 500 ? 'protocol' : 'unavailable';
      throw new SourceError(code, `${this.#http.endpoint} returns ${status} for ${resource}${reason}`);
    }
    return body.toString('utf8');
  }

  /** If the fallback is refused too, the first response describes the configured login. */
  async #send(request: HttpRequest) {
    const first = await this.#http.request(request);
    const fallback = first.status === 401 && this.#fallbackAuthorization?.();
    if (!fallback) return first;
    const http = new HttpClient({ ...this.#httpOptions, authorization: () => fallback });
    const second = await http.request(request).finally(() => http.close());
    return second.status === 401 ? first : second;
  }

  /** @throws SourceError unless the response has status 200 and contains JSON */
  async get(path: string, signal: AbortSignal): Promise<unknown> {
    const text = await this.getText(path, signal);
    const [resource] = (this.#prefix + path).split('?');
    try {
      return parseJson(text);
    } catch (error) {
      if (error instanceof SourceError)
        throw new SourceError(error.code, `${this.#http.endpoint}${resource}: ${error.message}`);
      throw new SourceError('protocol', `${this.#http.endpoint}: the response to ${resource} is not JSON`);
    }
  }

  close(): Promise<void> {
    return this.#http.close();
  }
}

const labelsSchema = z.record(z.string(), z.string());
const alertSchema = z
  .object({
    labels: labelsSchema,
    annotations: labelsSchema,
    startsAt: z.string(),
    generatorURL: z.string().optional(),
  })
  .transform(({ startsAt, ...alert }) => ({ ...alert, startedAtMs: Date.parse(startsAt) }));

export type FiringAlert = z.output<typeof alertSchema>;

/**
 * Returns firing alerts that are neither silenced nor inhibited. https://prometheus.io/docs/alerting/latest/clients/
 * @throws SourceError
 */
export const readFiringAlerts = (api: JsonApi, signal: AbortSignal): Promise<readonly FiringAlert[]> =>
  readAlerts(api, 'active=true&silenced=false&inhibited=false&unprocessed=false', signal);

/** Returns alerts that have not ended. @throws SourceError */
export async function readAlerts(api: JsonApi, query: string, signal: AbortSignal): Promise<readonly FiringAlert[]> {
  const path = `/api/v2/alerts?${query}`;
  const parsed = z.array(alertSchema).safeParse(await api.get(path, signal));
  if (!parsed.success) throw new SourceError('protocol', '/api/v2/alerts: the response is not a list of alerts');
  return parsed.data;
}

export interface Range {
  readonly expr: string;
  readonly fromMs: number;
  readonly toMs: number;
  readonly stepMs: number;
}

export interface RangeSeries {
  readonly labels: Readonly<Record<string, string>>;
  /** Times at which the expression had a value, in milliseconds since the epoch, ascending. */
  readonly timesMs: readonly number[];
}

const matrixSchema = z.object({
  data: z.object({
    resultType: z.literal('matrix'),
    result: z.array(z.object({ metric: labelsSchema, values: z.array(z.tuple([z.number(), z.string()])) })),
  }),
});

/**
 * Returns the times at which an expression had a value.
 * https://prometheus.io/docs/prometheus/latest/querying/api/#range-queries
 * @throws SourceError
 */
export async function readRange(api: JsonApi, range: Range, signal: AbortSignal): Promise<readonly RangeSeries[]> {
  const query = new URLSearchParams({
    query: range.expr,
    start: String(range.fromMs / 1000),
    end: String(range.toMs / 1000),
    step: String(range.stepMs / 1000),
  });
  const parsed = matrixSchema.safeParse(await api.get(`/api/v1/query_range?${query}`, signal));
  if (!parsed.success) throw new SourceError('protocol', '/api/v1/query_range: the response is not a matrix');
  return parsed.data.data.result.map(({ metric, values }) => ({
    labels: metric,
    timesMs: values.map(([seconds]) => seconds * 1000),
  }));
}

const clusterSchema = z.object({ cluster: z.object({ peers: z.array(z.unknown()) }) });

/** Counts the live Alertmanagers that this one is connected to, including itself. @throws SourceError */
export async function countClusterMembers(api: JsonApi, signal: AbortSignal): Promise<number> {
  const { data } = clusterSchema.safeParse(await api.get('/api/v2/status', signal));
  return data?.cluster.peers.length || 1;
}
