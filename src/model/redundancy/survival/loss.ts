/** Effect of losing a member on a resource, in addition to existing faults. */
export interface Loss {
  readonly member: string;
  readonly resource: Resource;
  readonly name?: string;
  readonly survives: boolean;
  /** The resource would not survive even if everything worked. */
  readonly failsByDesign?: boolean;
  readonly margin?: Margin;
  /** The number of copies, if fewer servers than that would remain. */
  readonly copiesWithoutPlace?: number | undefined;
}

export type Resource =
  | 'memory'
  | 'storage_availability'
  | 'storage_recovery'
  | 'gateways'
  | 'backend'
  | 'lxd_quorum'
  | 'ceph_quorum'
  | 'ovn_nb_quorum'
  | 'ovn_sb_quorum';

export interface Margin {
  /** Remaining space; negative for a shortage. */
  readonly bytes: number;
  /** `bytes` relative to the total capacity of the other members; absent if that total is 0. */
  readonly ratio?: number;
}

export const marginOf = (bytes: number, totalBytes: number): Margin =>
  totalBytes > 0 ? { bytes, ratio: bytes / totalBytes } : { bytes };
