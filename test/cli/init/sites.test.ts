import { expect, test } from 'vitest';
import { parseSites } from '../../../src/cli/init/sites.ts';

const firstUrls = (text: string) => parseSites([text]).map(([url]) => url.href);

test.each([
  ['Shop.Example.NET', ['https://shop.example.net/']],
  ['a.example, b.example;c.example  d.example,', ['a', 'b', 'c', 'd'].map((name) => `https://${name}.example/`)],
  ['http://a.example/x,y,https://b.example', ['http://a.example/x,y', 'https://b.example/']],
  ['example.net:8443/@shop', ['https://example.net:8443/@shop']],
  ['bücher.example', ['https://xn--bcher-kva.example/']],
  ['2001:db8::1', ['https://[2001:db8::1]/']],
])('%s', (text, urls) => expect(firstUrls(text)).toEqual(urls));

test('only a bare name may also have HTTP', () => {
  expect(parseSites(['example.net', 'https://example.net']).map((urls) => urls.map(String))).toEqual([
    ['https://example.net/', 'http://example.net/'],
    ['https://example.net/'],
  ]);
});

test.each(['tcp://example.net:25', '*.example.net', 'example..net', 'example.net:0', 'https://'])(
  '%s is refused',
  (text) => expect(() => parseSites([text])).toThrow('is not a website'),
);

test.each(['me:hunter2@example.net', 'https://me:hun/ter2@example.net/', 'ftp://example.net/?key=hunter2'])(
  'the error about %s has no secret',
  (text) => expect(() => parseSites([text])).toThrow(/^(?!.*ter2).+$/),
);

test('more sites than probes are refused', () => {
  const names = Array.from({ length: 251 }, (_, index) => `site${index}.example`);
  expect(() => parseSites(names)).toThrow('at most 250 sites');
});
