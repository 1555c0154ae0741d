import type { ServerName } from '../../../protocols/lxd/api.ts';
import { asGatewayName, gatewayNameOf } from '../../../protocols/lxd/bridge-dns.ts';
import { groupsOf } from '../../../sources/dns/config.ts';
import { sourcesIn } from '../configured-sources.ts';
import type { UpdateInput } from './input.ts';
import { type Change, valuesAt } from './settings.ts';

/** Returns `lxd` if that source is configured but the cluster now runs Incus, and `incus` in the opposite case. */
export function findFormerServer({ config, discovery }: UpdateInput): ServerName | undefined {
  const other = discovery.lxd.server === 'incus' ? 'lxd' : 'incus';
  return config.sources[other] ? other : undefined;
}

/** `lxd-to-incus` keeps the server certificate and the trusted clients, so the keys and the pin stay. */
export async function findMigration(input: UpdateInput): Promise<readonly Change[]> {
  const { config, discovery, settings } = input;
  const former = findFormerServer(input);
  const setting = settings.find(({ isKey, key }) => isKey && key === `sources.${former}`);
  if (!former || !setting) return [];
  const changes: Change[] = [{ setting, to: discovery.lxd.server }];
  // The label `cluster` defaults to the name of the source.
  if (config.links.cluster === undefined) changes.push({ path: ['links', 'cluster'], add: former, isValue: true });
  for (const key of ['expectations.expected.source', 'expectations.accepted.source'])
    for (const source of valuesAt(settings, key))
      if (source.value === former) changes.push({ setting: source, to: discovery.lxd.server });
  return [...changes, ...findMovedSocket(input), ...(await findGatewayNames(former, input))];
}

/** The socket path differs between Incus and each LXD package, so a migration leaves the old path behind. */
export function findMovedSocket({ discovery: { access }, lookups, settings }: UpdateInput): readonly Change[] {
  if (!access.endpoint.startsWith('unix://')) return [];
  const endpoints = ['lxd', 'incus'].flatMap((server) => valuesAt(settings, `sources.${server}.endpoints`));
  const missingSockets = endpoints
    .map(({ value }) => value)
    .filter(
      (url) => url.startsWith('unix://') && url !== access.endpoint && !lookups.exists(url.slice('unix://'.length)),
    );
  return settings
    .filter(({ value }) => missingSockets.includes(value))
    .map((setting) => ({ setting, to: access.endpoint }));
}

/** A bridge without `dns.domain` uses `lxd` or `incus` as its domain, so a migration changes its gateway's name. */
async function findGatewayNames(former: ServerName, input: UpdateInput): Promise<readonly Change[]> {
  const { config, discovery, lookups, settings } = input;
  const old = gatewayNameOf({}, former);
  const to = gatewayNameOf({}, discovery.lxd.server) ?? '';
  const changes: Change[] = [];
  for (const { group, servers } of groupsOf('sources.dns.resolvers', sourcesIn(config).dns?.resolvers)) {
    const setting = valuesAt(settings, 'sources.dns.resolvers.names').find(
      ({ path, value }) => path.join('.').startsWith(`${group}.`) && asGatewayName(value) === old,
    );
    if (!setting || !servers[0]) continue;
    if (await lookups.askResolver(servers[0].address, to).catch(() => false)) changes.push({ setting, to });
  }
  return changes;
}
