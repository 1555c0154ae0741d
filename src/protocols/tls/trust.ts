import { createSecureContext, rootCertificates, type SecureContext } from 'node:tls';
import { authorityPaths, readAuthorities, versionOf } from './host-authorities.ts';
import type { Identity } from './identity.ts';
import { isCertificate, splitCertificates } from './pem.ts';

export interface TrustOptions {
  readonly identity?: Identity | undefined;
  /** CA certificates in PEM, which need not be roots. Default: the CAs of the host and those of Node. */
  readonly ca?: string | undefined;
  /** SHA-256 of the server's certificate. Replaces the verification of CA, name and validity period. */
  readonly pin?: string | undefined;
}

export interface Trust {
  readonly context: SecureContext;
  /** The certificates at which a verified chain ends, in DER. */
  readonly anchors: readonly Buffer[];
}

/** Limits the contexts that renewed client certificates and replaced files leave behind. */
const MAX_CACHED = 256;

/** Parsing a key takes as long as a handshake, and parsing the CAs of a host as long as ten. */
const cache = new Map<string, Trust>();
let host: (ReturnType<typeof readHost> & { readonly version: string }) | undefined;

/**
 * Decides for all TLS clients whom they trust. Call it for each connection, because it follows changes of the host's CAs.
 * With a pin, no CA is trusted, and the caller compares the fingerprint.
 * @throws if the identity is invalid
 */
export function trustFor({ ca, identity, pin }: TrustOptions = {}): Trust {
  const ofHost = ca === undefined && pin === undefined ? currentHost() : undefined;
  const key = [ofHost?.version, ca, identity?.certificate, identity?.key].join('\0');
  const cached = cache.get(key);
  if (cached) return cached;
  const context = createSecureContext({
    cert: identity?.certificate,
    key: identity?.key,
    ca: ofHost ? undefined : [ca ?? ''],
    allowPartialTrustChain: true,
  });
  // Unlike the option `ca`, this adds to the CAs of Node, which all contexts share.
  for (const pem of ofHost?.added ?? []) context.context.addCACert(pem);
  const trust = { context, anchors: ofHost?.anchors ?? splitCertificates(ca ?? '').map(toDer) };
  if (cache.size >= MAX_CACHED) cache.clear();
  cache.set(key, trust);
  return trust;
}

function currentHost() {
  const paths = authorityPaths(process.env);
  const version = versionOf(paths);
  if (host?.version !== version) host = { version, ...readHost(paths) };
  return host;
}

function readHost(paths: readonly string[]) {
  const ofNode = new Set(rootCertificates.map(base64Of));
  const added = readAuthorities(paths).filter((pem) => !ofNode.has(base64Of(pem)) && isCertificate(pem));
  return { added, anchors: [...rootCertificates, ...added].map(toDer) };
}

const base64Of = (pem: string): string => pem.replaceAll(/-----[^-]+-----|\s/g, '');
const toDer = (pem: string): Buffer => Buffer.from(base64Of(pem), 'base64');
