import { join } from 'node:path';
import { SERVICE_FOLDER } from '../../config/state-location.ts';
import { bracketIPv6 } from '../../engine/brackets.ts';
import { shellWord } from '../../engine/shell-word.ts';
import { requiredCapabilities } from '../../protocols/ceph-monitor/commands.ts';
import { sudo } from '../suggest-command.ts';
import { MANAGER_PORT } from './discover-ceph.ts';
import type { FoundLxd } from './discover-lxd.ts';
import { defaultOvnKeys, microovnKeys, ovnKeyNames, ovnKeyParts } from './ovn-keys.ts';

const ENABLE_MODULE = 'mgr module enable prometheus';

/** The commands of the platform that make a manager of Ceph answer. Sentences end with a colon. */
export function enableCephMetrics({ cephInstances, members, platform, server }: FoundLxd): readonly string[] {
  if (platform === 'MicroCloud') return ['On a member, run:', `  sudo microceph.ceph ${ENABLE_MODULE}`];
  const managers = cephInstances.filter(({ name }) => /^ceph-(central|mgr|mon)/.test(name));
  const [first] = managers;
  if (!first) return ['On a Ceph host, run (with cephadm, in cephadm shell):', `  sudo ceph ${ENABLE_MODULE}`];
  const client = server === 'incus' ? 'incus' : 'lxc';
  const instanceOf = ({ name, project }: typeof first) => `--project ${shellWord(project)} ${shellWord(name)}`;
  const forwardings = managers.flatMap((instance) => {
    const { host } = members.find(({ name }) => name === instance.location || members.length === 1) ?? {};
    const addresses = `${shellWord(`listen=tcp:${bracketIPv6(host ?? '')}:${MANAGER_PORT}`)} connect=tcp:127.0.0.1:${MANAGER_PORT}`;
    return host ? [`  ${client} config device add ${instanceOf(instance)} metrics proxy ${addresses}`] : [];
  });
  return [
    'Enable the module, and forward its port from the members to the Ceph instances:',
    `  ${client} exec ${instanceOf(first)} -- ceph ${ENABLE_MODULE}`,
    ...forwardings,
  ];
}

/** The commands of the platform that copy a client certificate of OVN into the folder of the configuration. */
export function copyOvnKeys({ members, ovnKeys, platform, server }: FoundLxd, folder: string): readonly string[] {
  const serverKeys = { authority: 'ca_cert', certificate: 'client_cert', key_file: 'client_key' };
  const files = platform === 'MicroCloud' ? microovnKeys() : defaultOvnKeys;
  const login = members[0]?.host === undefined ? '' : `ssh ${shellWord(members[0].host)} `;
  const isInConfig = ovnKeys !== undefined || platform === 'IncusOS';
  const commands = ovnKeyParts.map((part) => {
    const read = isInConfig
      ? `${server === 'incus' ? 'incus' : 'lxc'} config get network.ovn.${serverKeys[part]}`
      : `${login}sudo cat ${files[part]}`;
    const destination = shellWord(join(folder, ovnKeyNames[part]));
    return `  ${read} | ${folder === SERVICE_FOLDER ? sudo : ''}install -m 640 /dev/stdin ${destination}`;
  });
  return ['Copy the OVN keys from a member. Note that they also give write access to OVN:', ...commands];
}

/** The command that prints a read-only key, on a Ceph host. */
export function createCephKey({ platform }: FoundLxd, user = 'client.rackwatch'): string {
  const client = platform === 'MicroCloud' ? 'microceph.ceph' : 'ceph';
  return `  sudo ${client} auth get-or-create-key ${shellWord(user)} mon '${requiredCapabilities}'`;
}

export const BMC_USER = 'monitor';

/** Privilege 2 is USER, which can only read. Most boards have their network on channel 1. */
export const createBmcUser = [
  'To create a read-only BMC user, run this on each server. Replace 5 with an ID that is free in the list:',
  '  sudo ipmitool user list 1',
  `  sudo ipmitool user set name 5 ${BMC_USER}`,
  '  sudo ipmitool user set password 5',
  '  sudo ipmitool channel setaccess 1 5 ipmi=on privilege=2',
  '  sudo ipmitool user enable 5',
];
