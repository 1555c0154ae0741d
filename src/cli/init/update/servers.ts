import { normalizeHost } from '../../../protocols/address.ts';
import { listMemberHosts } from '../member-hosts.ts';
import { type Address, acceptsConnections, pairSimilar, parseAddress, resolveHost, withHost } from './addresses.ts';
import type { UpdateInput } from './input.ts';
import { findMemberAt } from './members.ts';
import { type Change, listPathOf, type Setting, valuesAt } from './settings.ts';

/** A list in the configuration whose entries don't name their member. */
interface ServerList {
  readonly key: string;
  /** The servers that the cluster reports. */
  readonly reported: readonly string[];
  /** Whether `reported` includes the servers that are down. */
  readonly isComplete?: boolean;
  /** Whether a reported server works even if it refuses connections, as a standby manager does since Ceph 18.2. */
  readonly mayRefuse?: boolean;
}

/** Finds the Ceph and OVN servers that the cluster no longer has, and the working ones that the file lacks. */
export async function findMovedServers(input: UpdateInput): Promise<readonly Change[]> {
  const { ceph, ovn } = input.discovery;
  const hasMonitorMap = ceph.addresses.length > 0 && ceph.monitors.length > 0;
  const lists: readonly ServerList[] = [
    { key: 'sources.ceph.managers', reported: ceph.managers, mayRefuse: true },
    { key: 'sources.ceph.monitors', reported: ceph.monitors, isComplete: hasMonitorMap },
    { key: 'sources.ceph.exporters', reported: [] },
    { key: 'sources.ovn.northbound', reported: ovn.northbound },
    { key: 'sources.ovn.southbound', reported: ovn.southbound },
  ];
  return (await Promise.all(lists.map((list) => compareList(list, input)))).flat();
}

interface Entry {
  readonly value: string;
  /** A monitor with a name has one setting for each of its addresses. */
  readonly settings: readonly Setting[];
  readonly address: Address;
}

function listEntries(key: string, { settings }: UpdateInput): readonly Entry[] {
  const byHost = new Map<string, Entry>();
  for (const setting of [...valuesAt(settings, key), ...valuesAt(settings, `${key}.addresses`)]) {
    const { host, ports = [] } = parseAddress(setting.value) ?? {};
    if (host === undefined) continue;
    const earlier = byHost.get(host);
    const address = { host, ports: [...(earlier?.address.ports ?? []), ...ports] };
    byHost.set(host, { value: host, settings: [...(earlier?.settings ?? []), setting], address });
  }
  return [...byHost.values()];
}

async function compareList(list: ServerList, input: UpdateInput): Promise<readonly Change[]> {
  const entries = listEntries(list.key, input);
  const reported = list.reported.flatMap((text) => parseAddress(text)?.host ?? []);
  const isEntryOutdated = await Promise.all(entries.map((entry) => isOutdated(entry, reported, list, input)));
  const outdated = entries.filter((_, index) => isEntryOutdated[index]);
  const [example] = outdated;
  if (!example) return [];
  const machineOf = async (host: string) => (await findMemberAt(host, input)) ?? host;
  const covered = new Set<string>();
  for (const { address } of entries.filter((entry) => !outdated.includes(entry)))
    for (const host of await resolveHost(address.host, input.lookups)) covered.add(await machineOf(host));
  const replacements: string[] = [];
  for (const host of await findWorking(example.address, reported, list, input)) {
    const machine = await machineOf(host);
    if (!covered.has(machine)) replacements.push(host);
    covered.add(machine);
  }
  // A member that is down doesn't report its other addresses, so a silent entry may be one of them.
  const mayBeOfflineMember =
    !list.isComplete && input.discovery.lxd.members.some(({ isOnline, name }) => !isOnline && !covered.has(name));
  return toChanges(mayBeOfflineMember ? [] : outdated, replacements, example);
}

async function isOutdated({ address }: Entry, reported: readonly string[], list: ServerList, input: UpdateInput) {
  const hosts = await resolveHost(address.host, input.lookups);
  if (hosts.some((host) => reported.includes(host))) return false;
  if (!list.isComplete && (await belongsToCluster(hosts, input))) return false;
  return !(await acceptsConnections(address, input.lookups));
}

async function belongsToCluster(hosts: readonly string[], input: UpdateInput): Promise<boolean> {
  const { ceph, lxd } = input.discovery;
  const others = [...lxd.members, ...lxd.cephInstances].flatMap(({ host = '', otherAddresses }) => [
    host,
    ...otherAddresses,
  ]);
  const known = [...others, ...ceph.addresses, ...ceph.monitors].map(normalizeHost);
  return hosts.some((host) => known.includes(host)) || (await findMemberAt(hosts[0] ?? '', input)) !== undefined;
}

/** The hosts that listen on a port of `example`. Hosts that the cluster reports come first. */
async function findWorking(example: Address, reported: readonly string[], list: ServerList, input: UpdateInput) {
  const { access, lxd } = input.discovery;
  const memberHosts = list.isComplete ? [] : [...listMemberHosts(lxd, access.endpoint).values()].flat();
  const hosts = [...new Set([...reported, ...memberHosts])];
  const answers = await Promise.all(hosts.map((host) => acceptsConnections({ ...example, host }, input.lookups)));
  return hosts.filter((host, index) => answers[index] || (list.mayRefuse && reported.includes(host)));
}

/** An outdated entry is left unchanged if there is no replacement for it. */
function toChanges(outdated: readonly Entry[], hosts: readonly string[], example: Entry): readonly Change[] {
  const pairs = pairSimilar(outdated, hosts);
  const changes: Change[] = [];
  for (const [{ settings }, host] of pairs)
    for (const setting of settings) changes.push({ setting, to: withHost(setting.value, host) });
  const [exampleSetting] = example.settings as readonly [Setting];
  const path = listPathOf(exampleSetting).slice(0, 3);
  for (const host of hosts)
    if (![...pairs.values()].includes(host)) changes.push({ path, add: withHost(exampleSetting.value, host) });
  return changes;
}
