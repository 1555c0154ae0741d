import { X509Certificate } from 'node:crypto';
import { codeOf } from '../../../engine/errors.ts';
import { gauge } from '../../../engine/metric.ts';
import { hasAcmeLifetime } from '../../../protocols/lxd/acme.ts';
import type { AuthIdentity, TrustedCertificate } from '../../../protocols/lxd/api.ts';
import type { CertificateFacts } from '../../../protocols/tls/certificate-facts.ts';
import { normalizeFingerprint, shortFingerprint } from '../../../protocols/tls/fingerprint.ts';
import { withTimeout } from '../../../protocols/with-timeout.ts';
import { type ClusterCollector, itemTimeoutMs } from './collector.ts';

const expiry = gauge('lxd_certificate_expiry_timestamp_seconds', {
  help: 'Expiry of a certificate, in seconds since the epoch.',
  labels: ['kind', 'name', 'fingerprint'],
});

type Parsed = Pick<X509Certificate, 'fingerprint256' | 'validFrom' | 'validTo'>;

/** The certificates of the previous cycle by their PEM text, because OpenSSL 3 is slow at parsing them. */
const parsedByClient = new WeakMap<object, ReadonlyMap<string, Parsed>>();

export const certificates: ClusterCollector = {
  name: 'certificates',
  help: 'Expiry of the certificates of the cluster, of rackwatch, of the trust store and of identities.',
  scope: 'cluster',
  metrics: [expiry],
  entryKeys: { certificates: ['kind', 'name', 'fingerprint'] },
  async collect({ client, config, emit, reportItemError, signal }) {
    const facts = new Map<string, CertificateFacts>();
    const [previous, parsed] = [parsedByClient.get(client), new Map<string, Parsed>()];
    parsedByClient.set(client, parsed);
    const addCertificate = (kind: string, givenName: string, pem: string) => {
      try {
        const { fingerprint256, validFrom, validTo } = previous?.get(pem) ?? new X509Certificate(pem);
        parsed.set(pem, { fingerprint256, validFrom, validTo });
        const isAcme = kind === 'cluster' && hasAcmeLifetime({ validFrom, validTo });
        const name = isAcme ? 'acme' : givenName;
        const fingerprint = shortFingerprint({ fingerprint: normalizeFingerprint(fingerprint256) });
        const key = JSON.stringify([kind, name, fingerprint]);
        if (facts.has(key)) return;
        const expiresAt = Date.parse(validTo) / 1000;
        facts.set(key, { kind, name, fingerprint, expiresAt });
        emit(expiry, { kind, name, fingerprint }, expiresAt);
      } catch (error) {
        reportItemError(`certificate ${kind} ${givenName}`, error);
      }
    };
    const { info } = await client.topology(signal);
    if (info.environment?.certificate) addCertificate('cluster', '', info.environment.certificate);
    if (client.clientCertificate !== undefined) addCertificate('own', '', client.clientCertificate);
    const deadline = withTimeout(signal, itemTimeoutMs(config));
    const readList = <T>(item: string, path: string): Promise<readonly T[]> =>
      client.getCached<readonly T[]>(path, deadline).catch((error: unknown) => {
        // Ignores 404, which can come from a proxy that only forwards some API paths.
        if (codeOf(error) !== 'not_found') reportItemError(item, error);
        return [];
      });
    const [trusted, identities] = await Promise.all([
      readList<TrustedCertificate>('trust store', '/1.0/certificates?recursion=1'),
      client.hasExtension('access_management_tls')
        ? readList<AuthIdentity>('identities', '/1.0/auth/identities?recursion=1')
        : [],
    ]);
    for (const { certificate, name, type } of trusted) addCertificate(type, name, certificate);
    const trustedPems = new Set(trusted.map(({ certificate }) => certificate.trim()));
    for (const { name, tls_certificate: pem } of identities)
      if (pem && !trustedPems.has(pem.trim())) addCertificate('identity', name, pem);
    return { certificates: [...facts.values()] };
  },
};
