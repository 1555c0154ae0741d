/** A threshold that `limits:` can change. */
export interface Limit {
  readonly defaultValue: number;
  /** A `ratio` is above 0 and at most 1. An `amount` is above 0, and a `count` may be 0. */
  readonly kind: 'ratio' | 'amount' | 'count';
  /** One sentence for the reference of the configuration, with the unit. */
  readonly help: string;
}

/** The thresholds and delays in effect. */
export interface Limits {
  /** @param instance for a threshold that its keys can raise (instances/exceptions.ts) */
  of(limit: Limit, instance?: { readonly project: string; readonly name: string }): number;
  /** How long a fault must last before its alert fires. */
  delayMsOf(alert: string): number;
  /** Whether `limits:` sets that delay. */
  hasOwnDelay(alert: string): boolean;
  isOff(fault: string): boolean;
}

const limitOfKind =
  (kind: Limit['kind']) =>
  (defaultValue: number, help: string): Limit => ({ kind, defaultValue, help });

export const ratioLimit = limitOfKind('ratio');
export const amountLimit = limitOfKind('amount');
export const countLimit = limitOfKind('count');
