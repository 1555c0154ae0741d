import { overRange } from './query.ts';

/*
 * A server has the series of its BMC, or else those that rackwatch has selected from node_exporter. Neither needs a
 * recording rule or another scrape job.
 */

export const temperaturesOf = (matchers: string): string =>
  `{__name__=~"(bmc|rackwatch_member)_temperature_celsius", ${matchers}}`;

/** The highest value of each sensor in the time range. */
export const peakTemperaturesOf = (matchers: string): string =>
  ['bmc', 'rackwatch_member']
    .map((prefix) => overRange('max_over_time', `${prefix}_temperature_celsius{${matchers}}`))
    .join(' or ');

export const fanSpeedsOf = (matchers: string): string =>
  `{__name__=~"(bmc|rackwatch_member)_fan_speed_rpm", ${matchers}}`;

/** Some BMCs, such as HPE's, report the speed in percent. A graph shows it on a second axis. */
export const fanRatiosOf = (matchers: string): string => `bmc_fan_speed_ratio{${matchers}}`;

/** Names of a sensor for the whole server, such as Dell's "Pwr Consumption" and "System Level", or OpenBMC's "total_power". */
const SERVER_POWER_SENSOR = '(?i)(pwr?|power|sys|system|total).(consumption|level|meter|power)';

/** The power of each server: from DCMI or Redfish, or else from a sensor for the whole server, or else from its supplies. */
export const serverPowerOf = (matchers: string): string =>
  [
    `max by (member) (bmc_power_consumption_watts{${matchers}} or on(member) bmc_power_watts{${matchers}, sensor=~"${SERVER_POWER_SENSOR}"})`,
    `max by (member) (sum without (psu, id) (bmc_psu_input_power_watts{${matchers}}))`,
  ].join(' or ');

export const needsTemperatures = 'a BMC, or node_exporter with sensors';
export const needsFans = 'a BMC or mainboard that reports fans';
export const needsPower = 'a BMC that measures power';
