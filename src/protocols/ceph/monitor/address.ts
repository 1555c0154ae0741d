import { isIPv6 } from 'node:net';
import { bracketIPv6 } from '../../../engine/brackets.ts';
import { readSections } from '../../ceph-conf.ts';
import type { Messenger } from './banner.ts';

/** Address of a monitor. Without `messenger`, the port may use either v1 or v2. */
export interface MonitorAddress {
  readonly host: string;
  readonly port: number;
  readonly messenger?: Messenger;
}

const defaultPorts = { v2: 3300, v1: 6789 } as const;

/** Returns `mon_host` from a ceph.conf. Falls back to the `mon_addr` of each monitor, which older clusters use. */
export function readMonHost(conf: string): string | undefined {
  const sections = readSections(conf);
  const addresses = [...sections].flatMap(([name, keys]) =>
    name.startsWith('mon.') ? (keys.get('mon_addr') ?? []) : [],
  );
  return (
    sections.get('client')?.get('mon_host') || sections.get('global')?.get('mon_host') || addresses.join() || undefined
  );
}

/** Splits `mon_host` into one string per monitor. Separators are commas, semicolons and spaces outside of brackets. */
export function splitMonitors(monHost: string): string[] {
  let depth = 0;
  let monitor = '';
  const monitors: string[] = [];
  for (const char of monHost) {
    if (char === '[') depth++;
    if (char === ']') depth--;
    if (depth === 0 && /[,;\s]/.test(char)) {
      monitors.push(monitor);
      monitor = '';
    } else monitor += char;
  }
  return [...monitors, monitor].filter((text) => text !== '');
}

/**
 * Parses the addresses of a monitor as Ceph does (src/mon/MonMap.cc, init_with_ips and init_with_hosts):
 * `[v2:10.0.0.11:3300/0,v1:10.0.0.11:6789/0]`, `10.0.0.11`, `mon1:3300`, `v2:[2001:db8::1]:3300`. Without a port and a
 * version, returns the default ports of both versions. Throws a TypeError for an invalid address.
 */
export function parseMonitor(text: string): readonly MonitorAddress[] {
  const [, vector] = /^\[((?:v1:|v2:|any:).*)\]$/.exec(text) ?? [];
  return vector === undefined ? parseAddress(text) : vector.split(',').flatMap(parseAddress);
}

const addressPattern = /^(?:(v1|v2|any):)?(?:\[([0-9a-fA-F:.]+)\]|([0-9a-zA-Z._-]+))(?::(\d{1,5}))?(?:\/\d+)?$/;

function parseAddress(text: string): MonitorAddress[] {
  const address = text.trim();
  // Ceph accepts an IPv6 address without brackets if it has no port.
  const [, version, ipv6, name, portText] = addressPattern.exec(isIPv6(address) ? `[${address}]` : address) ?? [];
  const host = ipv6 ?? name;
  const port = Number(portText ?? 0);
  if (host === undefined || port > 65_535) throw new TypeError(`${text}: not the address of a monitor`);
  const messenger = version === 'v1' || version === 'v2' ? version : messengerOfPort(port);
  if (port === 0) {
    const messengers = messenger ? [messenger] : (['v2', 'v1'] as const);
    return messengers.map((protocol) => ({ host, port: defaultPorts[protocol], messenger: protocol }));
  }
  return [messenger ? { host, port, messenger } : { host, port }];
}

/**
 * Addresses for messenger v2. Some ceph.conf files only list v1, such as `[10.0.0.11]:6789` from incus-deploy.
 * A monitor on the default port of v1 is assumed to listen on the default port of v2 as well.
 */
export function v2AddressesOf(addresses: readonly MonitorAddress[]): readonly MonitorAddress[] {
  const configured = addresses.filter(({ messenger }) => messenger !== 'v1');
  if (configured.length > 0) return configured;
  const onDefaultV1Port = addresses.filter(({ port }) => port === defaultPorts.v1);
  return onDefaultV1Port.map(({ host }) => ({ host, port: defaultPorts.v2, messenger: 'v2' }));
}

function messengerOfPort(port: number): Messenger | undefined {
  if (port === defaultPorts.v2) return 'v2';
  return port === defaultPorts.v1 ? 'v1' : undefined;
}

export const formatAddress = ({ host, port, messenger }: MonitorAddress): string =>
  `${messenger ? `${messenger}:` : ''}${bracketIPv6(host)}:${port}`;
