import { plural } from '../../checks/framework/finding.ts';
import { faults } from '../../checks/index.ts';
import { instanceName } from '../../model/instances/index-of-instances.ts';
import { parsePrefix } from '../../model/routing/prefix.ts';
import { listVolumes } from '../../model/storage/volumes.ts';
import { thingOf } from '../../model/things.ts';
import { sessionThing } from '../../model/things-of-facts.ts';
import { inWordsOf } from '../../report/words.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { isFine } from '../../verdict/incidents/states/looks.ts';
import { Empty, Link, State } from '../components/basics.tsx';
import type { Status } from '../components/columns.tsx';
import { Filter, Heading } from '../components/heading.tsx';
import type { Page, View } from '../context.ts';
import { statusOfLook } from '../looks.ts';
import { hardwareItems } from '../rack/hardware-items.ts';
import { sessionStatus } from '../rack/router-cards.ts';
import { portStatus } from '../rack/switch-cards.ts';
import { containsAll, searchWords } from '../search-words.ts';
import { portRows, routerRows, sessionRows, statusOfPart, switchRows } from '../tables/devices.tsx';
import { driveRows, driveUrl } from '../tables/drives.tsx';
import { addressesOfInstance, hasWords, instanceStatus, listInstances } from '../tables/instances.tsx';
import { linkRows, networkRows, textOfNetwork } from '../tables/network.tsx';
import { probeRows } from '../tables/probes.tsx';
import { addressesOf, serverRows } from '../tables/servers.tsx';
import { backendRows, dnsRows, programRows } from '../tables/services.tsx';
import { cephPoolRows, osdRows, poolRows } from '../tables/storage.tsx';
import { instanceUrl, urlOf, withQuery } from '../urls.ts';

interface Match {
  readonly kind: string;
  readonly name: string;
  readonly url: string;
  /** Addresses and other names by which it is found. */
  readonly aliases?: readonly string[];
  readonly status?: Status;
}

const MAX_MATCHES = 50;

/** Only the exact matches and the first others, because there can be thousands. */
function findInstances(page: Page, words: readonly string[]): readonly Match[] {
  const wanted = words.filter((word) => word !== 'instance');
  const all = listInstances(page).filter((instance) => hasWords(instance, wanted));
  const isExact = ({ name, nics }: InstanceFacts) =>
    words.includes(name.toLowerCase()) || nics.some(({ addresses }) => addresses.some((one) => words.includes(one)));
  return [...new Set([...all.filter(isExact), ...all.slice(0, MAX_MATCHES + 1)])].map((instance) => ({
    kind: 'instance',
    name: instanceName(instance),
    url: instanceUrl(instance),
    aliases: [
      ...addressesOfInstance(instance),
      ...instance.nics.flatMap(({ externalRoutes, hwaddr }) => externalRoutes.concat(hwaddr ?? [])),
    ],
    status: instanceStatus(page, instance),
  }));
}

const listServers = (page: Page): readonly Match[] => [
  ...serverRows(page).map(({ id, status }) => ({
    kind: 'server',
    name: id,
    url: urlOf('servers', id),
    aliases: addressesOf(page.facts, id),
    status,
  })),
];

const listStorage = (page: Page): readonly Match[] => [
  ...poolRows(page).map(({ pool: { name }, status }) => ({
    kind: 'storage pool',
    name,
    url: urlOf('pools', name),
    status,
  })),
  ...cephPoolRows(page).map(({ id, status }) => ({
    kind: 'Ceph pool',
    name: id,
    url: urlOf('ceph-pools', id),
    status,
  })),
  ...listVolumes(page.facts)
    .filter(({ kind }) => kind === 'custom')
    .map(({ name, pool, project }) => ({
      kind: `volume in ${pool}`,
      name: `${project}/${name}`,
      url: `${withQuery('storage', { q: `${project}/${name}` })}#volumes`,
    })),
  ...osdRows(page).map(({ id, status }) => ({ kind: 'OSD', name: `osd.${id}`, url: urlOf('osds', id), status })),
  ...driveRows(page).map((row) => ({
    kind: `disk in ${row.member}`,
    name: row.name,
    url: driveUrl(row),
    aliases: [row.id, row.model ?? ''],
    status: row.status,
  })),
];

