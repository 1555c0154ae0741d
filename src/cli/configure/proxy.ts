import { enumerate } from '../../checks/framework/finding.ts';
import { parseNoProxyEntry, splitNoProxy } from '../../config/no-proxy.ts';
import { PROXY_EXAMPLE, type ProxyConfig, type ProxyUrl, parseProxyUrl } from '../../config/proxy.ts';
import { describeError } from '../../engine/errors.ts';
import { LINK_LOCAL_RANGES, LOOPBACK_RANGES, PRIVATE_RANGES } from '../../model/routing/address-ranges.ts';
import { basic } from '../../protocols/http/authorization.ts';
import { destinationOf, type IntegrationContext } from './integrations.ts';
import type { Receiver } from './receivers.ts';

/*
 * `configure` chooses the path for each receiver, because Alertmanager 0.25 has no `no_proxy`. It writes the proxy into
 * each integration, because one with its own `http_config` ignores the global one.
 */

export interface OutboundProxy extends ProxyUrl {
  readonly exceptions: readonly string[];
}

type Path = 'proxy' | 'private' | 'listed' | 'mail';

const PRIVATE_HOSTS = ['localhost', '0.0.0.0', '::', ...LOOPBACK_RANGES, ...PRIVATE_RANGES, ...LINK_LOCAL_RANGES];

const isCovered = (url: URL, exceptions: readonly string[]): boolean =>
  exceptions.flatMap(splitNoProxy).some((entry) => parseNoProxyEntry(entry)?.(url));

/** @throws if the URL of the receiver is unreadable or invalid */
export function choosePath(receiver: Receiver, exceptions: readonly string[]): Path {
  const destination = destinationOf(receiver);
  if (!destination) return 'mail';
  if (isCovered(destination, PRIVATE_HOSTS)) return 'private';
  return isCovered(destination, exceptions) ? 'listed' : 'proxy';
}

/** @throws an error that does not quote the URL */
export function readProxy(config: ProxyConfig | undefined): OutboundProxy | undefined {
  if (!config) return undefined;
  try {
    const parsed = parseProxyUrl(config.url_file?.reveal() ?? config.url ?? '');
    if (!parsed) throw new Error(`url_file does not contain an HTTP proxy such as ${PROXY_EXAMPLE}`);
    return { ...parsed, exceptions: config.no_proxy };
  } catch (error) {
    throw new Error(`proxy: ${describeError(error)}`);
  }
}

/**
 * The keys for the `http_config` of a receiver. No Alertmanager reads the login from a file. It hides the header on its
 * status page, but only sends it with CONNECT, so a receiver without TLS needs the login in the URL.
 */
export function renderProxy(
  receiver: Receiver,
  proxy: OutboundProxy | undefined,
  inlineSecret: (value: string) => string,
): IntegrationContext['proxy'] {
  if (!proxy || choosePath(receiver, proxy.exceptions) !== 'proxy') return undefined;
  const { login, origin } = proxy;
  if (!login) return { proxy_url: origin };
  if (hasTls(receiver)) {
    const header = inlineSecret(basic(login.user, login.password));
    return { proxy_url: origin, proxy_connect_header: { 'Proxy-Authorization': [header] } };
  }
  const userInfo = [login.user, login.password].map(encodeURIComponent).join(':');
  return { proxy_url: inlineSecret(origin.replace('//', `//${userInfo}@`)) };
}

const hasTls = (receiver: Receiver): boolean => destinationOf(receiver)?.protocol === 'https:';

/** The receivers for which the generated files have the login of the proxy. */
function listWithLogin(receivers: readonly Receiver[], proxy: OutboundProxy | undefined): readonly Receiver[] {
  if (!proxy?.login) return [];
  return receivers.filter((receiver) => choosePath(receiver, proxy.exceptions) === 'proxy');
}

export const usesProxyLogin = (receivers: readonly Receiver[], proxy: OutboundProxy | undefined): boolean =>
  listWithLogin(receivers, proxy).length > 0;

/** Until it was removed in 0.27, /api/v1/status gave anyone the password in `proxy_url`. */
const HIDES_PASSWORD_SINCE = 27;

/** Like `listVersionNeeds`, but it reads the URLs of the receivers. */
export function listProxyNeeds(
  receivers: readonly Receiver[],
  proxy: OutboundProxy | undefined,
  minorVersion = 0,
): readonly string[] {
  if (minorVersion >= HIDES_PASSWORD_SINCE) return [];
  const need = `to keep the proxy password out of the Alertmanager API, use an https:// URL, add the host to proxy.no_proxy, or use Alertmanager 0.${HIDES_PASSWORD_SINCE} or newer`;
  const withoutTls = listWithLogin(receivers, proxy).filter((receiver) => !hasTls(receiver));
  return withoutTls.map(({ name }) => `notify: ${name}: ${need}`);
}

const reasons: Readonly<Record<Exclude<Path, 'proxy'>, string>> = {
  private: 'loopback or private address',
  listed: 'listed in no_proxy',
  mail: "email can't use an HTTP proxy",
};

/** Names no host of a receiver, because its URL is secret. */
export function describeProxy(receivers: readonly Receiver[], proxy: OutboundProxy | undefined): readonly string[] {
  if (!proxy) return [];
  const byPath = Map.groupBy(receivers, (receiver) => choosePath(receiver, proxy.exceptions));
  const namesOf = (path: Path) => (byPath.get(path) ?? []).map(({ name }) => name);
  const list = (path: Path) => enumerate(namesOf(path), receivers.length);
  const direct = (['private', 'listed', 'mail'] as const).filter((path) => byPath.has(path));
  return [
    `– through the proxy ${proxy.origin}: ${list('proxy') || 'no receiver'}`,
    ...direct.map((path) => `– without the proxy: ${list(path)} (${reasons[path]})`),
  ];
}
