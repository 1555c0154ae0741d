import { expect, test } from 'vitest';
import { pairSimilar, parseAddress, withHost } from '../../../src/cli/init/update/addresses.ts';
import { applyChanges, listSettings } from '../../../src/cli/init/update/settings.ts';

test.each([
  ['http://me:p%40ss@node1:9100/metrics?a=1', 'node1', [9100], 'http://me:p%40ss@[2001:db8::2]:9100/metrics?a=1'],
  ['HTTPS://Node1', 'node1', [443], 'HTTPS://[2001:db8::2]'],
  ['192.0.2.1:9100/metrics', '192.0.2.1', [9100], '[2001:db8::2]:9100/metrics'],
  ['ssl:[2001:DB8:0::1]:6641', '2001:db8::1', [6641], 'ssl:[2001:db8::2]:6641'],
  ['tcp://192.0.2.1:6641', '192.0.2.1', [6641], 'tcp://[2001:db8::2]:6641'],
  ['192.0.2.1', '192.0.2.1', [3300, 6789], '2001:db8::2'],
  ['2001:db8::1', '2001:db8::1', [3300, 6789], '2001:db8::2'],
  ['[2001:db8::1]:6789', '2001:db8::1', [6789], '[2001:db8::2]:6789'],
  ['v2:192.0.2.1:3300/0', '192.0.2.1', [3300], 'v2:[2001:db8::2]:3300/0'],
  ['[v2:[::1]:3300/0,v1:[::1]:6789/0]', '::1', [3300, 6789], '[v2:[2001:db8::2]:3300/0,v1:[2001:db8::2]:6789/0]'],
  [
    '[v2:192.0.2.1:3300/0, v1:192.0.2.1:6789]',
    '192.0.2.1',
    [3300, 6789],
    '[v2:[2001:db8::2]:3300/0, v1:[2001:db8::2]:6789]',
  ],
])('%s gets a new host and keeps the rest', (text, host, ports, expected) => {
  expect([parseAddress(text), withHost(text, '2001:db8::2')]).toEqual([{ host, ports }, expected]);
});

test('each old address is paired with the most similar new one', () => {
  const [vip, third] = [{ value: 'lxd.example.net' }, { value: '192.0.2.13' }];
  expect([...pairSimilar([vip, third], ['198.51.100.13'])]).toEqual([[third, '198.51.100.13']]);
});

test.each([
  ['- https://[2001:db8::1]:8443 # a\n', '- https://[2001:db8::2]:8443 # a\n'],
  ['[https://192.0.2.1:8443]\n', '["https://[2001:db8::2]:8443"]\n'],
  ["- 'https://192.0.2.1:8443'\n", "- 'https://[2001:db8::2]:8443'\n"],
  ['- >-\n  https://192.0.2.1:8443\n', '- "https://[2001:db8::2]:8443"\n'],
])('an IPv6 address in %j only gets the quotes that it needs', (text, expected) => {
  const changes = listSettings(text).map((setting) => ({ setting, to: 'https://[2001:db8::2]:8443' }));
  expect(applyChanges(text, changes)).toBe(expected);
});
