/** Network name for OVN objects that neither LXD nor Incus created. */
export const OTHER_NETWORK = 'other';

/**
 * Derives the network from the name that LXD or Incus gave an object (their network/driver_ovn.go), such as
 * `lxd-net5-lr`, `incus-net5-ls-int-lsp-router`, `lxd_net5_routes_ip4` or `incus_acl7_net5`. Defaults to `other`.
 */
export function networkOf(name: string): string {
  const match = /^(lxd|incus)-net(\d+)(?:-|$)/.exec(name) ?? /^(lxd|incus)_(?:acl\d+_)?net(\d+)(?:_|$)/.exec(name);
  return match ? `${match[1]}-net${match[2]}` : OTHER_NETWORK;
}

const instancePortPattern = /^((?:lxd|incus)-net\d+)-instance-([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})-(.+)$/;

/** Parses the name of an instance port. The device name can contain hyphens. */
export function parseInstancePort(name: string): { network: string; instanceUuid: string; device: string } | undefined {
  const [, network, instanceUuid, device] = instancePortPattern.exec(name) ?? [];
  if (network === undefined || instanceUuid === undefined || device === undefined) return undefined;
  return { network, instanceUuid, device };
}

/** Reads `lxd_KEY` or `incus_KEY` from `external_ids`, for example `lxd_location`. */
export const lxdExternalId = (externalIds: ReadonlyMap<string, string>, key: string): string | undefined =>
  externalIds.get(`lxd_${key}`) ?? externalIds.get(`incus_${key}`);

/** The shared port group `lxd_acl7` holds the rules of ACL 7. `lxd_acl7_net5` exists if network 5 uses that ACL. */
export const isSharedAcl = (group: string): boolean => /^(lxd|incus)_acl\d+$/.test(group);
export const sharedAclOf = (group: string): string | undefined => /^((?:lxd|incus)_acl\d+)_net\d+$/.exec(group)?.[1];

/**
 * Returns the member that is configured for a chassis, or else the short host name of the chassis. LXD usually names
 * members by their short host name, while Open vSwitch may use the fully qualified one.
 */
export function memberOf(members: ReadonlyMap<string, string>, chassis: { name: string; hostname: string }): string {
  const { hostname, name } = chassis;
  const shortName = hostname.split('.')[0] ?? hostname;
  return members.get(name) ?? members.get(hostname) ?? members.get(shortName) ?? shortName;
}
