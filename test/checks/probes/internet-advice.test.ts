import { expect, test } from 'vitest';
import { adviseOnWayOut } from '../../../src/checks/probes/internet-advice.ts';
import type { InternetResult } from '../../../src/sources/probes/facts.ts';
import { viewOf } from '../../insights/targets.ts';
import { guest, network } from '../../verdict/guests.ts';
import { lxd } from '../../verdict/small-cluster.ts';

const gateway = { name: '_gateway.incus', address: '10.94.0.1' };
const server = { project: '', name: 'n', member: 'a', role: 'resolver', gateway };

function advise(failure: string, { device = {}, settings = {}, isDnsCorrect = undefined as boolean | undefined } = {}) {
  const dnsmasq = { target: 'n', facts: { server, isCorrectByDomain: new Map([[gateway.name, isDnsCorrect]]) } };
  const facts = viewOf({
    ...lxd({ instances: [guest('db', '10.94.0.3', device)], networks: [network({}, settings)] }),
    dns: isDnsCorrect === undefined ? [] : [dnsmasq],
  });
  return adviseOnWayOut([{ instance: 'p/db', results: [{ failure }] } as unknown as InternetResult], facts);
}

test('the hint names the ACLs that the key can see', () => {
  const acl = { 'security.acls': 'web' };
  const named = { hint: 'The ACL web may block the traffic' };
  expect([advise('connect', { device: acl }), advise('connect', { settings: acl })]).toEqual([named, named]);
  expect(advise('connect')).toEqual({});
});

test.each([
  [true, 'The dnsmasq of the bridge answers rackwatch', /^Check that the server's firewall allows DNS/],
  [false, undefined, /dnsmasq, and that the server's firewall allows DNS/],
  [undefined, undefined, /dnsmasq, and that the server's firewall allows DNS/],
])('without names, the firewall comes first if dnsmasq answers: %s', (isDnsCorrect, hint, action) => {
  expect(advise('resolve', { isDnsCorrect })).toEqual({ hint, action: expect.stringMatching(action) });
});
