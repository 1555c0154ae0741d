import { createServer } from 'node:net';
import { connect } from 'node:tls';
import { getSystemErrorMap } from 'node:util';
import { errors } from 'undici';
import { expect, onTestFinished, test } from 'vitest';
import { codeOf, describeError } from '../src/engine/errors.ts';
import { describeInvalidHost } from '../src/foreign-errors.ts';

const describe = (code: string, message = 'raw') => describeError(Object.assign(new Error(message), { code }));

test.each([...getSystemErrorMap().values()].map(([code]) => code))('the system error %s has a description', (code) => {
  expect(describe(code)).toMatch(/^(raw|eproto) \((i\/o error|.*[a-z]{2,} .*[a-z]{3,}.*)\)$/);
});

/** All codes of https://nodejs.org/docs/latest-v20.x/api/tls.html#x509-certificate-error-codes */
const ofCertificates = [
  ...['UNABLE_TO_GET_ISSUER_CERT', 'UNABLE_TO_GET_CRL', 'UNABLE_TO_DECRYPT_CERT_SIGNATURE', 'CERT_REJECTED'],
  ...['UNABLE_TO_DECRYPT_CRL_SIGNATURE', 'UNABLE_TO_DECODE_ISSUER_PUBLIC_KEY', 'CERT_SIGNATURE_FAILURE'],
  ...['CRL_SIGNATURE_FAILURE', 'CERT_NOT_YET_VALID', 'CERT_HAS_EXPIRED', 'CRL_NOT_YET_VALID', 'CRL_HAS_EXPIRED'],
  ...['ERROR_IN_CERT_NOT_BEFORE_FIELD', 'ERROR_IN_CERT_NOT_AFTER_FIELD', 'ERROR_IN_CRL_LAST_UPDATE_FIELD'],
  ...['ERROR_IN_CRL_NEXT_UPDATE_FIELD', 'DEPTH_ZERO_SELF_SIGNED_CERT', 'SELF_SIGNED_CERT_IN_CHAIN', 'INVALID_CA'],
  ...['UNABLE_TO_GET_ISSUER_CERT_LOCALLY', 'UNABLE_TO_VERIFY_LEAF_SIGNATURE', 'CERT_CHAIN_TOO_LONG', 'CERT_REVOKED'],
  ...['PATH_LENGTH_EXCEEDED', 'INVALID_PURPOSE', 'CERT_UNTRUSTED', 'HOSTNAME_MISMATCH', 'ERR_TLS_CERT_ALTNAME_INVALID'],
];

/** Alerts of RFC 8446 section 6 with OpenSSL's names, and errors that the client detects. */
const ofHandshakes = [
  ...['BAD_CERTIFICATE', 'CERTIFICATE_EXPIRED', 'CERTIFICATE_REVOKED', 'CERTIFICATE_UNKNOWN', 'HANDSHAKE_FAILURE'],
  ...['ILLEGAL_PARAMETER', 'NO_CERTIFICATE', 'UNEXPECTED_MESSAGE', 'UNSUPPORTED_CERTIFICATE', 'BAD_RECORD_MAC'],
].map((alert) => `ERR_SSL_SSLV3_ALERT_${alert}`);
const ofTls1 = [
  ...['ACCESS_DENIED', 'DECODE_ERROR', 'DECRYPT_ERROR', 'INSUFFICIENT_SECURITY', 'INTERNAL_ERROR', 'PROTOCOL_VERSION'],
  ...['NO_APPLICATION_PROTOCOL', 'RECORD_OVERFLOW', 'UNKNOWN_CA', 'USER_CANCELLED', 'INAPPROPRIATE_FALLBACK'],
].map((alert) => `ERR_SSL_TLSV1_ALERT_${alert}`);
const ofClients = [
  ...['WRONG_VERSION_NUMBER', 'PACKET_LENGTH_TOO_LONG', 'UNSUPPORTED_PROTOCOL', 'DH_KEY_TOO_SMALL', 'VERSION_TOO_LOW'],
  ...['UNSAFE_LEGACY_RENEGOTIATION_DISABLED', 'UNEXPECTED_EOF_WHILE_READING', 'TLSV13_ALERT_CERTIFICATE_REQUIRED'],
].map((reason) => `ERR_SSL_${reason}`);

