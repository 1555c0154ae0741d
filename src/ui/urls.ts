import type { Finding } from '../checks/framework/finding.ts';
import type { ClusterPart } from '../engine/cluster-part.ts';
import type { FactsView } from '../engine/insight.ts';
import { networkNames } from '../model/network/index-of-networks.ts';
import type { ThingKind } from '../model/things.ts';
import { frrFacts } from '../sources/frr/facts.ts';
import { switchFacts } from '../sources/switch/facts.ts';
import { rangeOf, type Section, type Visit } from './context.ts';

// Addresses have no leading slash. `relativeTo` makes them relative, so that they also work below a reverse proxy.

/** `encodeURIComponent` throws for half of a surrogate pair, which a Buffer replaces. */
const encode = (name: string): string =>
  /^[\w.-]*$/.test(name) ? name : encodeURIComponent(Buffer.from(name).toString());

type Folder =
  'servers' | 'instances' | 'pools' | 'ceph-pools' | 'osds' | 'networks' | 'routers' | 'switches' | 'runbooks';

export const urlOf = (folder: Folder, ...names: readonly string[]): string =>
  `${folder}/${names.map(encode).join('/')}`;

export const instanceUrl = ({ name, project }: { readonly name: string; readonly project: string }): string =>
  urlOf('instances', project, name);

export function relativeTo({ path }: Pick<Visit, 'path'>, url: string): string {
  const root = path.includes('/') ? '../'.repeat(path.split('/').length - 1) : './';
  return root + url;
}

type Parameters = Readonly<Record<string, string | undefined>>;

/** @param parameters an undefined value removes its parameter from `base` */
export function withQuery(path: string, parameters: Parameters, base?: URLSearchParams): string {
  const query = new URLSearchParams(base);
  for (const [name, value] of Object.entries(parameters))
    value === undefined ? query.delete(name) : query.set(name, value);
  return query.size === 0 ? path : `${path}?${query}`;
}

/** A fault, or only its kind. */
export interface RunbookSubject {
  readonly check: string;
  readonly thing?: string | undefined;
}

export const runbookUrl = ({ check, thing }: RunbookSubject): string => withQuery(urlOf('runbooks', check), { thing });

export const probeUrl = (name: string): string => withQuery('probes', { probe: name });

/** The current page with other parameters. */
export const changeQuery = ({ path, query }: Visit, parameters: Parameters): string =>
  withQuery(path, parameters, query);

/** Another page with the range of the current one. */
export function keepRange(visit: Visit, url: string): string {
  const range = rangeOf(visit);
  return range === 'hour' ? url : url.replace(/#|$/, `${url.includes('?') ? '&' : '?'}range=${range}$&`);
}

export const sectionOfPart: Readonly<Record<ClusterPart, Section | 'monitoring'>> = {
  members: 'servers',
  hardware: 'servers',
  instances: 'instances',
  storage: 'storage',
  network: 'network',
  routing: 'network',
  services: 'services',
  watching: 'monitoring',
};

/** The kinds of things whose last key is the name of their page. */
const folders = new Map<ThingKind, Folder>([
  ['server', 'servers'],
  ['osd', 'osds'],
  ['pool', 'pools'],
  ['cephpool', 'ceph-pools'],
]);

export const isDrive = (kind: ThingKind, keys: readonly string[]): boolean =>
  kind === 'drive' || (kind === 'part' && keys[1] === 'drive') || (kind === 'missing' && keys[2] === 'drive');

/** The page that shows a thing, or else the table of its part. */
export function urlOfThing(
  facts: FactsView,
  { member, part, subject: { keys, kind } }: Pick<Finding, 'subject' | 'member' | 'part'>,
): string {
  const [first = ''] = keys;
  const ownerAmong = (targets: readonly { readonly target: string }[]) =>
    targets.find(({ target }) => target === first)?.target;
  if (kind === 'instance' || kind === 'nic') return urlOf('instances', ...keys.slice(0, 2));
  if (isDrive(kind, keys)) return 'disks';
  if (kind === 'disk') return urlOf('servers', first);
  if (kind === 'probe') return probeUrl(first);
  const folder = folders.get(kind);
  if (folder) return urlOf(folder, ...keys.slice(-1));
  const network = kind === 'gateway' ? networkNames(facts).get(first) : undefined;
  if (network) return urlOf('networks', network.project, network.lxdNetwork);
  const router = part === 'routing' ? ownerAmong(facts.reachability(frrFacts)) : undefined;
  if (router !== undefined) return urlOf('routers', router);
  const switchName = ownerAmong(facts.reachability(switchFacts));
  if (switchName !== undefined) return urlOf('switches', switchName);
  const section = sectionOfPart[part];
  return member !== undefined && (section === 'servers' || kind === 'link') ? urlOf('servers', member) : section;
}

/** Settings for the links to Grafana and Alertmanager. */
interface ExternalLinks {
  /** Dashboard UIDs by kind of thing. */
  readonly dashboards: Readonly<Record<string, string>>;
  readonly grafana?: string | undefined;
  readonly alertmanager?: string | undefined;
  /** Value of the label `cluster`, if Prometheus monitors several clusters. */
  readonly cluster?: string | undefined;
}

const isOnLoopback = (url?: { readonly origin: string }): boolean =>
  /\/\/(127\.0\.0\.1|localhost|\[::1\])(:|$)/.test(url?.origin ?? '');

export function linksOf({ app }: Pick<Visit, 'app'>): ExternalLinks {
  const { alertmanager, cluster, grafana, rackwatch } = app.config.links;
  // A browser on another host cannot follow a link to loopback.
  const isReachable = !isOnLoopback(alertmanager) || !rackwatch || isOnLoopback(rackwatch);
  return {
    alertmanager: isReachable ? alertmanager?.href : undefined,
    cluster,
    grafana: grafana?.href,
    dashboards: app.dashboards,
  };
}

export interface Dashboard {
  readonly kind: string;
  readonly variables?: Readonly<Record<string, string>> | undefined;
}

const withoutTrailingSlash = (url: string): string => url.replace(/\/+$/, '');

export function dashboardUrl({ kind, variables }: Dashboard, { cluster, dashboards, grafana }: ExternalLinks) {
  if (grafana === undefined || dashboards[kind] === undefined) return undefined;
  const values = Object.entries({ cluster, ...variables }).map(([name, value]) => [`var-${name}`, value]);
  return withQuery(`${withoutTrailingSlash(grafana)}/d/${dashboards[kind]}`, Object.fromEntries(values));
}

export function alertsUrl(member: string | undefined, { alertmanager, cluster }: ExternalLinks) {
  if (alertmanager === undefined) return undefined;
  const matchers = Object.entries({ cluster, member }).flatMap(([label, value]) =>
    value === undefined ? [] : `${label}=${JSON.stringify(value)}`,
  );
  const filter = matchers.length === 0 ? '' : `?filter=${encode(`{${matchers.join(',')}}`)}`;
  return `${withoutTrailingSlash(alertmanager)}/#/alerts${filter}`;
}
