import type { FactsView } from '../../engine/insight.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { knownInstances } from '../instances/index-of-instances.ts';
import type { Remembered } from '../inventories/things.ts';
import { knownList } from '../known-list.ts';
import { oncePerView } from '../once-per-view.ts';

/*
 * Only for wording and layout, never for deciding a state. Uses the last known members, so texts stay the same during
 * an outage.
 */

/** A standalone server, or a cluster of one. */
export function isSingleServer({ facts, remembered }: { facts: FactsView; remembered?: Remembered }): boolean {
  return (knownList(facts, lxdFacts, 'members')?.length ?? new Set(remembered?.('member')).size) === 1;
}

/** Whether all instances and networks are in the `default` project, so that texts can omit the project. */
export const hasOnlyDefaultProject = oncePerView((facts): boolean =>
  [...(knownInstances(facts) ?? []), ...(knownList(facts, lxdFacts, 'networks') ?? [])].every(
    ({ project }) => project === 'default',
  ),
);

/** LXD and Incus have the target `cluster` on a standalone server too. */
export const titleOnSingleServer = (source: string, target: string): string =>
  target === 'cluster' && ['lxd', 'incus'].includes(source) ? 'API' : target;
