import { expect, test } from 'vitest';
import { watch } from '../../verdict/assessing.ts';
import { guest } from '../../verdict/guests.ts';
import { cluster, forward, INNER, PUBLIC, type Setup } from './cluster.ts';

const forwards = [forward('80,443,8096')];
const site = { owner: '', name: 'shop.example.net', host: 'shop.example.net', protocol: 'https', port: 443 } as const;

const unmonitored = (setup: Setup) =>
  watch()(cluster({ forwards, ...setup }))
    .notVerified.filter(({ remedy }) => remedy.includes('--site'))
    .map(({ remedy, subject }) => [subject, /`(.*)`/.exec(remedy)?.[1]]);

const [plain, secure] = [
  [`the web sites at ${PUBLIC}:80 (p/web)`, 'rackwatch init --site http://NAME'],
  [`the web sites at ${PUBLIC}:443 (p/web)`, 'rackwatch init --site https://NAME'],
];

test.each<[string, Setup, unknown[]]>([
  ['a derived probe only sees the default site', {}, [plain, secure]],
  ['a site probe covers its own port', { results: [site] }, [plain]],
  ['a failing one too', { results: [{ ...site, failure: { step: 'status', reason: 'returns 502' } }] }, [plain]],
  ['and one at the address of the instance', { results: [{ ...site, address: INNER }] }, [plain]],
  ['but not one that goes elsewhere', { results: [{ ...site, address: '198.51.100.1' }] }, [plain, secure]],
  ['nor one that only connects', { results: [{ ...site, protocol: 'tcp' }] }, [plain, secure]],
  ['an excluded port is not listed', { selection: { exclude_targets: ['*:80'] } }, [secure]],
])('%s', (_, setup, items) => expect(unmonitored(setup)).toEqual(items));

test('on a server whose API is not on the network, a probe of loopback covers a port on all addresses', () => {
  const proxies = [{ device: 'web', address: '0.0.0.0', listen: [[443, 443]], target: [[443, 443]], isNat: false }];
  const setup = { forwards: [], instances: [{ ...guest('web', INNER), proxies }] };
  expect(unmonitored({ ...setup, results: [] })).toHaveLength(1);
  expect(unmonitored({ ...setup, results: [{ ...site, address: '127.0.0.1' }] })).toEqual([]);
});
