import { join } from 'node:path';
import { faultOfCertificates, faultOfKey, faultOfPair } from '../../protocols/tls/pem.ts';
import type { Lookups } from './lookups.ts';

/** The three parts of `tls:` in the source `ovn`, as paths or as PEM. */
export interface OvnKeys {
  readonly authority: string;
  readonly certificate: string;
  readonly key_file: string;
}

export const ovnKeyParts = ['authority', 'certificate', 'key_file'] as const;

/** Names of the copies next to the configuration. */
export const ovnKeyNames: OvnKeys = { authority: 'ovn-ca.crt', certificate: 'ovn.crt', key_file: 'ovn.key' };

/** The defaults of network.ovn.ca_cert, client_cert and client_key. */
export const defaultOvnKeys: OvnKeys = {
  authority: '/etc/ovn/ovn-central.crt',
  certificate: '/etc/ovn/cert_host',
  key_file: '/etc/ovn/key_host',
};

export const MICROOVN_DATA = '/var/snap/microovn/common/data';

/** @param name `client` is the certificate that LXD uses */
export const microovnKeys = (name = 'client'): OvnKeys => ({
  authority: `${MICROOVN_DATA}/pki/cacert.pem`,
  certificate: `${MICROOVN_DATA}/pki/${name}-cert.pem`,
  key_file: `${MICROOVN_DATA}/pki/${name}-privkey.pem`,
});

export const copiesIn = (folder: string): OvnKeys => ({
  authority: join(folder, ovnKeyNames.authority),
  certificate: join(folder, ovnKeyNames.certificate),
  key_file: join(folder, ovnKeyNames.key_file),
});

/** The first complete and valid set of files: copies in `folder`, or those of a member if this host is one. */
export function findOvnKeys(folder: string, lookups: Lookups): OvnKeys | undefined {
  const ofIncusDeploy = lookups.listFolder('/etc/ovn').flatMap((file) => {
    const base = `/etc/ovn/${file.replace(/\.ca\.crt$/, '')}`;
    const keys = { authority: `${base}.ca.crt`, certificate: `${base}.server.crt`, key_file: `${base}.server.key` };
    return file.endsWith('.ca.crt') ? [keys] : [];
  });
  const candidates = [
    copiesIn(folder),
    defaultOvnKeys,
    microovnKeys(),
    microovnKeys('ovn-controller'),
    ...ofIncusDeploy,
  ];
  return candidates.find((files) => {
    const [authority = '', certificate = '', key = ''] = ovnKeyParts.map((part) => lookups.readFile(files[part]));
    return areValid({ authority, certificate, key_file: key });
  });
}

const areValid = ({ authority, certificate, key_file: key }: OvnKeys): boolean =>
  (faultOfCertificates(authority) ??
    faultOfCertificates(certificate) ??
    faultOfKey(key) ??
    faultOfPair(certificate, key)) === undefined;

/** The keys in the configuration of the server, as incus-deploy and the tutorial of IncusOS set them. */
export function readServerKeys(config: Readonly<Record<string, unknown>>): OvnKeys | undefined {
  const read = (key: string) => String(config[`network.ovn.${key}`] ?? '');
  const keys = { authority: read('ca_cert'), certificate: read('client_cert'), key_file: read('client_key') };
  return areValid(keys) ? keys : undefined;
}
