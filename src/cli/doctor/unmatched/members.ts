import { listMemberReferences } from '../../../config/cluster-values.ts';
import { knownList } from '../../../model/known-list.ts';
import { cephFacts } from '../../../sources/ceph/facts.ts';
import { lxdFacts } from '../../../sources/lxd/facts.ts';
import { ovnFacts } from '../../../sources/ovn/facts.ts';
import type { DoctorInput } from '../input.ts';
import { type UnmatchedLine, unmatched } from './line.ts';

/** Configured member names that do not exist in LXD or Incus, and host names that do not exist in Ceph or OVN. */
export function unmatchedMembers({ config, facts }: DoctorInput): readonly UnmatchedLine[] {
  const members = knownList(facts, lxdFacts, 'members')?.map(({ name }) => name);
  if (!members) return [];
  const unknown = listMemberReferences(config).filter(({ value }) => !members.includes(value));
  return [
    ...unknown.map(({ path, value }) => unmatched(path, value, 'no member has this name', members)),
    ...misspelledServers(config, members),
    ...unmatchedHosts(config.members, facts),
  ];
}

const withoutNumber = (name: string): string => name.replace(/\d+$/, '');

/**
 * Any other name than that of a member means a host outside the cluster. Preflight then assumes that no reboot stops
 * the host, so likely typos are reported. `node4` beside `node3` is none.
 */
function misspelledServers({ insights }: DoctorInput['config'], members: readonly string[]): readonly UnmatchedLine[] {
  const { survival } = insights as Readonly<Record<string, unknown>>;
  const { servers = {} } = (typeof survival === 'object' ? survival : {}) as { servers?: Record<string, string> };
  return Object.entries(servers)
    .filter(([, value]) => !members.map(withoutNumber).includes(withoutNumber(value)))
    .map(([server, value]) =>
      unmatched(`insights.survival.servers.${server}`, value, 'no member has this name', members),
    )
    .filter((line) => line.did_you_mean !== null);
}

function unmatchedHosts(members: DoctorInput['config']['members'], facts: DoctorInput['facts']) {
  const cephHosts = facts.of(cephFacts).flatMap((target) => {
    const { mgrs = [], mons, osds } = target.facts;
    return osds ? [...osds, ...mgrs, ...(mons?.mons ?? [])].map(({ host }) => host ?? '') : [];
  });
  const chassisNames = (knownList(facts, ovnFacts, 'chassis') ?? []).flatMap(({ chassis, hostname = '' }) => [
    chassis,
    hostname,
  ]);
  const namesByKey = {
    ceph_host: ['no host of Ceph', cephHosts],
    chassis: ['no chassis of OVN', chassisNames],
  } as const;
  return Object.entries(members).flatMap(([member, aliases]) =>
    Object.entries(namesByKey).flatMap(([key, [subject, names]]) => {
      const value = aliases[key];
      const known = names.filter((name) => name !== '');
      if (value === undefined || known.length === 0 || known.includes(value)) return [];
      return [unmatched(`members.${member}.${key}`, value, `${subject} has this name`, known)];
    }),
  );
}
