import { isMap, isSeq, parseDocument } from 'yaml';
import { matchesWildcard } from '../../protocols/wildcard.ts';
import { printable } from '../printable.ts';
import type { Prompt } from './prompt.ts';
import type { Discovery } from './render.ts';

/** Entries for a list of a source that is already configured. */
export interface Addition {
  readonly path: readonly string[];
  readonly entries: readonly (string | { readonly device: string } | { readonly member: string })[];
}

function nameOf(entry: Addition['entries'][number]): string {
  if (typeof entry === 'string') return entry;
  return 'device' in entry ? entry.device : entry.member;
}

/** Finds the entries that an earlier run has missed. It asks, because the user may have removed them on purpose. */
export async function offerAdditions(
  oldText: string,
  discovery: Discovery,
  prompt: Prompt,
): Promise<readonly Addition[]> {
  const accepted: Addition[] = [];
  for (const addition of listAdditions(oldText, discovery)) {
    const question = `Add ${printable(addition.entries.map(nameOf).join(', '))} to ${addition.path.join('.')}`;
    if (!/^no?$/i.test(await prompt.ask(question, 'yes'))) accepted.push(addition);
  }
  return accepted;
}

function listAdditions(oldText: string, { ceph, links, lxd, nodes, ovn }: Discovery): readonly Addition[] {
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
  return [
    compare(lxd.server, 'links', links),
    ...ofServers(compare('ceph', 'managers', ceph.managers), compare('ceph', 'monitors', monitors)),
    ...ofServers(compare('ovn', 'northbound', ovn.northbound), compare('ovn', 'southbound', ovn.southbound)),
    compare(
      'node',
      'targets',
      nodes.filter(({ url }) => !oldText.includes(url)),
    ),
  ].filter(({ entries }) => entries.length > 0);
}
