/** Network name for OVN objects that LXD and Incus did not create. */
export const OTHER = 'other';

/**
 * Derives the network from the name that LXD or Incus gave an object (network/driver_ovn.go): `lxd-net5-lr`,
 * `incus-net5-ls-int-lsp-router`, `lxd_net5_routes_ip4`, `incus_acl7_net5`. Returns `other` for other names.
 */
export function networkOf(name: string): string {
  const id = /^(lxd|incus)-net(\d+)(?:-|$)/.exec(name) ?? /^(lxd|incus)_(?:acl\d+_)?net(\d+)(?:_|$)/.exec(name);
  return id ? `${id[1]}-net${id[2]}` : OTHER;
}

const instancePort = /^((?:lxd|incus)-net\d+)-instance-([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})-(.+)$/;

/** Parses the name of an instance port. The device name can contain hyphens. */
export function parseInstancePort(name: string): { network: string; instanceUuid: string; device: string } | undefined {
  const [, network, instanceUuid, device] = instancePort.exec(name) ?? [];
  if (network === undefined || instanceUuid === undefined || device === undefined) return undefined;
  return { network, instanceUuid, device };
}

/** Whether a router port is the external port of a network that LXD or Incus created. */
export const isExternalPort = (port: string): boolean => /^(lxd|incus)-net\d+-lr-lrp-ext$/.test(port);

/** Value that LXD or Incus has stored in `external_ids`, such as `lxd_location`, `incus_location`. */
export const lxdValue = (externalIds: ReadonlyMap<string, string>, key: string): string | undefined =>
  externalIds.get(`lxd_${key}`) ?? externalIds.get(`incus_${key}`);

/** Port groups of an ACL: `lxd_acl7` contains its rules, and `lxd_acl7_net5` exists if network 5 uses it. */
export const isSharedAcl = (group: string): boolean => /^(lxd|incus)_acl\d+$/.test(group);
export const sharedAclOf = (group: string): string | undefined => /^((?:lxd|incus)_acl\d+)_net\d+$/.exec(group)?.[1];

/**
 * Returns the configured member of a chassis, or else its short host name. LXD usually names members by the short
 * name, while Open vSwitch may have the fully qualified one.
 */
export function memberOf(members: ReadonlyMap<string, string>, chassis: { name: string; hostname: string }): string {
  const { hostname, name } = chassis;
  const shortName = hostname.split('.')[0] ?? hostname;
  return members.get(name) ?? members.get(hostname) ?? members.get(shortName) ?? shortName;
}
