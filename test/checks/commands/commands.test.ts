import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { withCommand } from '../../../src/checks/framework/commands.ts';
import type { Finding } from '../../../src/checks/framework/finding.ts';
import { faults, faultsByName } from '../../../src/checks/index.ts';
import { thingOf } from '../../../src/model/things.ts';
import { instance, lxd } from '../../verdict/small-cluster.ts';
import { inputOf } from '../judging.ts';
import { clearFlags } from './ceph.ts';
import { instanceCases, moveBack } from './instances.ts';
import { failedBoot, pendingPeer, restoreMember } from './members.ts';

const casesByName = { clearFlags, failedBoot, instanceCases, moveBack, pendingPeer, restoreMember };
const labs = ['labs/ceph/values', 'labs/lxd/single', 'system/incus/cluster'];
const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

test('a lab runs the command of each fault', () => {
  const calls = labs.flatMap((lab) => read(`${lab}.test.ts`).match(/testCommands\(.*/g) ?? []).join('\n');
  const inLabs = Object.entries(casesByName)
    .filter(([name]) => calls.includes(name))
    .flatMap(([, cases]) => [cases].flat().flatMap((one) => one.faults));
  const inSiteLab = read('support/labs/site-outages.ts').match(/(?<=the command of )\w+(?= repairs it)/g) ?? [];
  const withCommands = faults.filter(({ command }) => command).map(({ name }) => name);
  expect(withCommands.toSorted()).toEqual([...new Set([...inLabs, ...inSiteLab])].toSorted());
});

function commandOf(check: string, finding: Partial<Finding>, facts: object): string | undefined {
  const definition = faultsByName.get(check) ?? expect.unreachable();
  return withCommand(finding as Finding, definition, inputOf(lxd(facts))).command;
}

const crashed = { state: 'stopped', stopReason: 'itself' };
const machine = { kind: 'virtual-machine' };

test.each([
  ['InstanceDown', 'lxd', { state: 'stopped' }, 'lxc console web --show-log; lxc start web'],
  ['InstanceDown', 'lxd', crashed, 'lxc console web --show-log; lxc start web'],
  ['InstanceDown', 'lxd', { ...crashed, ...machine }, 'lxc info web --show-log; lxc start web'],
  ['InstanceDown', 'incus', { ...crashed, ...machine }, 'incus console web --show-log; incus start web'],
  ['InstanceDown', 'lxd', { state: 'frozen' }, 'lxc start web'],
  ['InstanceRestartLoop', 'lxd', machine, 'lxc info web --show-log'],
  ['InstanceDisplaced', 'lxd', machine, 'lxc stop web && lxc move web --target b; lxc start web'],
  ['InstanceDisplaced', 'lxd', { isEphemeral: true }, undefined],
  ['InstanceDisplaced', 'lxd', { startProtected: true }, undefined],
  ['InstanceDisplaced', 'lxd', { state: 'frozen' }, undefined],
])('%s on %s for %j suggests %s', (check, server, more, expected) => {
  const finding = { subject: thingOf('instance', 'default', 'web'), name: 'default/web', labels: { origin: 'b' } };
  const instances = [instance('web', 'a', { project: 'default', ...more })];
  expect(commandOf(check, finding, { server, instances })).toBe(expected);
});

test.each([
  [true, 'a', 'lxc network show net --target a --project p'],
  [true, undefined, 'lxc network show net --project p'],
  [false, 'a', 'lxc network show net --project p'],
  [true, '--all', undefined],
])('with clustered %s and the member %s, the command is %s', (clustered, member, expected) => {
  const finding = { subject: thingOf('network', 'p', 'net'), labels: { project: 'p', network: 'net', member } };
  expect(commandOf('NetworkUnavailable', finding, { clustered })).toBe(expected);
});
