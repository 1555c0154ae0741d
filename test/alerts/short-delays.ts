import { hasAlert, hasFindings } from '../../src/checks/framework/definition.ts';
import { defaultLimits, delayKey } from '../../src/checks/framework/limits.ts';
import { faults } from '../../src/checks/index.ts';

/** The `limits` for a stack whose intervals are shorter by this factor. */
export const shortenDelays = (factor: number, maxMs = Number.POSITIVE_INFINITY): Record<string, string> =>
  Object.fromEntries(
    faults
      .filter((fault) => hasFindings(fault) && hasAlert(fault) && fault.alert.for)
      .map(({ name }) => [delayKey(name), `${Math.round(Math.min(maxMs, defaultLimits.delayMsOf(name) / factor))}ms`]),
  );
