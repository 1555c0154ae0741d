/** A certificate as sources report it. `kind`, `name` and `fingerprint` are labels of its metric. */
export interface CertificateFacts {
  /**
   * LXD and Incus: `cluster`, `own` (the client certificate of rackwatch), `client`, `metrics`, `server` or `identity`.
   * Other sources: their name, or `pinned`. The other client certificates of rackwatch also have `own`.
   */
  readonly kind: string;
  readonly name: string;
  readonly fingerprint: string;
  /** Seconds since the epoch. */
  readonly expiresAt: number;
  /** Time by which the platform renews the certificate by itself. */
  readonly renewalDueAt?: number;
}

/** A certificate that a service presents to its clients. */
export interface ServedCertificate {
  /** The common name, or else the first alternative name. */
  readonly subject: string;
  /** SHA-1 in lower-case hex, because HAProxy reports no other digest. */
  readonly fingerprint: string;
  /** Seconds since the epoch. */
  readonly validFrom: number;
  /** Seconds since the epoch. */
  readonly expiresAt: number;
}
