import type { ServerInfo } from './api.ts';

/** LXD can put a certificate into a group with permissions. */
export const GROUPS_EXTENSION = 'access_management_tls';

/**
 * With this extension, Incus ignores a scriptlet until a key below `authorization.client` selects it. Without it, a
 * scriptlet also lifts the project restrictions of all other certificates.
 */
export const ROUTING_EXTENSION = 'authorization_client_routing';

export const scriptletOf = ({ config }: ServerInfo): string => String(config?.['authorization.scriptlet'] ?? '');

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
