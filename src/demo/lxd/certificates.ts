import { createIdentity, type Identity } from '../../self-signed.ts';
import { isStandalone } from '../rack.ts';
import type { ApiRequest } from './request.ts';

/** Created on demand and cached, because generating a key is slow. */
const identities = new Map<string, Identity>();

function identityOf(name: string, isExpiring: boolean): Identity {
  const key = `${name} ${isExpiring}`;
  const options = { commonName: name, usage: 'client' } as const;
  const identity =
    identities.get(key) ?? createIdentity(isExpiring ? { ...options, ageDays: 3645, validDays: 5 } : options);
  identities.set(key, identity);
  return identity;
}

/** A cluster certificate that expires soon. Only the API reports it; TLS connections still use the original one. */
export const expiringClusterCertificate = (): string => identityOf('cluster', true).certificate;

/** `GET /1.0/certificates?recursion=1` */
export const listCertificates = ({ state }: ApiRequest) =>
  ['rackwatch', 'deploy'].map((name) => {
    const { certificate, fingerprint } = identityOf(name, state.faults.expiringCertificates.has(name));
    const isRestricted = name === 'deploy' && !isStandalone;
    const projects = isRestricted ? ['web'] : [];
    return { name, type: 'client', restricted: isRestricted, projects, certificate, fingerprint };
  });
