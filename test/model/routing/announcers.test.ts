import { expect, test } from 'vitest';
import { mayHostsAnnounce } from '../../../src/model/routing/announcers.ts';
import { viewOf } from '../../insights/targets.ts';

const provider = { vrf: 'default', name: '192.0.2.1', role: 'transit' };
/** A session that is not established yet, so the host name of the peer is unknown. */
const pending = (name: string, more: object = {}) => ({ vrf: 'default', name, role: 'internal', ...more });
const instances = [{ project: 'p', name: 'r2', nics: [{ addresses: ['10.0.0.2'] }] }];

interface Router {
  readonly peers?: readonly object[];
  readonly exchangedFamilies?: ReadonlySet<string>;
  readonly dynamicPeers?: ReadonlySet<string>;
}

test.each<[what: string, router: Router, expected: boolean]>([
  ['the address of a router', { peers: [pending('10.0.0.2')] }, false],
  ['the name of a router as description', { peers: [pending('10.9.0.2', { description: 'r2' })] }, false],
  ['another address', { peers: [pending('10.0.0.11')] }, true],
  ['a provider that was removed', { exchangedFamilies: new Set(['default 192.0.2.9 ipv4/unicast']) }, false],
  ['a host that has left its listen range', { dynamicPeers: new Set(['default 10.0.0.11']) }, true],
  ['a router that has left its listen range', { dynamicPeers: new Set(['default 10.0.0.2']) }, false],
])('whether a host may announce routes to a router with a peer: %s', (_what, { peers = [], ...facts }, expected) => {
  const frr = [
    { target: 'r1', facts: { peers: [provider, ...peers], ...facts } },
    { target: 'r2', facts: {} },
  ];
  expect(mayHostsAnnounce(viewOf({ frr, lxd: [{ facts: { instances } }] }))).toBe(expected);
});
