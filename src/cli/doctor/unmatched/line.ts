import { closestMatch } from '../../../config/messages.ts';

/** A line of the configuration that matches nothing. */
export interface UnmatchedLine {
  /** Path of keys: `sources.lxd.links.0.device`. */
  readonly path: string;
  readonly value: string;
  /** For example `no member has this device`. */
  readonly reason: string;
  readonly did_you_mean: string | null;
  /** Alerts that cannot fire because of this line. */
  readonly alerts: readonly string[];
}

/** @param known existing names; the most similar one becomes `did_you_mean` */
export const unmatched = (
  path: string,
  value: string,
  reason: string,
  known: Iterable<string> = [],
  alerts: readonly string[] = [],
): UnmatchedLine => ({
  path,
  value,
  reason,
  alerts,
  did_you_mean: closestMatch(value.replaceAll('*', ''), [...new Set(known)]) ?? null,
});

/** For example `sources.lxd.links.0.device: bond0.5O: no member has this device: did you mean bond0.50?` */
export const describeUnmatched = ({ did_you_mean: suggestion, path, reason, value }: UnmatchedLine): string =>
  `${path}: ${value}: ${reason}${suggestion === null ? '' : `: did you mean ${suggestion}?`}`;
