import { expect, test } from 'vitest';
import { parseSource } from '../../../src/cli/init/try-source.ts';

const lxd = { endpoints: ['unix:///nonexistent'] };
const [first, second] = ['http://a.example.net/', 'https://b.example.org/'].map((url) => ({ url, from: 'web1' }));

test('an instance takes two URLs, which the host may probe as well', () => {
  expect(parseSource('probes', { lxd, targets: [first, second, first?.url] })).toMatchObject({
    targets: [{ from: 'default/web1' }, { from: 'default/web1' }, {}],
  });
});

test.each([
  [{ text: 'Welcome' }, 'any answer proves'],
  [{ server_name: 'x' }, 'verifies no certificate'],
  [{ user: 'me', password_file: '/dev/null' }, 'no secret is passed'],
  [{ family: 'ipv6' }, 'chooses the address'],
  [{ url: 'tcp://b.example.org:25' }, 'needs http:// or https://'],
  [{ url: 'http://b.example.org/?key=1' }, 'no login or query'],
  [{ url: 'http://a.example.net/other' }, 'needs a second probe with an unrelated host'],
  [{ from: '--help' }, 'expected the name of an instance'],
])('%j is refused, with the reason', (keys, reason) => {
  expect(() => parseSource('probes', { lxd, targets: [first, { ...second, ...keys }] })).toThrow(reason);
});

test('it needs a connection to the server', () => {
  expect(() => parseSource('probes', { targets: [first, second] })).toThrow('may exec in its instance');
});