const listNetworks = (page: Page): readonly Match[] => [
  ...networkRows(page).map((row) => ({
    kind: 'network',
    name: row.id,
    url: urlOf('networks', row.network.project, row.network.name),
    aliases: textOfNetwork(row)
      .split(' ')
      .slice(2)
      .flatMap((word) => [...new Set([word, parsePrefix(word)?.text ?? word])]),
    status: row.status,
  })),
  ...routerRows(page).flatMap((row) => {
    const url = urlOf('routers', row.id);
    const sessions = sessionRows(row).map(({ peer }) => ({
      kind: `BGP session on ${row.id}`,
      name: peer.description ?? peer.name,
      url,
      aliases: [peer.name],
      status: statusOfPart(page, sessionThing(row.id, peer), sessionStatus(peer)),
    }));
    return [
      {
        kind: 'router',
        name: row.id,
        url,
        aliases: row.facts.vrrp?.flatMap(({ addresses }) => addresses) ?? [],
        status: row.status,
      },
      ...sessions,
    ];
  }),
  ...switchRows(page).flatMap((row) => {
    const url = urlOf('switches', row.id);
    const ports = portRows(page, row).map(({ port, thing }) => ({
      kind: `port on ${row.id}`,
      name: port.ifName,
      url,
      aliases: [port.ifAlias],
      status: statusOfPart(page, thing, portStatus(port)),
    }));
    return [{ kind: 'switch', name: row.id, url, status: row.status }, ...ports];
  }),
  ...linkRows(page).map(({ link, status }) => ({
    kind: `link on ${link.member}`,
    name: link.device,
    url: `${urlOf('servers', link.member)}#links`,
    status,
  })),
];

const listRest = (page: Page): readonly Match[] => [
  ...[...programRows(page), ...dnsRows(page)].map(({ kind, service: { name }, status }) => ({
    kind: 'service',
    name: `${kind} ${name}`,
    url: withQuery('services', { q: name }),
    status,
  })),
  ...probeRows(page).map(({ name, probe, status, url }) => ({
    kind: 'probe',
    name,
    url,
    aliases: [probe?.address ?? ''],
    status,
  })),
  ...backendRows(page).map(({ name }) => ({
    kind: 'backend',
    name,
    url: withQuery('services', { q: name }),
    status: statusOfLook(page.states.of(thingOf('backend', name)), 'up'),
  })),
  ...[...hardwareItems(page.facts)].flatMap(([member, items]) =>
    items.map(({ kind, label, status, thing }) => ({
      kind: `${kind} in ${member}`,
      name: label,
      url: urlOf('servers', member),
      status: { look: page.states.of(thing), word: status },
    })),
  ),
  ...faults.map(({ name }) => ({ kind: 'runbook', name, url: urlOf('runbooks', name) })),
];

/** Exact names and addresses first, then names that start with a word, then the others. */
function find(page: Page, words: readonly string[]): readonly Match[] {
  const matching = (list: readonly Match[]) =>
    list.filter(({ aliases = [], kind, name }) => containsAll(`${kind} ${name} ${aliases}`, words));
  const rankOf = ({ aliases = [], kind, name }: Match) => {
    const names = [
      name,
      name.slice(name.indexOf('/') + 1),
      ...aliases.map((alias) => alias.replace(/\/\d+$/, '')),
      ...aliases,
    ].map((one) => one.toLowerCase());
    if (words.some((word) => names.includes(word))) return 0;
    return kind !== 'runbook' && words.some((word) => names.some((one) => one.startsWith(word))) ? 1 : 2;
  };
  const others = [listStorage, listNetworks, listRest].flatMap((list) => matching(list(page)));
  return [...matching(listServers(page)), ...findInstances(page, words), ...others]
    .map((match) => ({ match, rank: rankOf(match) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ match }) => match);
}

export const search: View = (page) => {
  const words = searchWords(page);
  const matches = words.length === 0 ? [] : find(page, words);
  const note = matches.length > MAX_MATCHES ? `the first ${MAX_MATCHES} results` : plural(matches.length, 'result');
  const body = (
    <>
      <Heading title="Search" note={words.length > 0 ? note : undefined}>
        <Filter hint="Name or address" />
      </Heading>
      <div id="results">
        {matches.length === 0 ? (
          <Empty>
            {words.length === 0
              ? 'Enter a name, an IP or MAC address, or a serial number.'
              : 'Nothing matches this name or address.'}
          </Empty>
        ) : (
          <ul class="card results">
            {matches.slice(0, MAX_MATCHES).map(({ aliases = [], kind, name, status, url }) => (
              <li>
                <Link to={url}>
                  <b>{inWordsOf(page, name)}</b>
                  <span class="soft">
                    {kind}{' '}
                    {aliases.find(
                      (alias) => alias !== name && words.some((word) => alias.toLowerCase().includes(word)),
                    )}
                  </span>
                  {status && !isFine(status.look) && <State look={status.look}>{status.word}</State>}
                </Link>
              </li>
            ))}
          </ul>
        )}
      </div>
    </>
  );
  return { title: 'Search', body };
};
