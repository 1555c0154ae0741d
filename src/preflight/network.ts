import { plural } from '../checks/framework/finding.ts';
import type { FactsView } from '../engine/insight.ts';
import { currentList } from '../model/known-list.ts';
import { currentLinks } from '../model/network/links.ts';
import { meshLinks } from '../model/network/mesh-links.ts';
import { oncePerView } from '../model/once-per-view.ts';
import { thingId } from '../model/things.ts';
import { linkThing } from '../model/things-of-facts.ts';
import { ovnFacts } from '../sources/ovn/facts.ts';
import { countRemaining, type Reboot, runningMembers } from './reboot.ts';
import { already, holds, type Outcome } from './result.ts';

/** Tests the tunnels and mesh links between the remaining members. Their traffic may now take a detour over this one. */
export const judgePaths = (reboot: Reboot): readonly Outcome[] =>
  countRemaining(reboot) < 2 ? [] : [...judgeTunnels(reboot), ...judgeMesh(reboot)];

/** One end of a connection between two members. */
interface End {
  readonly member: string;
  readonly peer: string;
  readonly up?: boolean | undefined;
}

/** Returns a function that lists the ends that are down, and counts all ends, without those from or to one member. */
function indexEnds<E extends End>(facts: FactsView, all: readonly E[]) {
  const running = runningMembers(facts);
  const ends = all.filter(({ member, peer, up }) => up !== undefined && running.has(member) && running.has(peer));
  const down = ends.filter(({ up }) => !up);
  const counts = new Map<string, number>();
  for (const { member, peer } of ends) {
    counts.set(member, (counts.get(member) ?? 0) + 1);
    if (peer !== member) counts.set(peer, (counts.get(peer) ?? 0) + 1);
  }
  return (without: string) => ({
    count: ends.length - (counts.get(without) ?? 0),
    down: down.filter(({ member, peer }) => member !== without && peer !== without),
  });
}

const tunnelEnds = oncePerView((facts) => indexEnds(facts, currentList(facts, ovnFacts, 'tunnels')));

function judgeTunnels({ facts, member: rebooted }: Reboot): readonly Outcome[] {
  const { count, down } = tunnelEnds(facts)(rebooted);
  if (down.length === 0) return allUp(count, 'tunnel end');
  const pairs = Map.groupBy(down, ({ member, peer }) => [member, peer].toSorted().join(' and '));
  return [...pairs].map(([pair, [tunnel]]) =>
    already({
      check: 'OvnTunnelDown',
      thing: thingId('tunnel', tunnel?.member ?? '', tunnel?.peer ?? ''),
      text: `${pair} do not reach each other through their tunnel`,
      remedy: 'repair the network between their tunnel addresses',
    }),
  );
}

const meshEnds = oncePerView((facts) => {
  const peers = new Map(meshLinks(facts).map((link) => [linkThing(link).id, link.peerMember]));
  const ends = currentLinks(facts)
    .filter(({ role }) => role === 'mesh')
    // A link with an unknown peer may lead to a remaining member.
    .map((link) => ({ link, member: link.member, peer: peers.get(linkThing(link).id) ?? link.member, up: link.up }));
  return indexEnds(facts, ends);
});

function judgeMesh({ facts, member }: Reboot): readonly Outcome[] {
  const { count, down } = meshEnds(facts)(member);
  if (down.length === 0) return allUp(count, 'mesh link');
  return down.map(({ link }) =>
    already({
      check: 'MeshLinkDown',
      thing: linkThing(link).id,
      text: `the mesh link ${link.device} of ${link.member} is down`,
      remedy: 'repair the link',
    }),
  );
}

const allUp = (count: number, noun: string): readonly Outcome[] =>
  count === 0 ? [] : [holds('network', `the other members have ${plural(count, noun)} up, and none down`)];
