/** The description of the expected alert, by scenario. */
export const expectedMessages: Readonly<Record<string, RegExp>> = {
  'member-dies':
    /^Read the event log, and power on langara\. Affected: clients of games\/minecraft at \S+; \S+, \S+, \S+ and \d+ more\.$/,
  'all-dark': /^Check the power and the network, then LXD or Incus\. Affected: clients of /,
  'link-lost': /^Check the cable from enp3s0f0 of abydos to langara\./,
  'transit-lost': /^Cause: 12 BGP sessions are down .* Check the WAN links.* Affected: \w+\/\w+.* and 58 more\.$/,
  'quorum-lost': /^Cause: 2 monitors are down \(langara and orilla\)\. .* Affected: .* and 58 more\.$/,
  'gateway-lost': / Affected: (clients of [^;]+; )?\w+\/\w+/,
  'instance-down':
    /^It has stopped by itself\. Start infra\/mail: `.*`\. Affected: clients of tcp:\/\/mail\.example\.net:25 of infra\/mail\.$/,
  'web-lost': /^Start or enable a server of the backend web\/blog\. Affected: clients of blog\.example\.net\.$/,
  'large-packets-lost': /^Only large requests fail, as with a wrong MTU\. /,
};

/** The scenarios that send more than the outage or the expected alert, or another one, once all delays are over. */
export const otherMessages: Readonly<Record<string, readonly string[]>> = {
  // The fault of the test lasts, so the maintenance never ends. The second alert is dropped when the first one fires.
  'rolling-reboot': ['EvacuatedMemberUnreachable', 'MaintenanceOverrun'],
  'evacuated-member-dies': ['EvacuatedMemberUnreachable', 'MaintenanceOverrun'],
  'two-in-maintenance': ['MaintenanceOverrun', 'SeveralMembersInMaintenance'],
  // An alert that sums the expected ones up, two certificates, and effects that are more urgent than their cause.
  'session-lost': ['BgpTransitPeerDown'],
  'certificate-ends': ['CertificateExpiresSoon', 'CertificateExpiring'],
  'balanced-lost': ['InstanceDown', 'OvnLoadBalancerDown'],
  'scrub-errors': ['CephHealthError', 'CephPgsInconsistent'],
  // Two faults. In all but the last two scenarios, one of them only reaches the digest.
  'port-unbound': ['JoinIncomplete', 'Outage'],
  'osd-full': ['CephPoolFillingUp', 'Outage'],
  'scrub-paused': ['CephHealthWarning', 'CephScrubDisabled'],
  'cable-swapped': ['SwitchCableWrong', 'SwitchNeighborChanged'],
  'zone-old': ['DnsSerialLag', 'NsdZoneNotRefreshed'],
  'web-busy': ['HaproxyQueue', 'HaproxySessionsNearLimit'],
};
