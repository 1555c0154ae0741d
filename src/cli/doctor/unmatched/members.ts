import { knownList } from '../../../insights/known-list.ts';
import { cephFacts } from '../../../sources/ceph/facts.ts';
import { lxdFacts } from '../../../sources/lxd/facts.ts';
import { ovnFacts } from '../../../sources/ovn/facts.ts';
import type { DoctorInput } from '../input.ts';
import { type UnmatchedLine, unmatched } from './line.ts';

/** Configured member names that do not exist in LXD or Incus, and host names that do not exist in Ceph or OVN. */
export function unmatchedMembers({ config, facts }: DoctorInput): readonly UnmatchedLine[] {
  const members = knownList(facts, lxdFacts, 'members')?.map(({ name }) => name);
  if (!members) return [];
  const keys = Object.keys(config.members).map((name) => ({ path: `members.${name}`, value: name }));
  const unknown = [...keys, ...referencesIn(config)].filter(({ value }) => !members.includes(value));
  return [
    ...unknown.map(({ path, value }) => unmatched(path, value, 'no member has this name', members)),
    ...unmatchedHosts(config.members, facts),
  ];
}

interface Reference {
  readonly path: string;
  readonly value: string;
}

function referencesIn({ insights, sources }: DoctorInput['config']): readonly Reference[] {
  const { survival } = insights as Readonly<Record<string, unknown>>;
  const { servers = {} } = (typeof survival === 'object' ? survival : {}) as { servers?: Record<string, string> };
  return [
    ...findMemberKeys(sources, 'sources'),
    ...findMemberKeys(insights, 'insights'),
    ...Object.entries(servers).map(([server, value]) => ({ path: `insights.survival.servers.${server}`, value })),
  ];
}

/** BMCs of a fleet may belong to servers outside the cluster. */
const FLEET = 'sources.bmc.fleet';

function findMemberKeys(value: unknown, path: string): readonly Reference[] {
  if (typeof value !== 'object' || value === null || path === FLEET) return [];
  return Object.entries(value).flatMap(([key, child]) =>
    key === 'member' && typeof child === 'string' && child !== ''
      ? [{ path: `${path}.member`, value: child }]
      : findMemberKeys(child, `${path}.${key}`),
  );
}

function unmatchedHosts(members: DoctorInput['config']['members'], facts: DoctorInput['facts']) {
  const ceph = facts.of(cephFacts).flatMap((target) => {
    const { mgrs = [], mons, osds } = target.facts;
    return osds ? [...osds, ...mgrs, ...(mons?.mons ?? [])].map(({ host }) => host ?? '') : [];
  });
  const chassis = (knownList(facts, ovnFacts, 'chassis') ?? []).flatMap(({ chassis, hostname = '' }) => [
    chassis,
    hostname,
  ]);
  const hostNames = { ceph_host: ['no host of Ceph', ceph], chassis: ['no chassis of OVN', chassis] } as const;
  return Object.entries(members).flatMap(([member, aliases]) =>
    Object.entries(hostNames).flatMap(([key, [subject, names]]) => {
      const value = aliases[key];
      const known = names.filter((name) => name !== '');
      if (value === undefined || known.length === 0 || known.includes(value)) return [];
      return [unmatched(`members.${member}.${key}`, value, `${subject} has this name`, known)];
    }),
  );
}
