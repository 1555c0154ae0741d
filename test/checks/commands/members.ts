import { mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { thingOf } from '../../../src/model/things.ts';
import { run, until } from '../../support/labs/lab.ts';
import type { Cards, CommandCase } from './case.ts';
import type { ServerLab } from './servers.ts';

const addPort = (namespace: string) => run('ip', ['-n', namespace, 'link', 'add', 'card0', 'type', 'veth']);
const deletePort = (namespace: string) => run('ip', ['-n', namespace, 'link', 'delete', 'card0']);

/** A member that has just started answers before the others forward requests to it. */
const retry = (lab: ServerLab, line: string) =>
  until(() => lab.shell(line).then((output) => ({ output })), { what: `${line} succeeds` });

/** Creates a pool and a network, both named `card`. @returns the directory and the namespace of the faulty server */
async function createPoolAndNetwork({ client, folder, members, namespaces, shell }: ServerLab) {
  const sourceOf = (namespace: string) => join(folder, `card-${namespace}`);
  for (const [index, namespace] of namespaces.entries()) {
    const target = members[index] ? `--target ${members[index]}` : '';
    mkdirSync(sourceOf(namespace));
    await addPort(namespace);
    await shell(`${client} storage create card dir source=${sourceOf(namespace)} ${target}`);
    await shell(`${client} network create card --type physical parent=card0 ${target}`);
  }
  if (members.length > 0)
    await shell(`${client} storage create card dir && ${client} network create card --type physical`);
  const namespace = namespaces[1] ?? namespaces[0] ?? '';
  return { namespace, source: sourceOf(namespace) };
}

/** The labs have no driver with a management API, so this only shows which member the command asks. */
async function expectPoolOfMember(lab: ServerLab, cards: Cards): Promise<void> {
  const [, member = 'server'] = lab.members;
  const labels = { pool: 'card' };
  const ofShared = await cards.commandIf('StoragePoolUnmanageable', { subject: thingOf('pool', 'card'), labels });
  const subject = thingOf('pool', member, 'card');
  const ofLocal = await cards.commandIf('StoragePoolUnmanageable', { subject, labels, member });
  for (const command of [ofShared, ofLocal]) expect(await lab.shell(command)).toMatch(/name: card\n.*space used/);
  await lab.kill();
  await expect(lab.shell(ofLocal)).rejects.toThrow();
}

export const failedBoot: CommandCase<ServerLab> = {
  title: 'a pool and a network that are missing on one server are shown as unavailable',
  faults: ['StoragePoolUnavailable', 'StoragePoolUnmanageable', 'NetworkUnavailable', 'ServerWarningActive'],
  async play(lab, cards) {
    const { namespace, source } = await createPoolAndNetwork(lab);
    await expectPoolOfMember(lab, cards);
    renameSync(source, `${source}.away`);
    await deletePort(namespace);
    await lab.start();
    const outputOf = async (...finding: Parameters<Cards['commandOf']>) =>
      (await retry(lab, await cards.commandOf(...finding))).output;
    expect(await outputOf('StoragePoolUnavailable', 'card')).toContain('status: Unavailable');
    expect(await outputOf('NetworkUnavailable', 'card')).toContain('status: Unavailable');
    expect(await outputOf('ServerWarningActive', 'Network unavailable')).toContain('Network unavailable');

    renameSync(`${source}.away`, source);
    await addPort(namespace);
    await retry(lab, `${lab.client} network delete card`);
    await retry(lab, `${lab.client} storage delete card`);
    for (const one of lab.namespaces) await deletePort(one);
    rmSync(source, { recursive: true, force: true });
  },
};

/** Healing needs remote storage. It leaves the member evacuated, like this test. */
export const restoreMember: CommandCase<ServerLab> = {
  title: 'MemberHealedAway restores the member',
  faults: ['MemberHealedAway'],
  async play({ client, shell }, cards) {
    const status = () => shell(`${client} cluster show m3`);
    await shell(`${client} cluster evacuate m3 --action stop --force`);
    expect(await status()).toContain('status: Evacuated');
    const command = await cards.commandIf('MemberHealedAway', { subject: thingOf('server', 'm3'), member: 'm3' });
    await shell(`echo yes | ${command}`);
    expect(await status()).toContain('status: Online');
  },
};

/** The lab has an OVN network `net1`, whose peer `there` lacks its counterpart. */
export const pendingPeer: CommandCase<ServerLab> = {
  title: 'NetworkPeerDown lists the peer with its state',
  faults: ['NetworkPeerDown'],
  async play({ shell }, cards) {
    expect(await shell(await cards.commandOf('NetworkPeerDown', 'net1 there'))).toMatch(/there .* PENDING/);
  },
};
