/** The DNS settings of a managed bridge: `dns.mode` and `dns.domain`. They are absent if they have their defaults. */
export interface BridgeDnsSettings {
  readonly mode?: string | undefined;
  readonly domain?: string | undefined;
}

const GATEWAY = '_gateway.';

export const readDnsSettings = (config: Readonly<Record<string, string>>): BridgeDnsSettings => ({
  mode: config['dns.mode'] || undefined,
  domain: config['dns.domain'] || undefined,
});

/**
 * The name under which the dnsmasq of a bridge serves the bridge's own address. It answers this name itself, so the
 * query works without internet access. Undefined with `dns.mode=none`, or `dns.domain=none` of Incus 7.7, which make it
 * forward all queries.
 * @param server `lxd` or `incus`, which is also the default domain
 */
export const gatewayNameOf = ({ domain, mode }: BridgeDnsSettings, server: string): string | undefined =>
  mode === 'none' || (domain === 'none' && server === 'incus') ? undefined : normalize(GATEWAY + (domain ?? server));

/** Returns the name in the spelling of `gatewayNameOf`, or undefined for any other kind of name. */
export const asGatewayName = (name: string): string | undefined =>
  normalize(name).startsWith(GATEWAY) ? normalize(name) : undefined;

const normalize = (name: string): string => name.toLowerCase().replace(/\.$/, '');
