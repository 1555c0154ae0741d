import type { FactsView } from '../../engine/insight.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { knownInstances } from '../instances/index-of-instances.ts';
import type { Remembered } from '../inventories/things.ts';
import { knownList } from '../known-list.ts';
import { oncePerView } from '../once-per-view.ts';

/* These choose words and layouts, so they do not change while the server is silent. No state may depend on them. */

/** A standalone server, or a cluster of one. */
export function isSingleServer({ facts, remembered }: { facts: FactsView; remembered?: Remembered }): boolean {
  return (knownList(facts, lxdFacts, 'members')?.length ?? new Set(remembered?.('member')).size) === 1;
}

/** Whether the name of the project `default` distinguishes no instances and no networks. */
export const hasOnlyDefaultProject = oncePerView((facts): boolean =>
  [...(knownInstances(facts) ?? []), ...(knownList(facts, lxdFacts, 'networks') ?? [])].every(
    ({ project }) => project === 'default',
  ),
);

/** LXD and Incus have the target `cluster` on a standalone server too. */
export const titleOnSingleServer = (source: string, target: string): string =>
  target === 'cluster' && ['lxd', 'incus'].includes(source) ? 'API' : target;
