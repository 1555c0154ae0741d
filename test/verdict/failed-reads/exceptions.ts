/** Intended differences from the laws. Each pattern matches `KIND FAILURE: VIOLATION (PHASE)`. */
const exceptions: readonly RegExp[] = [
  // The first command on a control socket is the probe of its daemon. Nothing else shows that the daemon hangs.
  /^JSON-RPC upcall\/show is too late: OvnVswitchDown has begun .*\(lasting\)/,
  /^JSON-RPC connection-status is too late: OvnControllerCutOff has begun .*\(lasting\)/,
  /^JSON-RPC status is too late: OvnNorthdCutOff has begun .*\(lasting\)/,
  /^(NSDCT1 stats_noreset|UBCT1 |show info).*: (Nsd|Unbound|Haproxy)Down has begun/,
  // Preflight gives each chassis some seconds after a change, and the demo changes its networks all the time.
  /: preflight has lost the reason OvnChassisBehind/,
  // Blocked operations also block the manager of Ceph, so its silence after slow operations is evidence.
  /^GET \/metrics .*: CephWritesStalled has begun .*\(lasting\)/,
  // A probe that fails needs its own alert once its cause is unknown.
  /: ProbeFailing has begun .*\(lasting\)/,
  // Without the carriers of the server, those of the switch count. They differ for a half dead cable.
  /^GET \/1\.0\/resources .*: BondLegLost has begun/,
  // Without the bonds of the server, the switch reports its bundle, whose only port with a link has left it.
  /^GET \/(1\.0\S*)? .*: RedundancyExhausted has begun for redundancy.bond_leg.sw01 Po1 \(lasting\)/,
  // A server that is no longer known to be powered off is still offline.
  /^IPMI 0h 1h .*: MemberOffline has begun .*\(lasting\)/,
  // One finding reports the loss of the providers in both families. The family that is still read gets its own.
  /^show bgp vrf all ipv. unicast summary json fails: RedundancyBelowMinimum has begun for redundancy.bgp_transit.*\(lasting\)/,
];

export const isIntended = (violation: string): boolean => exceptions.some((pattern) => pattern.test(violation));
