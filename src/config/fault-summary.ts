/** What the configuration and `accept` need to know about a fault, so that they don't have to load all checks. */
export interface FaultSummary {
  readonly name: string;
  readonly hasCheck: boolean;
  /** For a fault without a check: the check whose findings its alert sums up. */
  readonly judgedAs?: string;
  /** Prometheus judges it, so `limits` does not apply. */
  readonly isRule?: true;
  /** It has no alert, and so no delay. */
  readonly isOnlyFinding?: true;
  readonly isRequiredBecause?: string;
  readonly limits: readonly LimitSummary[];
}

export interface LimitSummary {
  /** `ALERT` or `ALERT.KEY` */
  readonly key: string;
  readonly kind: 'ratio' | 'amount' | 'count';
  readonly defaultValue: number;
  readonly help: string;
}
