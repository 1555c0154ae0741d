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

/** The result of one connection. */
export interface Attempt {
  /** Duration of each phase that was completed. */
  readonly seconds: Partial<Record<Phase, number>>;
  address?: string;
  status?: number;
  /** The one of the chain that expires first. */
  certificate?: ServedCertificate | undefined;
  failure?: ProbeFailure | undefined;
}

export const errorCode = (error: unknown): string =>
  error instanceof Error ? String(('code' in error && error.code) || error.name) : String(error);

export const failWith = (code: string): Promise<never> => Promise.reject(Object.assign(new Error(code), { code }));

const timeouts: Readonly<Record<Phase, string>> = {
  resolve: 'has a name for which the resolver gives no answer',
  connect: 'times out at the connection',
  tls: 'times out in the TLS handshake',
  processing: 'accepts connections, but does not answer',
  transfer: 'does not finish its response',
};

const reasons: readonly (readonly [code: RegExp, reason: string])[] = [
  [/^(ENOTFOUND|ENODATA)$/, 'has no address in DNS'],
  [/^ESERVFAIL$/, 'has a name whose DNS servers fail'],
  [/^EAI_/, timeouts.resolve],
  [/^ECONNREFUSED$/, 'refuses connections'],
  // Linux returns EHOSTUNREACH both for a dead neighbour and for an own link without a carrier.
  [/^EHOST(UNREACH|DOWN)$/, 'is unreachable'],
  [/^ENET(UNREACH|DOWN)$/, 'has no route'],
  [/^(EACCES|EPERM)$/, 'is blocked by a firewall'],
  [/^(ECONNRESET|EPIPE|UND_ERR_SOCKET)$/, 'closes the connection without an answer'],
  [/^(HPE_|HTTPParserError|UND_ERR_HEADERS_OVERFLOW)/, 'does not answer with valid HTTP'],
  [/^ERR_SSL_(WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG)$/, 'does not answer with TLS'],
  [/^CERT_HAS_EXPIRED$/, 'has an expired certificate'],
  [/^CERT_NOT_YET_VALID$/, 'has a certificate that is not valid yet'],
  [/^ERR_TLS_CERT_ALTNAME_INVALID$/, 'has a certificate for another name'],
  [/^UNABLE_TO_|SELF_SIGNED/, 'has a certificate of an unknown authority, or an incomplete chain'],
];

export function describeFailure(step: Phase | 'certificate', code: string): ProbeFailure {
  const isTimeout = code === 'ETIMEDOUT';
  const isLocal = step === 'resolve' && (isTimeout || code.startsWith('EAI_'));
  const reason =
    step === 'transfer' || (isTimeout && step !== 'certificate')
      ? timeouts[step]
      : (reasons.find(([pattern]) => pattern.test(code))?.[1] ?? `fails at the step ${step} with ${code}`);
  return { step, reason, isTimeout, isLocal, isRefused: code === 'ECONNREFUSED' };
}

/** Whether the error shows that the server has sent something, such as a TLS alert or another protocol. */
export const isAnswer = (code: string): boolean =>
  /^(ERR_SSL_(?!UNEXPECTED_EOF)|EPROTO$|HPE_|HTTPParserError|UND_ERR_HEADERS_OVERFLOW)/.test(code);
