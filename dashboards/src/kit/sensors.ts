/*
 * A server has the series of its BMC, or else those that rackwatch has selected from node_exporter. Neither needs a
 * recording rule or another scrape job.
 */

const temperatureMetrics = ['bmc_temperature_celsius', 'rackwatch_member_temperature_celsius'];

export const temperaturesOf = (matchers: string): string =>
  temperatureMetrics.map((metric) => `${metric}{${matchers}}`).join(' or ');

/** The highest value of each sensor in the time range. */
export const peakTemperaturesOf = (matchers: string): string =>
  temperatureMetrics.map((metric) => `max_over_time(${metric}{${matchers}}[$__range] @ end())`).join(' or ');

export const fanSpeedsOf = (matchers: string): string =>
  `bmc_fan_speed_rpm{${matchers}} or rackwatch_member_fan_speed_rpm{${matchers}}`;

export const needsTemperatures = 'a BMC, or node_exporter with sensors';
export const needsFans = 'a BMC or mainboard that reports RPM';
