import type { WebUrl } from '../http/web-url.ts';
import type { ServedCertificate } from '../tls/certificate-facts.ts';

/** The phases of blackbox_exporter: `processing` ends with the headers of the response. */
export const phases = ['resolve', 'connect', 'tls', 'processing', 'transfer'] as const;
export type Phase = (typeof phases)[number];

/** A phase, or a comparison of its result. */
export type ProbeStep = Phase | 'certificate' | 'status' | 'text';

export interface ProbeFailure {
  readonly step: ProbeStep;
  /** Completes a sentence about the target: `refuses connections`. It has no words of the server. */
  readonly reason: string;
  readonly isTimeout?: boolean;
  readonly isRefused?: boolean;
  /** The failure may be that of this host: it has no route or link, or its resolver gives no answer. */
  readonly isLocal?: boolean;
}

/** The result of one attempt, which has a further connection for each redirect. */
export interface Attempt {
  /** Duration of each phase that was completed, summed over the redirects. */
  readonly seconds: Partial<Record<Phase, number>>;
  address?: string;
  status?: number;
  /** The last answer is a redirect to another host, which this attempt has not tested. */
  redirectsElsewhere?: boolean;
  /** Where that redirect leads, if it is an HTTP URL. */
  redirectTarget?: WebUrl;
  /** The one of the verified chains that expires first. */
  certificate?: ServedCertificate | undefined;
  failure?: ProbeFailure | undefined;
}

export const errorCode = (error: unknown): string =>
  error instanceof Error ? String(('code' in error && error.code) || error.name) : String(error);

export const errorWith = (code: string): Error => Object.assign(new Error(code), { code });
export const failWith = (code: string): Promise<never> => Promise.reject(errorWith(code));

export const MAX_HEAD_KIB = 64;

const timeouts: Readonly<Record<Phase, string>> = {
  resolve: 'has a name for which the resolver gives no answer',
  connect: 'times out at the connection',
  tls: 'times out in the TLS handshake',
  processing: 'accepts connections, but does not answer',
  transfer: 'does not finish its response',
};

type Reasons = readonly (readonly [code: RegExp, reason: string])[];

const bodyReasons: Reasons = [
  [/^(Z_|ZSTD_|ERR_(BROTLI|_ERROR))/, 'sends a body that cannot be decompressed'],
  [/^BODY_ENCODING$/, 'sends a body with a compression that probes do not read'],
  [/^BODY_OVERHEAD$/, 'sends too much data without content'],
  [/^HPE_.*CHUNK/, 'sends a body with invalid chunks'],
];

const reasons: Reasons = [
  [/^(ENOTFOUND|ENODATA)$/, 'has no address in DNS'],
  [/^ESERVFAIL$/, 'has a name whose DNS servers fail'],
  [/^EAI_/, timeouts.resolve],
  [/^ECONNREFUSED$/, 'refuses connections'],
  // Linux returns EHOSTUNREACH both for a dead neighbour and for an own link without a carrier.
  [/^EHOST(UNREACH|DOWN)$/, 'is unreachable'],
  [/^ENET(UNREACH|DOWN)$/, 'has no route'],
  [/^(EACCES|EPERM)$/, 'is blocked by a firewall'],
  [/^(ECONNRESET|EPIPE)$/, 'closes the connection without an answer'],
  [/^HPE_HTTP2$|ALERT_NO_APPLICATION_PROTOCOL/, 'refuses HTTP/1.1, and probes do not use HTTP/2'],
  [/^HPE_HEADER_OVERFLOW$/, `sends more than ${MAX_HEAD_KIB} KiB of headers`],
  [/^HPE_INVALID_HEADER_TOKEN$/, 'sends a header with an invalid name'],
  [/^HPE_.*CONTENT_LENGTH$/, 'sends an invalid or repeated Content-Length'],
  [/^HPE_/, 'does not answer with valid HTTP'],
  [/LEGACY_RENEGOTIATION/, 'has outdated TLS without secure renegotiation'],
  [/UNSUPPORTED_PROTOCOL|ALERT_PROTOCOL_VERSION/, 'only offers a version of TLS before 1.2'],
  [/KEY_TOO_SMALL|WRONG_SIGNATURE_TYPE|LEGACY_SIGALG/, 'uses a key or signature that is too weak for TLS'],
  [/ALERT_CERTIFICATE_REQUIRED/, 'requires a client certificate'],
  [/ALERT_HANDSHAKE_FAILURE/, 'refuses the TLS handshake, and may need a client certificate or other ciphers'],
  [/UNRECOGNIZED_NAME/, 'refuses the TLS handshake for this name'],
  [/^PIN_MISMATCH$/, 'has another certificate than the pinned one'],
  [/^ERR_SSL_(WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG)$/, 'does not answer with TLS'],
  [/^CERT_HAS_EXPIRED$/, 'has an expired certificate'],
  [/^CERT_NOT_YET_VALID$/, 'has a certificate that is not valid yet'],
  [/^ERR_TLS_CERT_ALTNAME_INVALID$/, 'has a certificate for another name'],
  [/^UNABLE_TO_|SELF_SIGNED/, 'has a certificate of an unknown authority, or an incomplete chain'],
];

export function describeFailure(step: Phase | 'certificate', code: string): ProbeFailure {
  const isTimeout = code === 'ETIMEDOUT';
  const isLocal = step === 'resolve' && (isTimeout || code.startsWith('EAI_'));
  const known = (step === 'transfer' ? bodyReasons : reasons).find(([pattern]) => pattern.test(code))?.[1];
  const isUnfinished = step === 'transfer' || (isTimeout && step !== 'certificate');
  const reason = known ?? (isUnfinished ? timeouts[step] : `fails at the step ${step} with ${code}`);
  return { step, reason, isTimeout, isLocal, isRefused: code === 'ECONNREFUSED' };
}

/** Whether the error shows that the server has sent something, such as a TLS alert or another protocol. */
export const isAnswer = (code: string): boolean => /^(ERR_SSL_(?!UNEXPECTED_EOF)|EPROTO$|HPE_)/.test(code);
