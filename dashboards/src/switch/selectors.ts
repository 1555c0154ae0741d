import { job } from '../kit/shared.ts';

export const selected = `${job}, switch=~"$switch"`;

export const port = 'switch, ifName';
/** Labels that identify a port, and its description. */
export const describedPort = `${port}, ifAlias`;

/** A condition for `orZero`: it has a result while at least one switch answers. */
export const hasSwitch = `switch_up{${selected}} == 1`;

/** Bits per second by role of the port: received or sent, depending on `family`. */
export const portsByRole = (family: 'ifHCInOctets' | 'ifHCOutOctets', matchers: string): string =>
  `8 * sum by (role) (max by (${port}) (rate(${family}{${matchers}}[$__rate_interval])) * on(${port}) group_left(role) max by (${port}, role) (switch_port_info{${matchers}}))`;
