/** Alerts whose sources cannot be derived from their label `component`. Each needs one of the listed sources. */
export const sourcesOfAlerts: Readonly<Record<string, readonly string[]>> = {
  // Ceph and OVN report the hosts of their daemons themselves. HAProxy is omitted: locating its servers requires LXD.
  MemberLossNotSurvivable: ['lxd', 'incus', 'ceph', 'ovn'],
  OsdLossNotSurvivable: ['ceph'],
};
