/** A certificate as sources report it. All fields but `expiresAt` are labels of its metric. */
export interface CertificateFacts {
  /**
   * LXD and Incus: `cluster`, `own` (the client certificate of rackwatch), `client`, `metrics`, `server` or `identity`.
   * Other sources: their name, or `pinned`.
   */
  readonly kind: string;
  readonly name: string;
  readonly fingerprint: string;
  /** Seconds since the epoch. */
  readonly expiresAt: number;
}
