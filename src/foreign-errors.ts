import { isIP } from 'node:net';
import { getSystemErrorMap } from 'node:util';

/** Explanations for error codes of Node, undici and OpenSSL. The first match is used. */
const reasons: readonly (readonly [RegExp, string])[] = [
  [/^ECONNREFUSED$/, 'nothing listens on this port'],
  [/^(ECONNRESET|ECONNABORTED|EPIPE|UND_ERR_SOCKET)$/, 'the other side closed the connection'],
  [/^(ETIMEDOUT|UND_ERR_CONNECT_TIMEOUT)$/, 'no answer: the host is off, or a firewall drops the packets'],
  [/^(EHOSTUNREACH|EHOSTDOWN)$/, 'no host answers at this address'],
  [/^(ENETUNREACH|ENETDOWN)$/, 'this host has no route to that network'],
  [/^(ENOTFOUND|EAI_NODATA|EAI_NONAME)$/, 'the name does not exist in DNS'],
  [/^EAI_/, 'the DNS lookup failed'],
  [/^EADDRINUSE$/, 'another process already uses this port'],
  [/^EADDRNOTAVAIL$/, 'this host does not have that address'],
  [/^EACCES$/, 'permission denied for this user'],
  [/^EPERM$/, 'blocked on this host by a firewall, or by the limits of the unit or container'],
  [/^(EMFILE|ENFILE)$/, 'too many open files: raise LimitNOFILE'],
  [/^UND_ERR_(HEADERS|BODY)_TIMEOUT$/, 'connected, but the response timed out'],
  [/^UND_ERR_RES_EXCEEDED_MAX_SIZE$/, 'the response is too large'],
  [/^UND_ERR_RES|^Z_(DATA|BUF)_ERROR$/, 'the response is damaged or incomplete'],
  [/^(HPE_|UND_ERR_HEADERS_OVERFLOW)/, 'the server does not speak HTTP, or requires TLS'],
  [/^UND_ERR_REDIRECT_MAX$/, 'the server redirects too often'],
  [/^UND_ERR_(ABORTED|CLOSED|DESTROYED)$/, 'rackwatch cancelled the request'],
  [/WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG|HTTP_REQUEST/, 'the server does not speak TLS'],
  [/ALERT_CERTIFICATE_EXPIRED/, 'the server rejects our certificate as expired: check its dates and the clocks'],
  [/ALERT_(CERTIFICATE_REQUIRED|NO_CERTIFICATE)/, 'the server requires a client certificate'],
  [
    /ALERT_(BAD_CERT|UNSUPPORTED_CERT|CERTIFICATE_|UNKNOWN_CA|ACCESS_DENIED|DECRYPT_ERROR)/,
    'the server rejects our certificate',
  ],
  [/ALERT_HANDSHAKE_FAILURE/, 'the server ended the handshake: it requires a client certificate or other ciphers'],
  [
    /PROTOCOL_VERSION|UNSUPPORTED_PROTOCOL|VERSION_TOO_LOW|LEGACY_RENEGOTIATION/,
    'the TLS version of the server is too old',
  ],
  [/KEY_TOO_SMALL|MD_TOO_WEAK|INSUFFICIENT_SECURITY|NO_SHARED_CIPHER/, 'a key or cipher is too weak'],
  [/SELF_SIGNED_CERT/, 'pin the certificate or configure its CA'],
  [/^UNABLE_TO_(VERIFY_LEAF|GET_ISSUER)/, 'the CA of the certificate is unknown: configure it'],
  [/CERT_(HAS_EXPIRED|NOT_YET_VALID)/, 'check the dates of the certificate and the clocks'],
  [/ALTNAME_INVALID|HOSTNAME_MISMATCH/, 'the certificate is for another name: pin it, or connect by that name'],
  [/^ERR_TLS|^UNABLE_TO_|CERT|CRL|^(INVALID_CA|INVALID_PURPOSE|PATH_LENGTH_EXCEEDED)$/, 'the certificate is not valid'],
  [/^ERR_SSL|^EPROTO$/, 'the TLS handshake failed'],
  [/^ERR_OSSL/, 'a certificate or key cannot be used'],
];

/** Messages of the operating system: `ENOSPC` is "no space left on device". */
const systemReasons = new Map(getSystemErrorMap().values());

const reasonOf = (code: string): string | undefined =>
  reasons.find(([pattern]) => pattern.test(code))?.[1] ?? systemReasons.get(code);

/** Explains why `host` is not a valid host name or address and suggests a correction. Undefined if it is valid. */
export function describeInvalidHost(host: string): string | undefined {
  if (isIP(host) !== 0) return undefined;
  if (/^\d+(\.\d+){3,}$/.test(host)) return 'not an IPv4 address: use four numbers up to 255, without leading zeros';
  if (!/[\s:/@[\]]/.test(host)) return undefined;
  const urlPattern = /^(?:[a-z][a-z0-9+.-]*:\/\/)?(?:[^@/]*@)?(?:\[([^\]]+)\]|([^\s:/@[\]]+))(?::(\d+))?(?:\/.*)?$/i;
  const [, ipv6, name = ipv6, port] = urlPattern.exec(host) ?? [];
  if (name === undefined) return 'not an address or host name';
  return `not an address: write ${name}${port === undefined ? '' : ` and port: ${port}`}`;
}

/** Adds an explanation to an error message: `connect ECONNREFUSED 192.0.2.1:8443 (nothing listens on this port)`. */
export function messageWithReason(error: Error): string {
  const code = 'code' in error ? String(error.code) : '';
  const host = 'hostname' in error ? String(error.hostname) : '';
  const reason = describeInvalidHost(host) ?? (code === '' ? undefined : reasonOf(code));
  const isOpensslError = /^(ERR_SSL_|ERR_OSSL_|EPROTO$)/.test(code);
  const message = isOpensslError ? describeOpensslError(error, code) : error.message;
  if (reason === undefined || message.includes(reason)) return message || error.name;
  return message === '' ? `${reason} (${code})` : `${message} (${reason})`;
}

/** Returns only the reason string of an OpenSSL error. The full message also names C source files of OpenSSL. */
function describeOpensslError(error: Error, code: string): string {
  if ('reason' in error) return String(error.reason);
  const [, reason] = /:error:[^:]*:[^:]*:[^:]*:([^:]+)/.exec(error.message) ?? [];
  if (reason !== undefined) return reason;
  const name = code.replace(/^ERR_(SSL|OSSL)_/, '');
  return name.toLowerCase().replaceAll('_', ' ');
}
