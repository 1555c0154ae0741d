import type { ServerOptions } from 'node:https';
import { isIP } from 'node:net';
import type { PeerCertificate, TLSSocket } from 'node:tls';
import { createSecureContext } from 'node:tls';
import * as z from 'zod';
import { normalizeHost } from '../protocols/address.ts';

/** Maps Go's names of TLS versions to those of Node. */
const versions = { TLS10: 'TLSv1', TLS11: 'TLSv1.1', TLS12: 'TLSv1.2', TLS13: 'TLSv1.3' } as const;
const versionNames = Object.keys(versions);

/** Go always enables these suites. Node disables TLS 1.3 if a cipher list has none of them. */
const tls13Suites = ['TLS_AES_128_GCM_SHA256', 'TLS_AES_256_GCM_SHA384', 'TLS_CHACHA20_POLY1305_SHA256'];

/** Cipher suites of Go's tls.CipherSuites() for TLS 1.2 and older, with their OpenSSL names. */
const suites: Readonly<Record<string, string>> = {
  TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA: 'ECDHE-ECDSA-AES128-SHA',
  TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA: 'ECDHE-ECDSA-AES256-SHA',
  TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA: 'ECDHE-RSA-AES128-SHA',
  TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA: 'ECDHE-RSA-AES256-SHA',
  TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256: 'ECDHE-ECDSA-AES128-GCM-SHA256',
  TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384: 'ECDHE-ECDSA-AES256-GCM-SHA384',
  TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256: 'ECDHE-RSA-AES128-GCM-SHA256',
  TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384: 'ECDHE-RSA-AES256-GCM-SHA384',
  TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256: 'ECDHE-RSA-CHACHA20-POLY1305',
  TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256: 'ECDHE-ECDSA-CHACHA20-POLY1305',
};

const curves: Readonly<Record<string, string>> = {
  CurveP256: 'prime256v1',
  CurveP384: 'secp384r1',
  CurveP521: 'secp521r1',
  X25519: 'X25519',
};

const authTypes = [
  'NoClientCert',
  'RequestClientCert',
  'RequireAnyClientCert',
  // Old name of RequireAnyClientCert.
  'RequireClientCert',
  'VerifyClientCertIfGiven',
  'RequireAndVerifyClientCert',
] as const;

const version = z.enum(['TLS10', 'TLS11', 'TLS12', 'TLS13']);
const listOf = (names: readonly string[], noun: string) =>
  z.array(z.string().refine((name) => names.includes(name), `not a ${noun} that Go supports`)).default([]);
const optionalText = z.string().min(1).optional();

export const tlsSchema = z
  .strictObject({
    cert: optionalText,
    key: optionalText,
    client_ca: optionalText,
    cert_file: optionalText,
    key_file: optionalText,
    client_ca_file: optionalText,
    client_auth_type: z.enum(authTypes).default('NoClientCert'),
    client_allowed_sans: z.array(z.string()).optional(),
    min_version: version.default('TLS12'),
    max_version: version.default('TLS13'),
    cipher_suites: listOf([...tls13Suites, ...Object.keys(suites)], 'cipher suite'),
    prefer_server_cipher_suites: z.boolean().default(true),
    curve_preferences: listOf(Object.keys(curves), 'curve'),
  })
  .superRefine((tls, context) => {
    const report = (key: keyof typeof tls, message: string) =>
      context.addIssue({ code: 'custom', path: [key], message });
    for (const key of ['cert', 'key', 'client_ca'] as const) {
      const file = `${key}_file` as const;
      if (tls[key] !== undefined && tls[file] !== undefined) report(key, `${key} and ${file} are mutually exclusive`);
    }
    for (const key of isTlsEnabled(tls) ? (['cert', 'key'] as const) : [])
      if (tls[key] === undefined && tls[`${key}_file`] === undefined) report(`${key}_file`, 'missing');
    if (hasClientCa(tls) && tls.client_auth_type === 'NoClientCert')
      report('client_auth_type', 'a client CA is set, but client certificates are not requested');
    if (tls.client_allowed_sans && !requiresClientCert(tls.client_auth_type))
      report('client_allowed_sans', 'needs client_auth_type RequireAnyClientCert or RequireAndVerifyClientCert');
    if (versionNames.indexOf(tls.min_version) > versionNames.indexOf(tls.max_version))
      report('max_version', 'is older than min_version');
  });

