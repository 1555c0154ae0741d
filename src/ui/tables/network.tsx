import { linkId } from '../../checks/ids.ts';
import { thingId } from '../../checks/things.ts';
import type { FactsView } from '../../engine/insight.ts';
import { groupBy } from '../../engine/list-at.ts';
import { viewCluster } from '../../model/cluster-view.ts';
import { networkNames, networkProjectLookup, networksByName } from '../../model/index-of-networks.ts';
import { currentList } from '../../model/known-list.ts';
import { oncePerView } from '../../model/once-per-view.ts';
import type { InstanceFacts, LinkFacts, NetworkFacts } from '../../sources/lxd/facts.ts';
import { type GatewayFacts, ovnFacts } from '../../sources/ovn/facts.ts';
import {
  graphColumn,
  nameColumn,
  type Status,
  serverColumn,
  stateColumn,
  usageColumn,
} from '../components/columns.tsx';
import type { Column } from '../components/table.tsx';
import type { Page } from '../context.ts';
import { isFine, type Look, wordOf, worstLook } from '../looks.ts';
import { linkStatus, listLinks } from '../rack/member-items.ts';
import { urlOf } from '../urls.ts';

export interface NetworkRow {
  /** `PROJECT/NAME` */
  readonly id: string;
  readonly network: NetworkFacts;
  readonly gateway: GatewayFacts | undefined;
  readonly status: Status;
  readonly reason?: undefined;
}

export const networksOf = (facts: FactsView, { nics, project }: InstanceFacts): readonly string[] =>
  nics.flatMap(({ network }) => (network === undefined ? [] : `${networkProjectLookup(facts)(project)}/${network}`));

/** By project and name of the network. */
const instanceCounts = oncePerView((facts) => {
  const counts = new Map<string, Map<string | undefined, number>>();
  const projectOf = networkProjectLookup(facts);
  for (const { nics, project } of viewCluster(facts).instances ?? []) {
    const ofProject = counts.get(projectOf(project)) ?? new Map<string | undefined, number>();
    counts.set(projectOf(project), ofProject);
    for (const { network } of nics) ofProject.set(network, (ofProject.get(network) ?? 0) + 1);
  }
  return counts;
});

export const thingsOfNetwork = ({ gateway, network }: Pick<NetworkRow, 'gateway' | 'network'>): readonly string[] => [
  thingId('network', network.project, network.name),
  ...(gateway ? [thingId('gateway', gateway.network), thingId('network', gateway.network)] : []),
];

export function networkRows({ facts, lookOf }: Page): readonly NetworkRow[] {
  const gateways = groupBy(currentList(facts, ovnFacts, 'gateways'), ({ network }) => {
    const names = networkNames(facts).get(network);
    return names && `${names.project}/${names.lxdNetwork}`;
  });
  return [...networksByName(facts)].map(([id, network]) => {
    const gateway = gateways.get(id)?.[0];
    const look: Look = worstLook(thingsOfNetwork({ gateway, network }).map((thing) => lookOf(thing)));
    return {
      id,
      network,
      gateway,
      status: {
        look,
        word: isFine(look) ? (gateway?.active ? 'has a gateway' : 'created') : wordOf(look).toLowerCase(),
      },
    };
  });
}

export const subnetsOf = ({ ipv4, ipv6 }: NetworkFacts): readonly string[] =>
  [ipv4.address, ipv6.address].flatMap((one) => one ?? []);

export const textOfNetwork = ({ id, network }: NetworkRow): string =>
  [
    id,
    network.kind,
    ...subnetsOf(network),
    ...[...network.forwards, ...network.loadBalancers].map(({ address }) => address),
  ].join(' ');

export const networkColumns = (page: Page): readonly Column<NetworkRow>[] => [
  nameColumn(({ network: { name, project } }) => ({ name, note: project, url: urlOf('networks', project, name) })),
  stateColumn(({ status }) => status),
  { title: 'Type', kind: 'text', isExtra: true, value: ({ network }) => network.kind },
  { title: 'Subnet', kind: 'text', isExtra: true, value: ({ network }) => subnetsOf(network)[0] },
  serverColumn(({ gateway }) => gateway?.active?.member, 'Gateway'),
  {
    title: 'Instances',
    kind: 'number',
    isExtra: true,
    value: ({ network }) => instanceCounts(page.facts).get(network.project)?.get(network.name) ?? 0,
  },
  graphColumn(page, 'In', 'networkReceive', { help: 'What the instances with only this network receive' }),
  usageColumn(page, 'Out', ['networkSend'], { isExtra: true }),
];

export interface LinkRow {
  /** `MEMBER/DEVICE` */
  readonly id: string;
  readonly link: LinkFacts;
  readonly status: Status;
  readonly reason?: undefined;
}

export function linkRows({ facts, lookOf }: Page): readonly LinkRow[] {
  const { reachable } = viewCluster(facts);
  return listLinks(facts).map((link) => {
    const look = lookOf(linkId(link));
    const status: Status =
      reachable.get(link.member) === false
        ? { look: 'unknown', word: 'unknown' }
        : { look: look === 'ok' && link.up === undefined ? 'unknown' : look, word: linkStatus(link) };
    return { id: `${link.member}/${link.device}`, link, status };
  });
}

export const linkColumns = (page: Page): readonly Column<LinkRow>[] => [
  nameColumn(({ link: { device, member } }) => ({
    name: device,
    note: member,
    url: `${urlOf('servers', member)}#links`,
  })),
  stateColumn(({ status }) => status),
  { title: 'Role', kind: 'text', isExtra: true, value: ({ link }) => link.role || undefined },
  { title: 'Address', kind: 'text', isExtra: true, value: ({ link }) => link.addresses?.[0] },
  graphColumn(page, 'In', 'linkReceive'),
  graphColumn(page, 'Out', 'linkSend', { isExtra: true }),
];
