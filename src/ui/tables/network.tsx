import type { FactsView } from '../../engine/insight.ts';
import { viewCluster } from '../../model/cluster-view.ts';
import { gatewaysByNetwork, networkProjectLookup, networksByName } from '../../model/network/index-of-networks.ts';
import { oncePerView } from '../../model/once-per-view.ts';
import { thingOf } from '../../model/things.ts';
import { linkThing } from '../../model/things-of-facts.ts';
import type { InstanceFacts, LinkFacts, NetworkFacts } from '../../sources/lxd/facts.ts';
import type { GatewayFacts } from '../../sources/ovn/facts.ts';
import { isFine } from '../../verdict/incidents/states/looks.ts';
import {
  graphColumn,
  nameColumn,
  type Status,
  serverColumn,
  stateColumn,
  usageColumn,
} from '../components/columns.tsx';
import type { Column } from '../components/table.tsx';
import { type Page, projectNote, serverNote } from '../context.ts';
import { wordOf } from '../looks.ts';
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
  nics.flatMap(({ network }) =>
    network === undefined ? [] : `${networkProjectLookup(facts)(project, network)}/${network}`,
  );

/** By project and name of the network. */
const instanceCounts = oncePerView((facts) => {
  const counts = new Map<string, Map<string | undefined, number>>();
  const projectOf = networkProjectLookup(facts);
  for (const { nics, project } of viewCluster(facts).instances ?? [])
    for (const { network } of nics) {
      const ofProject = counts.getOrInsertComputed(projectOf(project, network), () => new Map());
      ofProject.set(network, (ofProject.get(network) ?? 0) + 1);
    }
  return counts;
});

export function networkRows({ facts, states }: Page): readonly NetworkRow[] {
  return [...networksByName(facts)].map(([id, network]) => {
    const gateway = gatewaysByNetwork(facts).get(id);
    const look = states.of(thingOf('network', network.project, network.name));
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

export const listenAddressesOf = ({ forwards = [], loadBalancers = [] }: NetworkRow['network']): readonly string[] =>
  [...forwards, ...loadBalancers].map(({ address }) => address);

export const textOfNetwork = ({ id, network }: NetworkRow): string =>
  [id, network.kind, ...subnetsOf(network), ...listenAddressesOf(network)].join(' ');

export const networkColumns = (page: Page): readonly Column<NetworkRow>[] => [
  nameColumn(({ network: { name, project } }) => ({
    name,
    note: projectNote(page, project),
    url: urlOf('networks', project, name),
  })),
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
  graphColumn(page, 'In', 'networkReceive', { help: 'Traffic received by instances that are only on this network' }),
  usageColumn(page, 'Out', ['networkSend'], { isExtra: true }),
];

export interface LinkRow {
  /** `MEMBER/DEVICE` */
  readonly id: string;
  readonly link: LinkFacts;
  readonly status: Status;
  readonly reason?: undefined;
}

export function linkRows({ facts, states }: Page): readonly LinkRow[] {
  const { reachable } = viewCluster(facts);
  return listLinks(facts).map((link) => {
    const word = reachable.get(link.member) === false ? 'unknown' : linkStatus(link);
    const status = { look: states.of(linkThing(link)), word };
    return { id: `${link.member}/${link.device}`, link, status };
  });
}

export const linkColumns = (page: Page): readonly Column<LinkRow>[] => [
  nameColumn(({ link: { device, member } }) => ({
    name: device,
    note: serverNote(page, member),
    url: `${urlOf('servers', member)}#links`,
  })),
  stateColumn(({ status }) => status),
  { title: 'Role', kind: 'text', isExtra: true, value: ({ link }) => link.role || undefined },
  { title: 'Address', kind: 'text', isExtra: true, value: ({ link }) => link.addresses?.[0] },
  graphColumn(page, 'In', 'linkReceive'),
  graphColumn(page, 'Out', 'linkSend', { isExtra: true }),
];
