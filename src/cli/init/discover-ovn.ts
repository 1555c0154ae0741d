import { existsSync } from 'node:fs';
import { stripBrackets } from '../listen-address.ts';
import { findListeningHosts } from './discover-ceph.ts';

export interface FoundOvn {
  /** `ssl:HOST:PORT` of every server. */
  readonly northbound: readonly string[];
  readonly southbound: readonly string[];
  /** OVN certificate files on this machine; they exist if it is a cluster member. */
  readonly tls: OvnCredentials | undefined;
}

interface OvnCredentials {
  readonly authority: string;
  readonly certificate: string;
  readonly key_file: string;
}

const SOUTHBOUND_PORT = 6642;

const microovnFolder = '/var/snap/microovn/common/data/pki';

/** Defaults of network.ovn.ca_cert, client_cert and client_key in LXD, and the files of MicroOVN. */
const defaultCredentials: readonly OvnCredentials[] = [
  { authority: '/etc/ovn/ovn-central.crt', certificate: '/etc/ovn/cert_host', key_file: '/etc/ovn/key_host' },
  {
    authority: `${microovnFolder}/cacert.pem`,
    certificate: `${microovnFolder}/ovn-controller-cert.pem`,
    key_file: `${microovnFolder}/ovn-controller-privkey.pem`,
  },
];

/** Returns the northbound servers that LXD uses, and the southbound servers on the same hosts. */
export async function discoverOvn(connection: string | undefined, exists = existsSync): Promise<FoundOvn> {
  const northbound = (connection ?? '')
    .split(',')
    .map((text) => text.trim())
    .filter((text) => /^(ssl|tcp|unix):/.test(text));
  const servers = northbound.flatMap((remote) => {
    const [, scheme, host] = /^(ssl|tcp):(\[.+\]|[^:]+):\d+$/.exec(remote) ?? [];
    return scheme && host ? [{ scheme, host }] : [];
  });
  const hosts = servers.map(({ host }) => stripBrackets(host));
  const listeningHosts = new Set(await findListeningHosts(hosts, SOUTHBOUND_PORT));
  const southbound = servers
    .filter(({ host }) => listeningHosts.has(stripBrackets(host)))
    .map(({ host, scheme }) => `${scheme}:${host}:${SOUTHBOUND_PORT}`);
  // The default of Incus is a local socket, /run/ovn/ovnnb_db.sock.
  const southboundSockets = northbound
    .filter((remote) => remote.startsWith('unix:') && remote.includes('ovnnb_db'))
    .map((remote) => remote.replace('ovnnb_db', 'ovnsb_db'))
    .filter((remote) => exists(remote.slice('unix:'.length)));
  return { northbound, southbound: [...southbound, ...southboundSockets], tls: findCredentials(exists) };
}

export const findCredentials = (exists: (file: string) => boolean): OvnCredentials | undefined =>
  defaultCredentials.find((files) => Object.values(files).every(exists));
