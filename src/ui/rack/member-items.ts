import type { FactsView } from '../../engine/insight.ts';
import { instanceName } from '../../model/instances/index-of-instances.ts';
import { membersByName } from '../../model/members/index-of-members.ts';
import { linksAndBonds } from '../../model/network/links.ts';
import { thingOf } from '../../model/things.ts';
import { instanceThing, linkThing } from '../../model/things-of-facts.ts';
import { type InstanceFacts, type LinkFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import type { StatelessItem } from './item.ts';
import type { PlacedItem } from './storage-items.ts';

export const memberItems = (facts: FactsView, instances: readonly InstanceFacts[]): PlacedItem[] => [
  ...voterItems(facts),
  ...listLinks(facts).map((link) => ({
    member: link.member,
    item: linkItem(link),
  })),
  ...instances.map((instance) => ({
    member: instance.member,
    item: instanceItem(instance),
  })),
];

/** Includes the last known links of members that do not answer. */
export const listLinks = (facts: FactsView): readonly LinkFacts[] => [
  ...linksAndBonds(facts),
  ...facts
    .of(lxdFacts)
    .flatMap(({ facts: { links = [], lowerBonds = [] }, up }) => (up ? [] : [...links, ...lowerBonds])),
];

const voterItems = (facts: FactsView): PlacedItem[] =>
  [...membersByName(facts).values()].flatMap(({ answers, name, roles }): PlacedItem[] => {
    const isLeader = roles.includes('database-leader');
    if (!isLeader && !roles.includes('database')) return [];
    const item: StatelessItem = {
      thing: thingOf('voter', name),
      kind: 'voter',
      label: isLeader ? 'DB ★' : 'DB',
      name: `database voter ${name}`,
      status: answers ? (isLeader ? 'leader' : 'voter') : 'does not answer',
    };
    return [{ member: name, item }];
  });

const bondSuffix = ({ bondLegs = 0, bondLegsUp }: LinkFacts): string =>
  bondLegsUp === undefined || bondLegs === 0 ? '' : ` ${bondLegsUp}/${bondLegs}`;

export const linkStatus = (link: LinkFacts): string =>
  link.up === undefined ? 'carrier not verified' : link.up ? `up${bondSuffix(link)}` : 'down';

function linkItem(link: LinkFacts): StatelessItem {
  const { device, member, role } = link;
  return {
    thing: linkThing(link),
    kind: 'link',
    label: `${device}${bondSuffix(link)}`,
    name: `link ${device} of ${member}`,
    status: linkStatus(link),
    details: [['Role', role]],
  };
}

function instanceItem(instance: InstanceFacts): StatelessItem {
  const { evacuateOrigin, kind, member, name, project, state } = instance;
  const isEvacuated = evacuateOrigin !== undefined && evacuateOrigin !== member;
  return {
    thing: instanceThing(instance),
    kind: 'instance',
    variables: { project, name },
    label: isEvacuated ? `→ ${name}` : name,
    name: `instance ${instanceName(instance)}`,
    status: state,
    details: [
      ['Kind', kind],
      ['Project', project],
      ['Evacuated from', isEvacuated ? evacuateOrigin : undefined],
    ],
  };
}