test.each([...ofCertificates, ...ofHandshakes, ...ofTls1, ...ofClients, 'EPROTO'])(
  '%s has a description and the code tls',
  (code) => {
    expect(describe(code)).toMatch(/ \([^()]*[a-z]{2,} [^()]*\)$/);
    expect(codeOf(Object.assign(new Error('raw'), { code }))).toBe('tls');
  },
);

/** Errors of undici that no server causes: bugs of the caller, and those of agents that rackwatch does not use. */
const ofCallers = /INVALID|NOT_SUPPORTED|REQ_|BPL_MISSING|MAX_ORIGINS|INFO|SOCKS5|PRX_|WS_MESSAGE|^UND_ERR(_ABORT)?$/;

test('every error of undici that a server can cause has a description', () => {
  const codes = Object.values(errors)
    .map((Kind) =>
      String(
        new (Kind as new (message: string, status: number, about: object) => { code?: string })('raw', 500, {}).code,
      ),
    )
    .filter((code) => code.startsWith('UND_ERR') && !ofCallers.test(code));
  expect(codes.length).toBeGreaterThan(8);
  expect(codes.filter((code) => !/^raw \(.+ .+\)$/.test(describe(code)))).toEqual([]);
});

test("a peer without TLS is reported without OpenSSL's text", async () => {
  const server = createServer((socket) => socket.on('error', () => undefined).end('HTTP/1.1 400 Bad Request\r\n\r\n'));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
  const { port } = server.address() as { port: number };
  const error = await new Promise((resolve) => connect({ port, host: '127.0.0.1' }).once('error', resolve));
  expect(describeError(error)).toBe('wrong version number (the server does not speak TLS)');
});

test.each([
  ['https://10.0.0.9', 'write 10.0.0.9'],
  ['https://admin@bmc.example:8443/redfish', 'write bmc.example and port: 8443'],
  ['10.0.0.9:623', 'write 10.0.0.9 and port: 623'],
  ['[2001:db8::9]', 'write 2001:db8::9'],
  ['[2001:db8::9]:623', 'write 2001:db8::9 and port: 623'],
  ['two words', 'or host name'],
  ['10.0.0.999', 'not an IPv4 address'],
  ['10.0.0.010', 'not an IPv4 address'],
  ['10.0.0.0.9', 'not an IPv4 address'],
])('rejects the address %s with the correct format', (host, advice) => {
  expect(describeInvalidHost(host)).toContain(advice);
  const error = Object.assign(new Error(`getaddrinfo ENOTFOUND ${host}`), { code: 'ENOTFOUND', hostname: host });
  expect(describeError(error)).toContain(advice);
});

test.each(['10.0.0.9', '2001:db8::9', 'fe80::1%eth0', 'bmc', 'bmc_1.example.net.', 'bücher.example'])(
  '%s can be an address or a host name',
  (host) => expect(describeInvalidHost(host)).toBeUndefined(),
);

test('errors without a description use their code', () => {
  // Node throws it for names with several addresses.
  expect(describe('ECONNREFUSED', '')).toBe('nothing listens on this port (ECONNREFUSED)');
  expect(describe('ENOSPC', 'ENOSPC: no space left on device, write')).toBe('ENOSPC: no space left on device, write');
});

test('only the reason of an OpenSSL error is reported', () => {
  const line = 'write EPROTO 800C:error:0A000410:SSL routines:ssl3_read_bytes:sslv3 alert handshake failure:../x.c:1:';
  expect(describe('EPROTO', line)).toBe('sslv3 alert handshake failure (the TLS handshake failed)');
});
