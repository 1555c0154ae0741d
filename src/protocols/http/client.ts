import { type Dispatcher, Pool } from 'undici';
import { codeOf, SourceError } from '../../engine/errors.ts';
import { clockOffsetSeconds } from '../clock-offset.ts';
import { createConnector, socketPathOf, type TlsOptions } from '../tls/connector.ts';
import { credentialTypeOf } from './authorization.ts';
import { detectTlsRequired, throwIfTlsRequired } from './requires-tls.ts';
import { ByteBudget, type HttpResponse, ResponseReader } from './response.ts';
import type { WebUrl } from './web-url.ts';

export interface HttpOptions extends TlsOptions {
  /** `https://HOST:PORT`, `http://HOST:PORT` or `unix:///PATH`. */
  readonly endpoint: string;
  readonly maxBodyBytes: number;
  /** Limit for the total size of all response bodies within a minute. Default: no limit. */
  readonly maxBytesPerMinute?: number | undefined;
  /** Returns the Authorization header. Called for each request, so that secrets are not stored. */
  readonly authorization?: (() => string) | undefined;
  /** Maximum number of connections; 1 sends requests one by one. */
  readonly connections?: number;
  /** Time until an idle connection is closed. With 0, each request opens a new connection. Default: 4 s. */
  readonly keepAliveMs?: number;
}

export interface HttpRequest {
  readonly path: string;
  /** The configured URL. Its query is sent, and so is its login unless the client has one. No error shows them. */
  readonly url?: Pick<WebUrl, 'authorization' | 'query'>;
  readonly signal: AbortSignal;
  /** Default: GET. */
  readonly method?: Dispatcher.HttpMethod;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

interface Progress {
  isSent: boolean;
  isAnswered: boolean;
}

/** The request was not sent because the connection failed, so it can be sent to another server. */
export class NotSentError extends SourceError {}

/** Client of one HTTP server. It does not throw for error statuses or follow redirects, and it limits body sizes. */
export class HttpClient {
  readonly endpoint: string;
  readonly #options: HttpOptions;
  readonly #origin: URL;
  readonly #poolOptions: Pool.Options;
  readonly #budget: ByteBudget | undefined;
  #pool: Pool | undefined;
  #isClosed = false;

  constructor(options: HttpOptions) {
    const { connections = 6, endpoint, keepAliveMs, maxBytesPerMinute } = options;
    this.#budget = maxBytesPerMinute === undefined ? undefined : new ByteBudget(maxBytesPerMinute);
    this.endpoint = endpoint;
    this.#options = options;
    this.#origin = new URL(socketPathOf(endpoint) === undefined ? endpoint : 'http://localhost');
    this.#poolOptions = {
      connections,
      allowH2: false,
      connect: createConnector(endpoint, options),
      ...keepAliveOptions(keepAliveMs),
    };
  }

  /**
   * @throws SourceError `connect`, `tls`, `timeout`, `closed`, `protocol` or `too_large`. It is a NotSentError if the
   * request was not sent. The message names the request, and `cause` is the original error.
   */
  async request(request: HttpRequest): Promise<HttpResponse> {
    const progress: Progress = { isSent: false, isAnswered: false };
    // undici treats an invalid path as a programming error, and the connection cannot be used afterwards.
    if (!/^\/[\x21-\xff]*$/.test(request.path))
      throw new NotSentError('protocol', `${JSON.stringify(request.path.slice(0, 80))} is not a path`);
    try {
      const response = await this.#exchange(request, progress);
      throwIfTlsRequired(this.endpoint, response);
      return response;
    } catch (error) {
      throw this.#wrapError(request, error, progress);
    }
  }

  /** Aborts pending requests. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#pool?.destroy();
  }

  /** The first request creates the pool, so that `check` can open a source without loading undici. */
  #openPool(): Pool {
    this.#pool ??= new Pool(this.#origin, this.#poolOptions);
    if (this.#isClosed) void this.#pool.destroy();
    return this.#pool;
  }

  /** Uses undici's `dispatch`, because the streams of its `request` are too expensive at about 60 requests a scrape. */
  #exchange(request: HttpRequest, progress: Progress): Promise<HttpResponse> {
    const { body, headers, method = 'GET', path, signal, url } = request;
    const { maxBodyBytes } = this.#options;
    return new Promise((resolve, reject) => {
      if (signal.aborted) return reject(signal.reason);
      let controller: Dispatcher.DispatchController | undefined;
      const settle = (finish: () => void) => {
        signal.removeEventListener('abort', onAbort);
        finish();
      };
      // There is nothing to abort until the connection is established.
      const onAbort = () => {
        controller?.abort(signal.reason);
        settle(() => reject(signal.reason));
      };
      signal.addEventListener('abort', onAbort);
      const authorization = (this.#options.authorization ?? url?.authorization)?.();
      const credentials = authorization ? credentialTypeOf(authorization) : undefined;
      const reader = new ResponseReader({ path, credentials, maxBodyBytes, budget: this.#budget });
      const credentialHeaders = authorization === undefined ? {} : { authorization };
      const allHeaders = { 'user-agent': 'rackwatch', ...credentialHeaders, ...headers };
      this.#openPool().dispatch(
        { method, path: fullPath(request), body: body ?? null, headers: allHeaders },
        {
          onRequestStart(requestController) {
            controller = requestController;
            progress.isSent = true;
            if (signal.aborted) requestController.abort(signal.reason);
          },
          onResponseStart: (_controller, status, responseHeaders) => {
            progress.isAnswered = true;
            reader.start(status, responseHeaders);
          },
          onResponseData: (requestController, chunk) => reader.add(requestController, chunk),
          onResponseEnd: () => settle(() => resolve(reader.end())),
          onResponseError: (_controller, error) => settle(() => reject(error)),
        },
      );
    });
  }

  #wrapError({ method = 'GET', path }: HttpRequest, error: unknown, { isAnswered, isSent }: Progress): SourceError {
    const ErrorClass = isSent ? SourceError : NotSentError;
    if (error instanceof SourceError) return isSent ? error : new NotSentError(error.code, error.message);
    const cause = (isAnswered ? undefined : detectTlsRequired(this.endpoint, error)) ?? error;
    const code = codeOf(cause);
    const requestName = method === 'GET' ? path : `${method} ${path}`;
    if (code === 'timeout') return new ErrorClass(code, `${this.endpoint}: ${requestName} timed out`, { cause: error });
    return new ErrorClass(code === 'internal' ? 'protocol' : code, `cannot read ${requestName} from ${this.endpoint}`, {
      cause,
    });
  }
}

const fullPath = ({ path, url }: HttpRequest): string =>
  url?.query ? `${path}${path.includes('?') ? '&' : '?'}${url.query.reveal()}` : path;

function keepAliveOptions(ms: number | undefined): Pool.Options {
  if (ms === undefined) return {};
  // In undici, pipelining 0 means `connection: close`.
  return ms === 0 ? { pipelining: 0 } : { keepAliveTimeout: ms, keepAliveMaxTimeout: ms };
}

/** Returns the server's time minus the local time in seconds, or undefined if the response has no Date header. */
export const clockOffsetOf = ({ headers, requestedAt, respondedAt }: HttpResponse): number | undefined =>
  clockOffsetSeconds(Date.parse(String(headers['date'])), requestedAt, respondedAt);
