import type { Clock } from '../../engine/clock.ts';
import { codeOf, SourceError } from '../../engine/errors.ts';
import { basic } from '../http/authorization.ts';
import { HttpClient, type HttpRequest } from '../http/client.ts';
import type { HttpResponse } from '../http/response.ts';
import { isObject, parseJson } from '../json.ts';
import { LoginGuard } from '../login-guard.ts';
import type { TlsOptions } from '../tls/connector.ts';
import type { ServerCertificate } from '../tls/server-certificate.ts';
import { runWithSignals } from '../with-timeout.ts';
import { errorMessageOf } from './error-message.ts';
import type { Resource } from './resource.ts';

export interface RedfishOptions extends TlsOptions {
  /** `https://HOST` or `https://HOST:PORT`. */
  readonly origin: string;
  readonly user: string;
  /** Called for each request with `basic`, for each login with `session`, and for errors. The password is not stored. */
  readonly password: () => string;
  /** `basic` creates no session on the BMC; `session` logs in once, and logs out on close. */
  readonly authentication: 'basic' | 'session';
  readonly maxBodyBytes: number;
  readonly clock: Clock;
}

/** Limit for the total size of all responses. All resources of a real board add up to a few megabytes. */
const MAX_BYTES_PER_MINUTE = 64 * 1024 * 1024;

const MAX_DENIED_PATHS = 1000;

const SESSIONS_PATH = '/redfish/v1/SessionService/Sessions';
/** Status codes for a resource that does not exist. */
const missingStatuses: readonly number[] = [404, 405, 501];

/** HTTPS connection to a BMC. Sends one request at a time. */
export class RedfishConnection {
  requests = 0;
  /** Latest certificate of the BMC. */
  certificate: ServerCertificate | undefined;
  sessions = 0;
  readonly #options: RedfishOptions;
  readonly #http: HttpClient;
  readonly #loginGuard: LoginGuard;
  readonly #closed = new AbortController();
  readonly #deniedPaths = new Set<string>();
  #lastRequest: Promise<unknown> = Promise.resolve();
  #session: { token: string; location: string | undefined } | undefined;

