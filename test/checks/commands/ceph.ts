import { join } from 'node:path';
import { expect } from 'vitest';
import { requiredCapabilities } from '../../../src/protocols/ceph-monitor/commands.ts';
import { adminSockets, cephCommand, cephConf, cephJson, managerUrls } from '../../support/labs/ceph.ts';
import { run } from '../../support/labs/lab.ts';
import type { CommandCase, CommandLab } from './case.ts';

const keyring = join(adminSockets, 'cards.keyring');

/** Only the monitors name the flags that pause Ceph. */
export const cephWithKey: CommandLab = {
  prepare: () => cephCommand('auth', 'get-or-create', 'client.rackwatch', 'mon', requiredCapabilities, '-o', keyring),
  sources: () => ({ ceph: { managers: Object.values(managerUrls), conf: cephConf, monitor_keyring: keyring } }),
  shell: (line) => run('bash', ['-c', line], { env: { CEPH_CONF: cephConf } }),
};

const readFlags = async () => (await cephJson<{ flags_set: string[] }>('osd', 'dump')).flags_set;

export const clearFlags: CommandCase<CommandLab> = {
  title: 'CephPaused and CephFlagLeftSet clear their flag',
  faults: ['CephPaused', 'CephFlagLeftSet'],
  async play({ shell }, cards) {
    const before = await readFlags();
    for (const [fault, flag] of [
      ['CephPaused', 'pause'],
      ['CephFlagLeftSet', 'noout'],
    ] as const) {
      await cephCommand('osd', 'set', flag);
      await shell(await cards.commandOf(fault, flag));
      expect(await readFlags()).toEqual(before);
    }
  },
};
