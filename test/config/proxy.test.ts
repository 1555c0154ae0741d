import { expect, test } from 'vitest';
import { parseNoProxyEntry } from '../../src/config/no-proxy.ts';
import { parseProxyUrl } from '../../src/config/proxy.ts';

test.each([
  ['http://proxy:3128/', 'http://proxy:3128'],
  [' Squid.example.net:3128\n', 'http://squid.example.net:3128'],
  ['proxy', 'http://proxy'],
  ['HTTPS://[2001:db8::1]:3129', 'https://[2001:db8::1]:3129'],
])('%j is a proxy without a login', (text, origin) => {
  expect(parseProxyUrl(text)).toEqual({ origin });
});

test.each([
  ['alice:pw@proxy:3128', 'alice', 'pw'],
  ['http://al%40ice:p%3A%25w@proxy:3128', 'al@ice', 'p:%w'],
  ['http://CORP\\alice:12/3#4?@5:%zz@proxy:3128/', 'CORP\\alice', '12/3#4?@5:%zz'],
  ['http://token@proxy:3128', 'token', ''],
])('%s has a login', (text, user, password) => {
  expect(parseProxyUrl(text)).toEqual({ origin: 'http://proxy:3128', login: { user, password } });
});

test.each(['', 'socks5://proxy:1080', 'http://proxy:99999', 'http://proxy/proxy.pac', 'alice:pw', 'a b', 'http://'])(
  '%j is not a proxy',
  (text) => {
    expect(parseProxyUrl(text)).toBeUndefined();
  },
);

test.each([
  ['example.net', 'https://example.net', 'https://badexample.net'],
  ['example.net', 'https://a.b.example.net.', 'https://example.net.example.org'],
  ['.Example.NET.', 'https://ntfy.example.net', 'https://exampleXnet'],
  ['*.example.net', 'https://example.net', 'https://example.org'],
  ['ntfy-*.example.net', 'https://ntfy-1.example.net', 'https://ntfy.example.net'],
  ['bücher.example', 'https://xn--bcher-kva.example', 'https://bucher.example'],
  ['example.net:443', 'https://example.net', 'http://example.net'],
  ['http://example.net:8080/', 'https://example.net:8080', 'https://example.net'],
  ['198.51.100.7', 'http://198.51.100.7:81', 'http://198.51.100.70'],
  ['198.51.100.7:80', 'http://198.51.100.7', 'http://198.51.100.7:81'],
  ['198.51.*', 'http://198.51.100.7', 'http://192.198.51.7'],
  ['198.51.100.9/24', 'http://[::ffff:198.51.100.7]', 'http://198.51.101.7'],
  ['0.0.0.0/0', 'http://198.51.100.7', 'http://example.net'],
  ['2001:DB8:0::1', 'http://[2001:db8::1]:81', 'http://[2001:db8::2]'],
  ['[2001:db8::1]:81', 'http://[2001:db8::1]:81', 'http://[2001:db8::1]'],
  ['2001:db8::/48', 'http://[2001:db8:0:5::1]', 'http://[2001:db8:1::1]'],
  ['[::]/0', 'http://[2001:db8::1]', 'http://198.51.100.7'],
])('the exception %s covers %s, but not %s', (entry, covered, other) => {
  expect([covered, other].map((url) => parseNoProxyEntry(entry)?.(new URL(url)))).toEqual([true, false]);
});

test.each(['https://example.net', 'http://[2001:db8::1]:81'])('* covers %s', (url) => {
  expect(parseNoProxyEntry('*')?.(new URL(url))).toBe(true);
});

test.each(['.', '<local>', '198.51.100.0/33', 'example.net/path', 'example.net:http', 'alice:pw@example.net', '(a'])(
  '%s is not an exception',
  (entry) => {
    expect(parseNoProxyEntry(entry)).toBeUndefined();
  },
);