export type TlsConfig = z.output<typeof tlsSchema>;
type AuthType = TlsConfig['client_auth_type'];
const credentialKeys = ['cert', 'key', 'client_ca', 'cert_file', 'key_file', 'client_ca_file'] as const;

/** Whether the settings enable TLS. Versions or cipher suites alone do not. */
export const isTlsEnabled = (tls: TlsConfig): boolean =>
  credentialKeys.some((key) => tls[key] !== undefined) || tls.client_auth_type !== 'NoClientCert';

const hasClientCa = (tls: TlsConfig): boolean => (tls.client_ca ?? tls.client_ca_file) !== undefined;
const verifiesClientCert = (type: AuthType): boolean =>
  type === 'VerifyClientCertIfGiven' || type === 'RequireAndVerifyClientCert';
const requiresClientCert = (type: AuthType): boolean => type.startsWith('Require');

/** Anyone can make a certificate that is not verified, or get one from the public CAs that apply without a client CA. */
export const identifiesClients = (tls: TlsConfig): boolean =>
  tls.client_auth_type === 'RequireAndVerifyClientCert' && (hasClientCa(tls) || tls.client_allowed_sans !== undefined);

/** Converts the settings to Node's server options. @throws if the certificate or key is invalid */
export function tlsOptions(tls: TlsConfig, readFile: (file: string) => string): ServerOptions {
  const pem = (inline: string | undefined, file: string | undefined) => inline ?? (file && readFile(file));
  const ca = pem(tls.client_ca, tls.client_ca_file);
  const configuredSuites = tls.cipher_suites.flatMap((name) => suites[name] ?? []);
  const ciphers = configuredSuites.length > 0 ? [...tls13Suites, ...configuredSuites] : [];
  // OpenSSL only allows TLS 1.0 and 1.1 at security level 0.
  if (tls.min_version === 'TLS10' || tls.min_version === 'TLS11')
    ciphers.push(...(ciphers.length === 0 ? ['DEFAULT'] : []), '@SECLEVEL=0');
  const options: ServerOptions = {
    cert: pem(tls.cert, tls.cert_file),
    key: pem(tls.key, tls.key_file),
    minVersion: versions[tls.min_version],
    maxVersion: versions[tls.max_version],
    honorCipherOrder: tls.prefer_server_cipher_suites,
    ...(ca === undefined ? {} : { ca }),
    ...(ciphers.length > 0 ? { ciphers: ciphers.join(':') } : {}),
    ...(tls.curve_preferences.length > 0
      ? { ecdhCurve: tls.curve_preferences.map((name) => curves[name]).join(':') }
      : {}),
    requestCert: tls.client_auth_type !== 'NoClientCert',
    rejectUnauthorized: tls.client_auth_type === 'RequireAndVerifyClientCert',
  };
  createSecureContext(options);
  return options;
}

/** Checks the client certificate after the handshake, because Node supports fewer client auth types than Go. */
export function isClientAllowed(socket: TLSSocket, tls: TlsConfig): boolean {
  const certificate = socket.getPeerCertificate();
  // Without a certificate, Node returns an empty object, although its type declarations do not allow one.
  const hasCertificate = Object.keys(certificate ?? {}).length > 0;
  if (requiresClientCert(tls.client_auth_type) && !hasCertificate) return false;
  if (hasCertificate && verifiesClientCert(tls.client_auth_type) && !socket.authorized) return false;
  return tls.client_allowed_sans === undefined || hasAllowedName(certificate, tls.client_allowed_sans);
}

function hasAllowedName({ subjectaltname = '' }: PeerCertificate, allowed: readonly string[]): boolean {
  const allowedNames = new Set(allowed.map(normalizeName));
  return parseSubjectAltNames(subjectaltname).some((name) => allowedNames.has(normalizeName(name)));
}

/** Node formats addresses as FD00:0:0:0:0:0:0:1, Go as fd00::1. */
const normalizeName = (name: string): string => (isIP(name) === 0 ? name : normalizeHost(name));

/** Parses `DNS:a, IP Address:192.0.2.1, URI:"with, comma"`. Node quotes ambiguous values. */
export function parseSubjectAltNames(subjectAltName: string): readonly string[] {
  return [...subjectAltName.matchAll(/(?:^|, )(DNS|IP Address|email|URI):("(?:[^"\\]|\\.)*"|[^,"]*)/g)].map(
    ([, , name = '']) => (name.startsWith('"') ? (JSON.parse(name) as string) : name),
  );
}
