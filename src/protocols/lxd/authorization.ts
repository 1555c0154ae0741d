import type { ServerInfo } from './api.ts';

/** With this extension, Incus ignores a scriptlet until a key below `authorization.client` selects it. */
export const ROUTING_EXTENSION = 'authorization_client_routing';

export const ROUTING_COMMAND = 'incus config set authorization.client.tls=scriptlet';

/**
 * Omits `can_view_events` and `can_view_operations`. Operations can carry secrets, such as those of `exec` sessions, and
 * the settings don't show whether a server removes them.
 */
const readEntitlements = ['can_view', 'can_view_metrics', 'can_view_resources', 'can_view_sensitive'];

/** The lines of the command in docs/guides/permissions.md. */
export const scriptletCommand = (fingerprint: string): readonly string[] => [
  'incus config set authorization.scriptlet="def authorize(details, object, entitlement):',
  `  if details.Username != '${fingerprint}':`,
  '    return True',
  `  return entitlement in [${readEntitlements.map((name) => `'${name}'`).join(', ')}]"`,
];

const LIST = String.raw`\['\w+'(?:, ?'\w+')*\]`;
const recipePattern = new RegExp(
  [
    String.raw`^def authorize\(details, object, entitlement\):`,
    String.raw`if details\.Username (!= '\w+'|not in ${LIST}):`,
    'return True',
    `return entitlement in (${LIST})$`,
  ].join('\n'),
);

const stringsIn = (code: string): readonly string[] => code.split("'").filter((_, index) => index % 2 === 1);

export const scriptletOf = ({ config }: ServerInfo): string => String(config?.['authorization.scriptlet'] ?? '');

/**
 * The users that the server's scriptlet limits to reading. Undefined unless it has the form in the manual, because
 * rackwatch cannot evaluate Starlark. Indentation is ignored: no valid one makes these four lines grant more.
 */
export function listReadOnlyUsers(info: ServerInfo): readonly string[] | undefined {
  const lines = scriptletOf(info)
    .replaceAll('"', "'")
    .split(/[\r\n]/)
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));
  const [, users, entitlements] = recipePattern.exec(lines.join('\n')) ?? [];
  if (!users || !entitlements) return undefined;
  return stringsIn(entitlements).every((name) => readEntitlements.includes(name)) ? stringsIn(users) : undefined;
}

/** The Incus driver that authorizes a class of clients: `allow`, `deny`, `tls`, `scriptlet` or `openfga`. */
export function driverFor(client: 'tls' | 'tls-restricted' | 'oidc', info: ServerInfo): string {
  const config = info.config ?? {};
  const builtIn = client === 'tls-restricted' ? 'tls' : 'allow';
  if (info.api_extensions.includes(ROUTING_EXTENSION))
    return String(config[`authorization.client.${client}`] || config['authorization.client.default'] || builtIn);
  // Such a server runs only one driver. If both are configured, its settings don't show which.
  if (config['openfga.api.url'] || config['authorization.openfga.api.url']) return 'openfga';
  return scriptletOf(info) ? 'scriptlet' : builtIn;
}
