import { describeError } from '../../../engine/errors.ts';

/** If collecting takes longer than `scrape_interval`, the manager returns an error by default (mgr/prometheus). */
export function explainSlowCollection(body: Buffer): string | undefined {
  const [, seconds] = /Gathering data took ([\d.]+) seconds/.exec(body.toString('latin1', 0, 4096)) ?? [];
  const remedy = 'ceph config set mgr mgr/prometheus/scrape_interval, and ceph mgr fail';
  return seconds && `collecting takes ${seconds} s, longer than its scrape_interval: increase it (${remedy})`;
}

/** Explanations of OpenSSL's and Node's certificate errors. */
const certificateErrors: readonly (readonly [RegExp, string])[] = [
  [
    /DEPTH_ZERO_SELF_SIGNED_CERT|SELF_SIGNED_CERT_IN_CHAIN/,
    'its certificate is self-signed: set ca_file or server_fingerprint',
  ],
  [/UNABLE_TO_(VERIFY_LEAF_SIGNATURE|GET_ISSUER_CERT)/, 'its certificate is from an unknown CA: set ca_file'],
  [/CERT_HAS_EXPIRED/, 'its certificate has expired'],
  [/ERR_TLS_CERT_ALTNAME_INVALID/, 'its certificate is for another name'],
  [/CERTIFICATE_REQUIRED|HANDSHAKE_FAILURE/, 'it requires a client certificate: set certificate and key_file'],
  [/WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG/, 'it does not use TLS on this port: use http://'],
];

/** Describes in one sentence why the metrics could not be read. Contains no secrets. */
export function explainFetchError(error: unknown): string {
  for (let e = error, depth = 0; e instanceof Error && depth < 8; e = e.cause, depth++) {
    const code = 'code' in e ? String(e.code) : '';
    const explanation = certificateErrors.find(([pattern]) => pattern.test(code))?.[1];
    if (explanation) return explanation;
  }
  return describeError(error);
}
