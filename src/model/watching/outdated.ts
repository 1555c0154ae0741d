import type { ClusterValues } from '../../config/cluster-values.ts';
import { reportedServerIn } from '../../engine/errors.ts';
import type { FactsView } from '../../engine/insight.ts';
import type { TargetView } from '../../engine/target.ts';
import { thingId } from '../things.ts';
import { type AddressOwners, findOutdatedAddresses } from './outdated/addresses.ts';
import { findOutdatedMemberNames } from './outdated/member-names.ts';
import { findOutdatedRoleSettings } from './outdated/roles.ts';
import type { OutdatedSetting } from './outdated/setting.ts';

/**
 * The settings that are outdated after a change in the cluster. A setting is only reported if its replacement is seen
 * to work.
 */
export function findOutdatedSettings(
  facts: FactsView,
  views: readonly TargetView[],
  values: ClusterValues,
  owners: AddressOwners,
): readonly OutdatedSetting[] {
  const found = [
    ...findOutdatedServer(views),
    ...findOutdatedRoleSettings(facts, values.roles),
    ...findOutdatedMemberNames(facts, values),
    ...findOutdatedAddresses(facts, values, owners),
  ];
  // One list can have both an old name and an old address.
  const byKey = Map.groupBy(found, ({ key }) => key);
  return Array.from(byKey, ([key, ofKey]) => ({
    key,
    changes: ofKey.flatMap(({ changes }) => changes),
    things: ofKey.flatMap(({ things }) => things),
  }));
}

/** `Incus` if the target is configured as LXD and has answered as Incus, or the other way round. */
export function otherServerOf({ lastCycle }: TargetView): string | undefined {
  const failure = lastCycle?.outcomes.find((outcome) => outcome.failure?.code === 'unsupported')?.failure;
  const server = reportedServerIn(failure?.message ?? '');
  return server && { lxd: 'LXD', incus: 'Incus' }[server];
}

function findOutdatedServer(views: readonly TargetView[]): readonly OutdatedSetting[] {
  const migrated = views.find((view) => view.target === 'cluster' && otherServerOf(view));
  if (!migrated) return [];
  const { source } = migrated;
  return [
    {
      key: `sources.${source}`,
      changes: [`the server now runs ${otherServerOf(migrated)}`],
      things: views.filter((view) => view.source === source).map(({ target }) => thingId('target', source, target)),
    },
  ];
}
