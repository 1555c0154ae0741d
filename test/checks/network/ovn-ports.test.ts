import { expect, test } from 'vitest';
import { instance, lxd } from '../../preflight/asking.ts';
import { findingsOf } from '../judging.ts';

/** LXD reports the instance on the member a, whose address is also `a`. */
function isReported({ address = '10.9.9.9', boundOn = 'a', location = 'a', runsOn = ['a'], up = true }): boolean {
  const instances = runsOn.map((member) => instance(`www-${member}`, member, { uuid: 'u' }));
  const binding = { chassis: 'sys-1', member: boundOn };
  const ports = [{ network: 'lxd-net2', instanceUuid: 'u', device: 'eth0', state: 'up', location, ...binding }];
  return findingsOf({
    lxd: lxd({ instances }).map((target) => ({ ...target, up })),
    ovn: [{ facts: { ports, chassis: [{ ...binding, encapAddresses: [address] }] } }],
  }).some(({ check }) => check === 'OvnPortMisplaced');
}

test.each([
  ['its member was renamed', { location: 'old' }],
  ['two members have swapped their names', { location: 'b' }],
  ['its member has taken the host name of another', { boundOn: 'b', location: 'b', address: 'a' }],
  ['the list of instances is older than a rename', { location: 'old', runsOn: ['old'] }],
  ['LXD is unread after a rename', { location: 'b', up: false }],
  ['its instance has moved while LXD is unread', { boundOn: 'b', location: 'b', up: false }],
  ['a backup with the same UUID runs elsewhere', { runsOn: ['a', 'b'] }],
])('a port is not misplaced if %s', (_, situation) => {
  expect(isReported(situation)).toBe(false);
});

test.each(['a', 'b', 'old', 'none'])('a port on the wrong member is found if OVN has the location %s', (location) => {
  expect(isReported({ boundOn: 'b', location })).toBe(true);
});

test.each([
  ['its binding is up', {}, ['the port eth0 of default/www is not installed by ovn-controller']],
  ['its binding is down', { state: 'down' }, ['the port eth0 of default/www is down']],
  ['it is still bound on the source of a migration', { chassis: 'sys-2' }, []],
  ['it is another port of the instance', { device: 'eth1' }, []],
])('an interface without ovn-installed, if %s', (_, change, texts) => {
  const port = { network: 'incus-net2', instanceUuid: 'u', device: 'eth0' };
  const vswitch = { member: 'a', systemId: 'sys-1', failedInterfaces: [], uplinks: [], uninstalledPorts: [port] };
  const findings = findingsOf({
    lxd: lxd({ instances: [instance('www', 'a', { project: 'default', uuid: 'u' })] }),
    ovn: [
      { facts: { ports: [{ ...port, state: 'up', location: 'a', member: 'a', chassis: 'sys-1', ...change }] } },
      { target: 'a', facts: { vswitch } },
    ],
  });
  expect(findings.filter(({ check }) => check === 'OvnPortDown').map(({ text }) => text)).toEqual(texts);
});
