import { shellWord } from '../../engine/shell-word.ts';
import { isSingleServer } from '../../model/members/cluster-size.ts';
import { type BridgeDns, bridgeDnsByServer } from '../../model/network/bridge-dns.ts';
import { thingId } from '../../model/things.ts';
import { dnsThing } from '../../model/things-of-facts.ts';
import { lxdFacts, type NetworkFacts } from '../../sources/lxd/facts.ts';
import type { CheckInput } from '../framework/check.ts';
import { clientOf } from '../framework/commands.ts';
import type { DelayRule } from '../framework/delay-rules.ts';
import { type Fault, type Finding, memberSuffix, ofMember } from '../framework/finding.ts';
import { unreadIf } from '../framework/missing-input.ts';

const bridgeOf = (thing: string, { facts }: CheckInput): BridgeDns | undefined =>
  [...bridgeDnsByServer(facts).values()].find(({ server }) => dnsThing(server).id === thing);

/** The list of networks can be this old, so it may not show a deleted or failed bridge yet. */
const LIST_AGE_MS = 60_000;

export const untilNetworksAreListed: DelayRule = ({ thing }, circumstances) => {
  const { facts, hasPast, previous } = circumstances;
  if (!bridgeOf(thing, circumstances) || !(hasPast || previous)) return undefined;
  const { ageSeconds = 0 } = facts.of(lxdFacts).find((target) => target.facts.networks) ?? {};
  return { afterMs: LIST_AGE_MS, ageSeconds, state: 'info' };
};

/** A dnsmasq that is still silent has not recovered just because its bridge cannot be listed. */
export const whileBridgeIsUnread = unreadIf(({ thing }, context) => {
  const bridge = bridgeOf(thing, context);
  return bridge?.condition === 'unread' && !bridge.server.hasAnswered;
});

/** No other server replaces the dnsmasq of a bridge, so its failure is always an outage. */
export function describeSilentBridge(
  network: NetworkFacts,
  member: string | undefined,
  input: CheckInput,
): Omit<Fault, 'name' | 'thing'> {
  const { name, project } = network;
  const title = `the network ${name}${isSingleServer(input) ? '' : memberSuffix(member)}`;
  const how = network.isConfigHidden
    ? ': change a setting of the network, such as dns.mode, and change it back'
    : ' by changing a setting';
  return {
    state: 'broken',
    title: `the DNS of ${title}`,
    text: `the DNS server of ${title} does not answer`,
    plural: 'DNS servers of networks do not answer',
    isOutOfService: true,
    ...ofMember(member),
    possibleCauses: member ? [thingId('network', project, name, member, 'ports')] : [],
    action: `Restart the dnsmasq of ${name}${how}`,
  };
}

/**
 * There is no command to restart dnsmasq, but LXD and Incus do it after each real change of a network. Saving the same
 * settings or changing a `user.` key is not enough. `managed` is the default of `dns.mode`.
 */
export function commandToRestart({ thing }: Finding, input: CheckInput): string | undefined {
  const { network } = bridgeOf(thing, input) ?? {};
  // The command could overwrite a setting that rackwatch doesn't see.
  if (!network || network.isConfigHidden) return undefined;
  const change = (verb: string, setting: string) =>
    `${clientOf(input)} network ${verb} ${shellWord(network.name)} ${setting}`;
  const mode = network.dns?.mode;
  if (mode === 'managed') return change('unset', 'dns.mode');
  const toDefault = change('set', 'dns.mode=managed');
  return mode ? `${toDefault} && ${change('set', `dns.mode=${shellWord(mode)}`)}` : toDefault;
}
