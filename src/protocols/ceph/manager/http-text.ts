import { HttpClient, type HttpOptions } from '../../http/client.ts';
import type { HttpResponse } from '../../http/response.ts';
import type { WebUrl } from '../../http/web-url.ts';
import type { ServerCertificate } from '../../tls/server-certificate.ts';

/** The largest known metrics text is 30 MB, for a thousand OSDs. Up to three copies of a body are in memory. */
const MAX_BODY_BYTES = 48 * 1024 * 1024;

/**
 * Sends a GET request. Resolves for every HTTP status, and throws a SourceError if there is no complete response.
 * @param path by default that of the URL, or `/metrics` if it has none
 */
export type FetchText = (url: WebUrl, signal: AbortSignal, path?: string) => Promise<HttpResponse>;

/** Credentials, TLS settings and limits for all servers. */
export type HttpTextOptions = Partial<Omit<HttpOptions, 'endpoint'>>;

/** Reads metrics from several servers. Opens a connection for each request, because requests are seconds apart. */
export class HttpTextClient {
  /** Latest certificate of each server by origin; empty for servers without TLS. */
  readonly certificates = new Map<string, ServerCertificate>();
  /** Whether a certificate fingerprint is pinned. If so, the certificate's validity period is ignored. */
  readonly isPinned: boolean;
  readonly #options: Omit<HttpOptions, 'endpoint'>;
  readonly #clients = new Map<string, HttpClient>();

  constructor(options: HttpTextOptions = {}) {
    this.#options = { maxBodyBytes: MAX_BODY_BYTES, connections: 4, keepAliveMs: 0, ...options };
    this.isPinned = options.pin !== undefined;
  }

  /** Does not follow redirects: a standby manager redirects to the active one, which is also requested directly. */
  readonly fetch: FetchText = async (url, signal, path = url.path === '/' ? '/metrics' : url.path) =>
    this.#clientFor(url.origin).request({ url, path, signal, headers: { accept: 'text/plain' } });

  async close(): Promise<void> {
    await Promise.all([...this.#clients.values()].map((client) => client.close()));
  }

  #clientFor(endpoint: string): HttpClient {
    let client = this.#clients.get(endpoint);
    if (!client) {
      const onCertificate = (certificate: ServerCertificate) => void this.certificates.set(endpoint, certificate);
      client = new HttpClient({ ...this.#options, endpoint, onCertificate });
      this.#clients.set(endpoint, client);
    }
    return client;
  }
}
