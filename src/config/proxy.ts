import { unescape as percentDecode } from 'node:querystring';
import * as z from 'zod';
import { parseNoProxyEntry, splitNoProxy } from './no-proxy.ts';
import { secretFile } from './secret.ts';

export interface ProxyUrl {
  /** Scheme, host and port. This part is not secret. */
  readonly origin: string;
  /** Without percent-encoding. */
  readonly login?: { readonly user: string; readonly password: string };
}

export const PROXY_EXAMPLE = 'http://squid.example.net:3128';

/**
 * Reads `[http://][USER[:PASSWORD]@]HOST[:PORT]`. The login ends at the last `@`, because a URL parser would take a
 * part of a password with `/` or `#` for the host, which is printed.
 */
export function parseProxyUrl(text: string): ProxyUrl | undefined {
  const [, scheme = 'http', userInfo, host] = /^(?:(\w+):\/\/)?(?:(.*)@)?([^\s@/\\?#]+)\/?$/.exec(text.trim()) ?? [];
  if (host === undefined || !/^https?$/i.test(scheme) || !URL.canParse(`${scheme}://${host}`)) return undefined;
  const { origin } = new URL(`${scheme}://${host}`);
  if (!userInfo) return { origin };
  const [user = '', ...password] = userInfo.split(':');
  return { origin, login: { user: percentDecode(user), password: percentDecode(password.join(':')) } };
}

const url = z
  .string()
  .refine((text) => !text.includes('@'), {
    message: 'a login is a secret: save the whole URL in a file, and use url_file',
    abort: true,
  })
  .refine((text) => parseProxyUrl(text) !== undefined, `not an HTTP proxy such as ${PROXY_EXAMPLE}`);

/** The error about a missing file would show a URL that was pasted in place of its path. */
const urlFile = z
  .string()
  .refine((path) => !/:.*@/.test(path), 'not a path: save the URL in a file, and name that file here')
  .pipe(secretFile());

const exception = z
  .string()
  .refine(
    (text) => splitNoProxy(text).every(parseNoProxyEntry),
    'not a domain, an address or a range such as example.net or 198.51.100.0/24',
  );

/** The key `proxy:` of the configuration. */
export const proxyConfig = z
  .strictObject({
    url: url.optional().describe(`Address of a proxy that needs no login: ${PROXY_EXAMPLE}.`),
    url_file: urlFile
      .optional()
      .describe('File with the address and the login: http://USER:PASSWORD@squid.example.net:3128.'),
    no_proxy: z
      .array(exception)
      .default([])
      .describe(
        'Receivers to contact directly, written as in the variable `no_proxy`: `[example.net, 198.51.100.0/24]`. Loopback and private IP addresses never use the proxy.',
      ),
  })
  .refine(({ url, url_file }) => (url === undefined) !== (url_file === undefined), 'needs either url or url_file')
  .describe(
    'Outbound HTTP proxy for the receivers in `notify`, including the heartbeat. Email, probes and requests to the cluster never use it.',
  );

export type ProxyConfig = z.output<typeof proxyConfig>;

/** As it is written in the file. */
export type ProxySettings = z.input<typeof proxyConfig>;
