/** Values of the label `component`. src/insights/README.md describes what is counted for each. */
export const components = [
  ...(['psu', 'fan', 'bond_leg', 'mesh_link', 'switch'] as const),
  ...(['ceph_mon', 'ceph_mgr', 'ceph_mds', 'ceph_osd_host'] as const),
  ...(['ovn_nb', 'ovn_sb', 'ovn_northd', 'ovn_gateway'] as const),
  ...(['lxd_voter', 'vrrp_backup', 'bgp_transit', 'anycast_origin', 'backend'] as const),
] as const;

export type Component = (typeof components)[number];

/** The redundancy of one component. A unit is one of its interchangeable items, such as a fan or a Ceph monitor. */
export interface RedundancyRow {
  readonly component: Component;
  readonly member?: string;
  readonly name?: string;
  /** Replaces `name` in texts, if users know the component under another name. */
  readonly title?: string;
  /** Working units. */
  readonly current: number;
  /** Configured units, whether they work or not. */
  readonly expected: number;
  /** Number of units that the service requires. */
  readonly minimum: number;
  /** Only set if the units are instances. */
  readonly failedInstances?: readonly { readonly project: string; readonly name: string }[];
}

/** Voters of a database, or Ceph's monitors. */
export interface Quorum<Voter = string> {
  readonly working: readonly Voter[];
  readonly expected: number;
  readonly minimum: number;
}

export const toRow = (component: Component, { expected, minimum, working }: Quorum<unknown>): RedundancyRow => ({
  component,
  current: working.length,
  expected,
  minimum,
});

export const majorityOf = (count: number): number => Math.floor(count / 2) + 1;

/** Number of units that may still fail. Negative if the service already has too few. */
export const toleratedFailures = ({ current, minimum }: Pick<RedundancyRow, 'current' | 'minimum'>): number =>
  current - minimum;
