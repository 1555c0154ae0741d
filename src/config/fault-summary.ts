/** What the configuration and `accept` need to know about a fault, so that they don't have to load all checks. */
export interface FaultSummary {
  readonly name: string;
  readonly hasCheck: boolean;
  /** Whether its alert reports the findings of other faults. */
  readonly hasCause: boolean;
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
