import { expect, test } from 'vitest';
import { commandsForFiles } from '../../../src/protocols/control/haproxy-certificates.ts';
import { KnownCertificates } from '../../../src/sources/haproxy/certificates.ts';

const status = { info: new Map([['MaxSslConns', '0']]), rows: [] };
const list = '# transaction\n*a.pem\n# filename\n@web/un.pem\na.pem\n\n';
/** Lines of HAProxy 3.0. */
const responses = (subject: string, names = '') => `${list}Filename: @web/un.pem
Status: Unused

Filename: a.pem
Status: Used
notBefore: Dec 27 22:05:58 2026 GMT
notAfter: Mar  7 22:05:58 2027 GMT
Subject Alternative Name: ${names}
SHA1 FingerPrint: 1EABB8AB3C12C476548846A629CB3EFA4CA99975
Subject: ${subject}
Chain Subject: /CN=authority

`;

test.each([
  ['www.example.net', '/O=Example/CN=www.example.net/emailAddress=a@example.net', 'DNS:example.net'],
  ['a.example.net', '', 'DNS:a.example.net, DNS:b.example.net'],
  ['a.pem', '', ''],
])('reads the used certificate, and names it %s', (subject, distinguishedName, names) => {
  const dates = {
    validFrom: Date.UTC(2026, 11, 27, 22, 5, 58) / 1000,
    expiresAt: Date.UTC(2027, 2, 7, 22, 5, 58) / 1000,
  };
  expect(new KnownCertificates().update(responses(distinguishedName, names), status, 0)).toEqual({
    certificates: [{ file: 'a.pem', subject, fingerprint: '1eabb8ab3c12c476548846a629cb3efa4ca99975', ...dates }],
    unreadCertificates: [],
  });
});

test('a truncated response gives the whole certificate or none', () => {
  const text = responses('');
  const read = (length: number) => new KnownCertificates().update(text.slice(0, length), status, 0).certificates;
  for (let length = 0; length < text.length; length++) expect([[], read(text.length)]).toContainEqual(read(length));
});

test.each([
  ["Can't allocate memory!\n\n", 'all'],
  [list, ['@web/un.pem', 'a.pem']],
])('keeps an answer for a minute, and then reports the certificates as unread: %j', (text, unreadCertificates) => {
  const known = new KnownCertificates();
  const first = known.update(responses(''), status, 0);
  expect(known.update(text, status, 60_000)).toEqual(first);
  expect(known.update(text, status, 60_001)).toEqual({ certificates: [], unreadCertificates });
});

test('a build without TLS has no certificates, and those of a release without the command are unread', () => {
  const read = (info: typeof status.info) => new KnownCertificates().update('Unknown command', { info, rows: [] }, 0);
  expect([new Map(), status.info].map((info) => read(info).unreadCertificates)).toEqual([[], 'all']);
});

test('the name of a file stays one argument', () => {
  expect(commandsForFiles(['a\\;b c<<', 'd\re', '*.f'])).toEqual([
    String.raw`show ssl cert a\\\;b\ c\<\<;show ssl cert \\*.f`,
  ]);
});