  constructor(options: RedfishOptions) {
    this.#options = options;
    this.#loginGuard = new LoginGuard(options.clock);
    this.#http = new HttpClient({
      ...options,
      endpoint: options.origin,
      connections: 1,
      onCertificate: (certificate) => {
        this.certificate = certificate;
      },
      maxBytesPerMinute: MAX_BYTES_PER_MINUTE,
    });
  }

  /** Whether the certificate is pinned. The validity period of a pinned certificate is ignored. */
  get isPinned(): boolean {
    return this.#options.pin !== undefined;
  }

  /**
   * Reads a resource. Returns undefined if it is missing. With `required`, it throws
   * instead. Use that for resources that link to all others, such as the service root.
   * @throws SourceError `auth`, `connect`, `tls`, `timeout`, `protocol`, `too_large`, `unavailable`, `forbidden`,
   * `unsupported`
   */
  get(path: string, signal: AbortSignal, { required = false } = {}): Promise<Resource | undefined> {
    const resource = this.#lastRequest.then(() =>
      runWithSignals([signal, this.#closed.signal], (either) => this.#get(path, either, required)),
    );
    this.#lastRequest = resource.catch(() => {});
    return resource;
  }

  /** Ends the pause after rejected logins, so that the next request tries again. */
  retryLogin(): void {
    this.#loginGuard.endPause();
  }

  /** Ends the session and closes the connection. */
  async close(): Promise<void> {
    this.#closed.abort(new SourceError('closed', 'the connection was closed'));
    await this.#lastRequest;
    await this.#logOut();
    await this.#http.close();
  }

  async #get(path: string, signal: AbortSignal, required: boolean): Promise<Resource | undefined> {
    this.#loginGuard.throwIfPaused();
    let response = await this.#request(path, signal);
    // A new session would not help with a resource that was denied before, and BMCs only have a few sessions.
    if (response.status === 401 && this.#session && (required || !this.#deniedPaths.has(path))) {
      this.#session = undefined;
      response = await this.#request(path, signal);
    }
    const redirectPath = slashRedirect(path, response);
    if (redirectPath !== undefined) response = await this.#request(redirectPath, signal);
    const { status, body } = response;
    if (status === 200) {
      this.#loginGuard.recordSuccess();
      this.#deniedPaths.delete(path);
      return parse(path, body.toString('utf8'));
    }
    if (status === 401 || status === 403) throw this.#describeDenial(path, response, required);
    if (!missingStatuses.includes(status)) {
      const code = status >= 500 || status === 429 ? 'unavailable' : 'protocol';
      throw new SourceError(code, `GET ${path}: HTTP ${status}${this.#quote(response)}`);
    }
    if (!required) return undefined;
    throw new SourceError('unsupported', `GET ${path}: ${status === 404 ? 'not found (404)' : `HTTP ${status}`}`);
  }

  /** Some BMCs return 401 instead of 403 for single resources. Supermicro's return 403 for features without a licence. */
  #describeDenial(path: string, response: HttpResponse, required: boolean): SourceError {
    const { body, status } = response;
    const quote = this.#quote(response);
    if (required && status === 401)
      return this.#recordRejectedLogin(`the BMC rejects the configured user or password (401 to GET ${path})${quote}`);
    if (this.#deniedPaths.size < MAX_DENIED_PATHS) this.#deniedPaths.add(path);
    if (!required && /licen[sc]e/i.test(body.toString('utf8', 0, 4096)))
      return new SourceError('unsupported', `GET ${path}: the BMC requires a licence (${status})`);
    const advice = ': give the user the privilege Login, as in the role ReadOnly, or the role Operator if it has that';
    return new SourceError('forbidden', `GET ${path}: permission denied (${status})${quote || advice}`);
  }

  /** The BMC's own message, to append to an error. Empty if the response has none. */
  #quote({ body }: HttpResponse): string {
    const password = this.#options.password();
    const credentials = basic(this.#options.user, password).replaceAll(/^Basic |=+$/g, '');
    const secrets = [password, JSON.stringify(password).slice(1, -1), credentials, this.#session?.token ?? ''];
    const message = errorMessageOf(body, secrets.filter(Boolean));
    return message ? `: the BMC says "${message}"` : '';
  }

  async #request(path: string, signal: AbortSignal): Promise<HttpResponse> {
    const headers = { accept: 'application/json', 'odata-version': '4.0', ...(await this.#authorize(signal)) };
    return this.#send({ method: 'GET', path, headers, signal });
  }

  async #authorize(signal: AbortSignal): Promise<Record<string, string>> {
    const { authentication, password, user } = this.#options;
    if (authentication === 'basic') return { authorization: basic(user, password()) };
    this.#session ??= await this.#logIn(signal);
    return { 'x-auth-token': this.#session.token };
  }

  /** DSP0266 §13.3.4: X-Auth-Token contains the token, and Location contains the URL of the session. */
  async #logIn(signal: AbortSignal): Promise<{ token: string; location: string | undefined }> {
    const { password, user } = this.#options;
    const body = JSON.stringify({ UserName: user, Password: password() });
    const headers = { accept: 'application/json', 'content-type': 'application/json' };
    const response = await this.#send({ method: 'POST', path: SESSIONS_PATH, headers, body, signal });
    const token = response.headers['x-auth-token'];
    if (response.status === 401 || response.status === 403)
      throw this.#recordRejectedLogin(
        `the BMC rejects the configured user or password (${response.status})${this.#quote(response)}`,
      );
    if (response.status >= 400)
      throw new SourceError('unavailable', `login failed: HTTP ${response.status}${this.#quote(response)}`);
    if (typeof token !== 'string') throw new SourceError('protocol', 'the response to the login has no X-Auth-Token');
    this.sessions++;
    const { location } = response.headers;
    return { token, location: typeof location === 'string' ? location : undefined };
  }

  #recordRejectedLogin(message: string): SourceError {
    const error = new SourceError('auth', message);
    this.#loginGuard.recordRejection(error);
    return error;
  }

  async #logOut(): Promise<void> {
    if (!this.#session?.location) return;
    const { location, token } = this.#session;
    this.#session = undefined;
    const { pathname } = new URL(location, this.#options.origin);
    const signal = AbortSignal.timeout(3000);
    await this.#send({ method: 'DELETE', path: pathname, headers: { 'x-auth-token': token }, signal }).catch(() => {});
  }

  async #send(request: HttpRequest): Promise<HttpResponse> {
    this.requests++;
    const { origin } = this.#options;
    try {
      return await this.#http.request(request);
    } catch (error) {
      if (!origin.startsWith('http:') || codeOf(error) !== 'tls') throw error;
      throw new SourceError('tls', `${origin} requires TLS: remove plain_http`, { cause: error });
    }
  }
}

/**
 * Returns the redirect target if it only adds or removes a trailing slash, as on HPE's iLO. Other redirects are not
 * followed.
 */
function slashRedirect(path: string, { headers, status }: HttpResponse): string | undefined {
  const { location } = headers;
  if (![301, 302, 307, 308].includes(status) || typeof location !== 'string') return undefined;
  const [pathname = '', query] = path.split('?');
  const redirectPath = pathname.endsWith('/') ? pathname.slice(0, -1) : `${pathname}/`;
  if (!location.replace(/[?#].*$/, '').endsWith(redirectPath)) return undefined;
  return query === undefined ? redirectPath : `${redirectPath}?${query}`;
}

function parse(path: string, body: string): Resource {
  let value: unknown;
  try {
    // iLO 6 copies the LLDP text of a switch into a string without escaping its control characters.
    value = parseJson(body.replace(/\p{Cc}/gu, ' '));
  } catch (error) {
    if (error instanceof SourceError) throw new SourceError(error.code, `GET ${path}: ${error.message}`);
    const description = /^\s*</.test(body) ? 'a web page' : 'not JSON';
    throw new SourceError('protocol', `GET ${path}: the response is ${description}`);
  }
  if (!isObject(value)) throw new SourceError('protocol', `GET ${path}: the response is not a resource`);
  return value;
}
