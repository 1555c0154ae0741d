import { loadHttpOptions } from '../../config/http-access.ts';
import { SourceError } from '../../engine/errors.ts';
import type { ProbeRequest } from '../../protocols/probe/attempt.ts';
import { nameOfProbe, type ProbeConfig, partsOfUrl } from './config.ts';
import type { ProbeTarget } from './facts.ts';

export interface ProbePlan {
  readonly target: ProbeTarget;
  /** Reads the secrets. @throws if that fails */
  request(): ProbeRequest;
  /** A request that fits into one small packet, as does its response. Set if the usual request does not. */
  readonly smallRequest?: ProbeRequest | undefined;
}

const MAX_BODY_BYTES = { withText: 2 ** 20, withoutText: 2 ** 16 };

/** @throws if a file cannot be used */
export function planConfigured(config: ProbeConfig): ProbePlan {
  const { address, family, status, text, url } = config;
  const target = { name: nameOfProbe(config), ...partsOfUrl(config), ...(address && { bypassesDns: true }) };
  const { authorization, ca, pin, serverName = target.host } = loadHttpOptions(config);
  // A server that only has HTTP/2 then refuses the handshake, which names the obstacle.
  const protocols = target.protocol === 'tls' ? undefined : ['http/1.1'];
  const connection: ProbeRequest = {
    host: address ?? target.host,
    port: target.port,
    family: family && (family === 'ipv4' ? 4 : 6),
    tls: target.protocol === 'tcp' ? undefined : { name: serverName, ca, pin, protocols },
  };
  if (typeof url === 'string') return { target, request: () => connection };
  const readHeaders = () => parseHeaders(config.headers_file?.reveal() ?? '', target.name);
  // A wrong file fails the start or the reload.
  readHeaders();
  const request = (): ProbeRequest => {
    const login = (authorization ?? url.authorization)?.();
    if (/[^ -~]/.test(login ?? '')) throw new SourceError('auth', 'the token is not one line of ASCII');
    return {
      ...connection,
      http: {
        url: new URL(url.reveal()),
        method: 'GET',
        headers: { ...readHeaders(), ...(login && { authorization: login }) },
        maxBodyBytes: text === undefined ? MAX_BODY_BYTES.withoutText : MAX_BODY_BYTES.withText,
        text,
        ...expectStatus(status),
      },
    };
  };
  return { target, request };
}

/** Many sites redirect to their login. */
const loginStatuses = [401, 403];

function expectStatus(status: ProbeConfig['status']) {
  const expected = status === undefined ? undefined : [status].flat();
  return {
    followsRedirects: !expected?.some((code) => code >= 300 && code < 400),
    acceptsStatus: (code: number, isRedirected: boolean) =>
      expected ? expected.includes(code) : code < 400 || (isRedirected && loginStatuses.includes(code)),
  };
}

/** These control the connection and the encoding, which the client must understand. */
const reservedHeaders = /^(accept-encoding|connection|content-length|expect|keep-alive|transfer-encoding|upgrade)$/;
const MAX_HEADER_BYTES = 16_384;

/** The errors do not quote the file, which can contain secrets. */
function parseHeaders(text: string, probe: string): Record<string, string> {
  const refuse = (problem: string) => new SourceError('protocol', `the headers_file of ${probe} ${problem}`);
  if (text.length > MAX_HEADER_BYTES) throw refuse(`has more than ${MAX_HEADER_BYTES} bytes`);
  return Object.fromEntries(
    text.split('\n').flatMap((line, index) => {
      if (/^\s*(#|$)/.test(line)) return [];
      const [, name, value = ''] = /^([\w!#$%&'*+.^`|~-]+):([\t -~]*)$/.exec(line.trim()) ?? [];
      if (name === undefined) throw refuse(`has no "Name: value" in ASCII in line ${index + 1}`);
      if (reservedHeaders.test(name.toLowerCase())) throw refuse(`cannot set ${name}, in line ${index + 1}`);
      return [[name.toLowerCase(), value.trim()]];
    }),
  );
}

/** Two packets of full size. The lines are short, because small servers limit their length. */
const padding = Object.fromEntries([1, 2, 3, 4, 5, 6].map((n) => [`x-rackwatch-padding-${n}`, '0'.repeat(500)]));

/** Only a proxy returns these, if it does not reach the service. 503 is also the answer to an unknown host name. */
const gatewayErrors = [502, 504];

export function planDerived(target: ProbeTarget): ProbePlan {
  const { host, isProxied, name, port, protocol } = target;
  const connection = {
    host,
    port,
    isProxied,
    acceptsAnyAnswer: true,
    tls: protocol === 'https' ? { name: host } : undefined,
  };
  if (protocol === 'tcp') return { target, request: () => connection };
  const http = {
    url: new URL(`${protocol}://${name}/`),
    maxBodyBytes: 0,
    acceptsStatus: (status: number) => !gatewayErrors.includes(status),
  };
  return {
    target,
    request: () => ({ ...connection, http: { ...http, method: 'GET', headers: padding } }),
    smallRequest: { ...connection, http: { ...http, method: 'HEAD', headers: {} } },
  };
}
