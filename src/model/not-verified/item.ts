/** Something that rackwatch cannot check on this release or with this configuration. It does not change the state. */
export interface NotVerified {
  readonly source: string;
  /** What is not checked: `the carrier of eth0 and eth1 of abydos`. */
  readonly subject: string;
  /** Why not: `Incus 6.0.4 never refreshes /1.0/resources`. */
  readonly reason: string;
  /** What would make the check possible. */
  readonly remedy: string;
  /** Alerts that miss the fault. */
  readonly alerts: readonly string[];
}
