import type { CheckInput } from '../checks/framework/check.ts';
import { describeOutdated, settingThing } from '../checks/watching/outdated-settings.ts';
import { knownList } from '../model/known-list.ts';
import { thingId } from '../model/things.ts';
import { frrFacts } from '../sources/frr/facts.ts';
import { type Outcome, unknown } from './result.ts';

export const UPDATE_REMEDY = 'run rackwatch init to update the configuration';

/**
 * The settings without which a condition would vanish or rest on a guess: full system disks, tunnels, and the quorums of
 * OVN. The other conditions use what the cluster itself lists, or the actual roles of the peers.
 */
const neededKeys = /^(members|sources\.(lxd|incus|node\..+|ovn\..+))$/;

/** An outdated setting must not turn a no into a yes. */
export function judgeSettings(input: CheckInput): readonly Outcome[] {
  const needed = (input.outdated ?? []).filter(({ key }) => neededKeys.test(key));
  const common = { check: 'ConfigurationOutdated', remedy: UPDATE_REMEDY } as const;
  return [
    ...needed.map((setting) =>
      unknown({ ...common, thing: settingThing(setting).id, text: describeOutdated(setting) }),
    ),
    ...judgeRoles(input),
  ];
}

/** The things that are only silent because of a setting for which `judgeSettings` gives the reason. */
export const listUnread = ({ outdated = [] }: Pick<CheckInput, 'outdated'>): ReadonlySet<string> =>
  new Set(outdated.filter(({ key }) => neededKeys.test(key)).flatMap(({ things }) => things));

/** If the sessions of unlisted peers are down, nothing shows whether they have replaced those of a role. */
function judgeRoles({ clusterValues, facts }: CheckInput): readonly Outcome[] {
  const peers = knownList(facts, frrFacts, 'peers') ?? [];
  if (!peers.some(({ role }) => role === 'other')) return [];
  return (['transit', 'host'] as const)
    .filter((role) => clusterValues?.roles?.[role].length && !peers.some((peer) => peer.role === role))
    .map((role) =>
      unknown({
        check: role === 'transit' ? 'BgpTransitGone' : 'BgpSessionDown',
        thing: thingId('redundancy', 'bgp_role', role),
        text: `no BGP peer matches sources.frr.roles.${role}`,
        remedy: 'restore these sessions, or correct the setting',
      }),
    );
}
