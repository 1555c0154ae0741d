import { dirname } from 'node:path';
import * as z from 'zod';
import { tryReadText } from '../config/configured-file.ts';
import { resolvePaths } from '../config/file-paths.ts';
import { findOwnPassword, OWN_USER, passwordFileOf } from '../config/logins.ts';
import { parseYaml } from '../config/yaml-file.ts';
import { codeOf, describeError, SourceError } from '../engine/errors.ts';
import { basic } from '../protocols/http/authorization.ts';
import { JsonApi } from '../protocols/prometheus/api.ts';
import { findConfig } from './default-config.ts';
import { DEFAULT_LISTEN, localAddressOf } from './listen-address.ts';
import { findOwnCertificate } from './own-certificate.ts';
import { splitUrlCredentials } from './server-url.ts';

/** Other keys are not validated, so that a mistake in them does not hide the running service. */
const serverKeys = z.object({
  listen: z.string().optional(),
  web_config_file: z.string().optional(),
  links: z.object({ rackwatch: z.string().optional() }).nullish(),
});

/**
 * A client of the running rackwatch. The configuration supplies the address and the login that `url` lacks.
 * @param url the value of `--url`
 * @param config the value of `--config`
 */
export function openRackwatchApi(url?: string, config?: string): Pick<JsonApi, 'get' | 'close'> {
  const { fault, links, listen = DEFAULT_LISTEN, web_config_file: webConfig } = readServerKeys(config ?? findConfig());
  if (url === undefined && config !== undefined && fault !== undefined) throw new Error(fault);
  const { pin: ownPin, unknown } = findOwnCertificate(webConfig);
  const localUrl = `${ownPin ? 'https' : 'http'}://${localAddressOf(listen)}`;
  const server = splitUrlCredentials(url ?? localUrl);
  if (!URL.canParse(server.url) || !/^https?:/.test(server.url))
    throw new Error(`--url ${server.url}: not an address like http://HOST:PORT`);
  // The password must not reach the rackwatch of another cluster.
  const isOwn = [localUrl, links?.rackwatch].some((own = '') => baseOf(own) === baseOf(server.url));
  const isLocal = baseOf(server.url) === baseOf(localUrl);
  // Nor may it be sent as plain text to a server that perhaps expects TLS.
  const tlsFault = isLocal && unknown && describeFault(unknown.file, unknown.fault);
  const login: Login = isOwn && !tlsFault && !server.authorization ? readLogin(webConfig) : server;
  const { authorization } = login;
  const pin = isLocal ? ownPin : undefined;
  const api = new JsonApi({ url: server.url, pin, authorization: authorization ? () => authorization : undefined });
  const explain = (error: unknown): never => {
    const code = codeOf(error);
    const fileFault = tlsFault || (url === undefined && fault);
    const cause = (code === 'auth' && login.fault) || (code !== 'not_found' && fileFault);
    throw cause ? new SourceError(code, `${describeError(error)}; ${cause}`) : error;
  };
  return { get: (path, signal) => api.get(path, signal).catch(explain), close: () => api.close() };
}

/** A missing field must not be read as an empty one, which could turn the answer into a wrong "yes" or "ok". */
export function requireFields<T>(answer: unknown, fields: readonly (keyof T)[]): T {
  if (fields.every((field) => (answer as T | null)?.[field] !== undefined)) return answer as T;
  throw new Error('the answer is from another program or an older release: restart rackwatch after an upgrade');
}

const baseOf = (url: string) => (URL.canParse(url) ? new URL(url).href.replace(/\/+$/, '') : undefined);

const describeFault = (file: string, fault: string): string =>
  `${file} ${fault}${fault.startsWith('cannot be read by') ? ': use sudo' : ''}`;

/** A user who may not read the configuration can still ask a service at the default address. */
function readServerKeys(file: string | undefined): z.output<typeof serverKeys> & { readonly fault?: string } {
  if (file === undefined) return {};
  const { fault, text } = tryReadText(file);
  if (fault !== undefined) return { fault: describeFault(file, fault) };
  try {
    return serverKeys.parse(resolvePaths(parseYaml(text, file).value ?? {}, dirname(file)));
  } catch {
    return { fault: `${file} is not valid: run rackwatch check` };
  }
}

interface Login {
  readonly authorization?: string | undefined;
  /** Why the password is not available. */
  readonly fault?: string;
}

function readLogin(webConfig: string | undefined): Login {
  if (webConfig === undefined) return {};
  const file = passwordFileOf(webConfig);
  const { fault } = tryReadText(file);
  if (fault !== undefined) return { fault: describeFault(file, fault) };
  return { authorization: basic(OWN_USER, findOwnPassword(webConfig)?.reveal() ?? '') };
}
