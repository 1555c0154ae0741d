/** Alerts whose `component` does not determine their sources. Each needs at least one of the listed sources. */
export const sourcesOfAlerts: Readonly<Record<string, readonly string[]>> = {
  // Ceph and OVN report the hosts of their daemons without LXD. The servers of HAProxy are only located through LXD.
  MemberLossNotSurvivable: ['lxd', 'incus', 'ceph', 'ovn'],
  OsdLossNotSurvivable: ['ceph'],
};
