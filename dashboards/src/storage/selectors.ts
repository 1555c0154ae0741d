import { steps } from '../kit/colors.ts';
import { job } from '../kit/shared.ts';

/** OSDs and capacity of the selected device classes. */
export const ofClass = `${job}, device_class=~"$device_class"`;

/** Selects the pools in the variable `pool`. */
export const ofPool = `${job}, pool=~"$pool"`;

/** Ceph warns at `nearfull` and blocks writes at `full`. Panels warn at 75 %, which leaves time to order disks. */
export const NEARFULL = 0.85;
export const FULL = 0.95;
export const usedSteps = steps([0, 'good'], [0.75, 'warning'], [NEARFULL, 'bad']);

export const YEAR_SECONDS = 365 * 86_400;

/** Seconds until no space is left, extrapolated from the growth of the last day. The maximum is one year. */
export const timeToFull = (usedMetric: string, availableMetric: string, labels: string, selector: string): string =>
  `clamp_max(max by (${labels}) (${availableMetric}{${selector}}) / clamp_min(max by (${labels}) (deriv(${usedMetric}{${selector}}[1d])), 1), ${YEAR_SECONDS})`;
