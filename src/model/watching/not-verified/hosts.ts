import type { FactsView } from '../../../engine/insight.ts';
import { lxdFacts } from '../../../sources/lxd/facts.ts';
import { currentList } from '../../known-list.ts';
import { hostMemories } from '../../members/host-memory.ts';
import { currentLinks, currentUplinks } from '../../network/links.ts';
import { listBlindUplinks } from '../../network/uplinks.ts';
import type { NotVerified } from './item.ts';

const UPGRADE = 'upgrade to Incus 6.0.6, 6.18 or later';

/** What LXD or Incus cannot report about the hosts of its members. */
export function hostsNotVerified(facts: FactsView): readonly NotVerified[] {
  const source = facts.of(lxdFacts)[0]?.source ?? lxdFacts.source;
  const release = facts.of(lxdFacts).find((target) => target.facts.frozenRelease)?.facts.frozenRelease;
  const frozen = release && `${release} never refreshes /1.0/resources`;
  return [
    ...describeFrozen(facts, frozen),
    ...describePorts(facts, frozen),
    ...(frozen && currentList(facts, lxdFacts, 'drives').length > 0
      ? [{ subject: 'the presence of the drives', reason: frozen, remedy: UPGRADE, input: 'drive-list' as const }]
      : []),
    ...describeMemoryCgroups(facts),
    ...describeVirtual(facts),
    ...describeUplinks(facts),
  ].map((entry) => ({ source, ...entry }));
}

type Entry = Omit<NotVerified, 'source'>;

function describeFrozen(facts: FactsView, reason: string | undefined): readonly Entry[] {
  if (reason === undefined) return [];
  const speed: Entry = { subject: 'the speed of the links', reason, remedy: UPGRADE, input: 'host-resources' };
  const memories = [...hostMemories(facts).values()];
  const hasMemory = memories.length > 0 && memories.every(({ usedBytes }) => usedBytes !== undefined);
  return hasMemory ? [speed] : [{ ...speed, subject: 'the used memory of the hosts', input: 'host-memory' }, speed];
}

function describeMemoryCgroups(facts: FactsView): readonly Entry[] {
  const { length } = currentList(facts, lxdFacts, 'withoutMemoryCgroup');
  if (length === 0) return [];
  return [
    {
      subject: `the memory of ${length} ${length === 1 ? 'container' : 'containers'}`,
      reason: 'the server finds no memory cgroup',
      remedy: 'boot the host with cgroup v2 and its memory controller; a Raspberry Pi needs `cgroup_enable=memory`',
      input: 'memory-cgroup',
    },
  ];
}

function describePorts(facts: FactsView, frozenReason: string | undefined): readonly Entry[] {
  const ports = [...currentLinks(facts), ...currentUplinks(facts)].flatMap(({ member, ports: all }) =>
    all.flatMap(({ device, up }) => (up === undefined ? [{ member, device }] : [])),
  );
  if (ports.length === 0) return [];
  const remedy = frozenReason ? UPGRADE : 'use an identity that may read /1.0/resources';
  return [
    {
      subject: `the carrier of ${listDevices(ports)}`,
      reason: `${frozenReason ?? '/1.0/resources does not report it'}; only bonds with LACP show a lost port`,
      remedy: `${remedy}, or monitor the switch and name member and port in the description of its ports`,
      input: 'port-carrier',
    },
  ];
}

function describeVirtual(facts: FactsView): readonly Entry[] {
  const virtual = currentLinks(facts).filter(({ isVirtual }) => isVirtual);
  if (virtual.length === 0) return [];
  return [
    {
      subject: `the carrier of ${listDevices(virtual)}`,
      reason: 'for a device without hardware, the server only reports whether it is enabled',
      remedy: 'add the physical port, bond or VLAN that carries its traffic to `links`',
      input: 'virtual-carrier',
    },
  ];
}

function describeUplinks(facts: FactsView): readonly Entry[] {
  const uplinks = listBlindUplinks(facts);
  if (uplinks.length === 0) return [];
  return [
    {
      subject: `the uplink behind ${listDevices(uplinks)}`,
      reason: 'Open vSwitch only sees a veth, and the Linux bridge behind it was not read',
      remedy: 'enable the collectors `networks` and `local-networks`, or add the bridge to `links`',
      input: 'uplink-carrier',
    },
  ];
}

/** Members with the same devices are listed together: `eth0, eth1 of abydos, langara; eth0 of orilla`. */
function listDevices(devices: readonly { readonly member: string; readonly device: string }[]): string {
  const members = [...Map.groupBy(devices, ({ member }) => member)].map(([member, memberDevices]) => ({
    member,
    names: [...new Set(memberDevices.map(({ device }) => device))].sort().join(', '),
  }));
  return [...Map.groupBy(members, ({ names }) => names)]
    .map(([names, group]) => `${names} of ${group.map(({ member }) => member).join(', ')}`)
    .join('; ');
}
