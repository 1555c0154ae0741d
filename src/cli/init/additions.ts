import { isMap, isSeq, parseDocument } from 'yaml';
import { matchesWildcard } from '../../protocols/wildcard.ts';
import { hasAccessKeys } from '../../sources/frr/config.ts';
import { printable } from '../printable.ts';
import type { ConfiguredSources } from './configured-sources.ts';
import type { Prompt } from './prompt.ts';
import { type BridgeResolver, type Discovery, listNewProbes, lxdKeys } from './render.ts';

/** Entries for a list of a source that is already configured. */
export interface Addition {
  readonly path: readonly string[];
  readonly entries: readonly (
    | string
    | { readonly device: string }
    | { readonly member: string }
    | { readonly name: string }
    | { readonly from: string }
    | BridgeResolver
  )[];
}

function nameOf(entry: Addition['entries'][number]): string {
  if (typeof entry === 'string') return entry;
  if ('device' in entry) return entry.device;
  if ('from' in entry) return entry.from;
  if ('servers' in entry) return entry.servers[0].name;
  return 'member' in entry ? entry.member : entry.name;
}

/** It asks, because the user may have removed the entries on purpose. */
export async function offerAdditions(additions: readonly Addition[], prompt: Prompt): Promise<readonly Addition[]> {
  const accepted: Addition[] = [];
  for (const addition of additions.filter(({ entries }) => entries.length > 0)) {
    const question = `Add ${printable(addition.entries.map(nameOf).join(', '))} to ${addition.path.join('.')}`;
    if (!/^no?$/i.test(await prompt.ask(question, 'yes'))) accepted.push(addition);
  }
  return accepted;
}

/** The entries that an earlier run has missed. */
export function listAdditions(oldText: string, { ceph, links, lxd, nodes, ovn }: Discovery): readonly Addition[] {
  const document = parseDocument(oldText);
  const compare = (source: string, key: string, found: Addition['entries']) => {
    const path = ['sources', source, key];
    const list = document.getIn(path);
    const names: readonly string[] = isSeq(list) ? list.toJS(document).map(nameOf) : [];
    const isEditable = isMap(document.getIn(['sources', source])) && (list === undefined || names.length > 0);
    const entries = isEditable
      ? found.filter((entry) => !names.some((name) => matchesWildcard(name, nameOf(entry))))
      : [];
    return { path, entries, names, isSubset: names.every((name) => found.includes(name)) };
  };
  // A list with other entries was written by hand, and may have the same servers under other names.
  const ofServers = (...lists: readonly ReturnType<typeof compare>[]) =>
    lists[0]?.names.length && lists.every(({ isSubset }) => isSubset) ? lists : [];
  const monitors = document.hasIn(['sources', 'ceph', 'conf']) ? [] : ceph.monitors;
  const exporters = compare('ceph', 'exporters', ceph.exporters);
  return [
    compare(lxd.server, 'links', links),
    ...ofServers(compare('ceph', 'managers', ceph.managers), compare('ceph', 'monitors', monitors)),
    ...(exporters.isSubset ? [exporters] : []),
    ...ofServers(compare('ovn', 'northbound', ovn.northbound), compare('ovn', 'southbound', ovn.southbound)),
    compare(
      'node',
      'targets',
      nodes.filter(({ url }) => !oldText.includes(url)),
    ),
  ];
}

/** The routers, BMCs, sites and resolvers for configured sources. The user has already agreed to them. */
export function listTestedAdditions(discovery: Discovery, old: ConfiguredSources): readonly Addition[] {
  const { newBmcs, newResolvers = [], newRouters } = discovery;
  const newProbes = listNewProbes(discovery);
  const additions: Addition[] = [];
  if (old.frr && newRouters) {
    // An `lxd` key of the source that only has a login replaces the cluster's connection.
    const access = newRouters.needsAccess && hasAccessKeys(old.frr.lxd) ? lxdKeys(discovery) : {};
    const entries = newRouters.routers.map(({ lxd, name }) => ({ name, lxd: { ...lxd, ...access } }));
    additions.push({ path: ['sources', 'frr', 'routers'], entries });
  }
  if (old.bmc && newBmcs) additions.push({ path: ['sources', 'bmc', 'targets'], entries: newBmcs.targets });
  if (old.probes && newProbes.length > 0)
    additions.push({ path: ['sources', 'probes', 'targets'], entries: newProbes });
  if (old.dns && newResolvers.length > 0)
    additions.push({ path: ['sources', 'dns', 'resolvers'], entries: newResolvers });
  return additions;
}
