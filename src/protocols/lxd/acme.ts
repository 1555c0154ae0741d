import { X509Certificate } from 'node:crypto';
import { DAY_MS } from '../../engine/units.ts';
import type { ServerInfo } from './api.ts';

const MAX_ACME_LIFETIME_MS = 100 * DAY_MS;

/** A cluster certificate with such a short lifetime is assumed to be renewed by ACME. */
export const hasAcmeLifetime = ({ validFrom, validTo }: Pick<X509Certificate, 'validFrom' | 'validTo'>): boolean =>
  Date.parse(validTo) - Date.parse(validFrom) <= MAX_ACME_LIFETIME_MS;

export const acmeDomainsOf = ({ config }: ServerInfo): readonly string[] =>
  String(config?.['acme.domain'] ?? '')
    .split(/[\s,]+/)
    .filter(Boolean);

/** Also looks at the certificate, because a client with limited rights does not see `acme.domain`. */
export function usesAcme(info: ServerInfo): boolean {
  if (acmeDomainsOf(info).length > 0) return true;
  try {
    const certificate = new X509Certificate(info.environment?.certificate ?? '');
    return certificate.issuer !== certificate.subject && hasAcmeLifetime(certificate);
  } catch {
    return false;
  }
}

export const pinnedAcmeAdvice =
  'ACME renews the pinned certificate, and rackwatch then refuses the cluster: run "rackwatch trust" to verify it by CA and name';
