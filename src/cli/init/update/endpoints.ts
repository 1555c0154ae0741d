import { type AccessConfig, loadHttpOptions } from '../../../config/http-access.ts';
import { readIdentity } from '../../../protocols/tls/identity.ts';
import { type FrrConfig, mergeAccess } from '../../../sources/frr/config.ts';
import { askEndpoint, type Connection, findMemberEndpoints, isSameEndpoint } from '../endpoints.ts';
import { pairSimilar } from './addresses.ts';
import type { UpdateInput } from './input.ts';
import { findMemberAt } from './members.ts';
import { type Change, listPathOf, type Setting } from './settings.ts';

/** Checks every `endpoints` list: the LXD or Incus source has one, and routers and discovered services can too. */
export async function findMovedEndpoints(input: UpdateInput): Promise<readonly Change[]> {
  const endpoints = input.settings.filter(({ isKey, key }) => !isKey && /^sources\..*\.endpoints$/.test(key));
  const lists = [...Map.groupBy(endpoints, (setting) => listPathOf(setting).join('.')).values()];
  return (await Promise.all(lists.map((list) => compareList(list, input)))).flat();
}

async function compareList(list: readonly Setting[], input: UpdateInput): Promise<readonly Change[]> {
  const { access, lxd } = input.discovery;
  const path = listPathOf(list[0] as Setting);
  const connection = connectionAt(path.slice(0, -1), input);
  const entries = list.filter(({ value }) => value.startsWith('https:'));
  if (!connection || entries.length === 0) return [];
  const answers = await Promise.all(entries.map(({ value }) => askEndpoint(value, connection, input.lookups)));
  const silent = entries.filter((_, index) => !answers[index]);
  const belongsToMember = await Promise.all(silent.map((entry) => isMemberEndpoint(entry, input)));
  const outdated = silent.filter((_, index) => !belongsToMember[index]);
  const isNewAccess =
    access.endpoint.startsWith('https:') && !entries.some(({ value }) => isSameEndpoint(value, access.endpoint));
  if (outdated.length === 0 && !(isNewAccess && (path.length === 3 || silent.length === entries.length))) return [];
  const covered = new Set(answers.map((answer) => answer?.member));
  const missing = lxd.members.filter(({ name }) => !covered.has(name));
  const found = await findMemberEndpoints(missing, input.discovery, connection, input.lookups);
  const replacements = [...found.values()].filter((url) => !entries.some(({ value }) => isSameEndpoint(value, url)));
  // A silent endpoint may be a forwarded port of a member that is down.
  const isListed = (url: string) => entries.some(({ value }) => isSameEndpoint(value, url));
  const mayBeOfflineMember = missing.some(({ isOnline, name, url }) => !isOnline && !found.has(name) && !isListed(url));
  const pairs = pairSimilar(mayBeOfflineMember ? [] : outdated, replacements);
  return [
    ...[...pairs].map(([setting, to]) => ({ setting, to })),
    ...replacements.filter((url) => ![...pairs.values()].includes(url)).map((add) => ({ path, add })),
  ];
}

/** A current member's endpoint is not outdated, even if the member is down or this host has no route to it. */
async function isMemberEndpoint({ value }: Setting, input: UpdateInput): Promise<boolean> {
  const { clustered, members } = input.discovery.lxd;
  if (members.some(({ url }) => isSameEndpoint(url, value))) return true;
  const { hostname, port } = new URL(value);
  const name = clustered ? await findMemberAt(hostname, input) : undefined;
  return members.some(
    (member) => member.name === name && URL.canParse(member.url) && new URL(member.url).port === port,
  );
}

/** The TLS settings and credentials that are configured at this path. Undefined if their files can't be read. */
function connectionAt(path: readonly string[], { config, discovery: { access } }: UpdateInput): Connection | undefined {
  let section: unknown = config;
  for (const step of path) section = (section as Readonly<Record<string, unknown>> | undefined)?.[step];
  if (path[1] === 'frr') section = mergeAccess((config.sources['frr'] as FrrConfig).lxd, section ?? {});
  try {
    const options = loadHttpOptions((section ?? {}) as AccessConfig);
    // A key that was just created with a trust token isn't in the configuration file yet.
    if (path.length > 2 || !access.isNew || !access.certificate || !access.keyFile) return options;
    return { ...options, identity: readIdentity(access.certificate, access.keyFile) };
  } catch {
    return undefined;
  }
}
