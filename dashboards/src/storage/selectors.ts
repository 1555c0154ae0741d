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

const sumOfOsds = (family: string, classes: string): string =>
  `sum by (device_class) (max by (osd, device_class) (rackwatch_ceph_osd_${family}_bytes{${classes}}))`;

/** Used share of each class. Without metrics of Ceph by class, it is absent while an OSD is down; the others then count. */
export const classUsage = (classes: string): string =>
  `max by (device_class) (rackwatch_ceph_device_class_used_ratio{${classes}}) or ${sumOfOsds('used', classes)} / (${sumOfOsds('size', classes)} > 0)`;
