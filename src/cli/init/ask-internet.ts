import { withoutDefaultProject } from '../../checks/framework/lone-project.ts';
import { describeError } from '../../engine/errors.ts';
import { describeUnmonitored, listInternetResults } from '../../model/probes/internet.ts';
import type { Instance } from '../../protocols/lxd/api.ts';
import { listInstances } from '../../protocols/lxd/instance-list.ts';
import { isInstanceName, MAX_URLS_OF_INSTANCE, type ProbesConfig, withProject } from '../../sources/probes/config.ts';
import { areOfSeveralHosts, MAX_PROBING_INSTANCES } from '../../sources/probes/facts.ts';
import { print } from '../print.ts';
import { printable } from '../printable.ts';
import type { KeySetup } from './keys/index.ts';
import { connectTo } from './lxd-access.ts';
import { Progress } from './progress.ts';
import type { Prompt } from './prompt.ts';
import { type Discovery, lxdKeys, type NewInternetProbes } from './render.ts';
import { parseSites } from './sites.ts';
import { parseSource, trySource } from './try-source.ts';

/** A bare name gets plain HTTP, which every program supports. @throws unless these are URLs of at least two hosts */
export function parseInternetUrls(texts: readonly string[]): readonly string[] {
  const urls = parseSites(texts).map((site) => site.at(-1) as URL);
  if (urls.some(({ hash, search }) => hash || search))
    throw new Error('a URL for instances must have no query, because other users of the server can see it');
  if (!areOfSeveralHosts(urls))
    throw new Error('give the URLs of two unrelated sites, so that the failure of one is no alarm');
  if (urls.length > MAX_URLS_OF_INSTANCE) throw new Error(`give at most ${MAX_URLS_OF_INSTANCE} URLs for instances`);
  return [...new Set(urls.map(({ href }) => href))];
}

/** Only a person is asked, because the question would take an answer away from an existing script. */
async function askForUrls({ lxd }: Discovery, prompt: Prompt, old?: ProbesConfig): Promise<readonly string[]> {
  if (!prompt.isInteractive || lxd.rights.scope === 'read-only' || old?.targets.some(({ from }) => from)) return [];
  print(
    'rackwatch can check that your instances reach the internet. It then runs curl or wget in one instance per network, once a minute.',
  );
  for (;;) {
    const answer = await prompt.ask('URLs of two unrelated sites for this check (separate them with a space)', 'none');
    if (/^(none|no?)$/i.test(answer)) return [];
    try {
      return parseInternetUrls([answer]);
    } catch (error) {
      print(`  ${printable(describeError(error))}`);
    }
  }
}

interface Options {
  readonly givenUrls: readonly string[] | undefined;
  readonly keys: KeySetup;
  readonly old: ProbesConfig | undefined;
}

/** Tries the URLs in the chosen instances. @returns the probes that have passed */
export async function offerInternetProbes(
  discovery: Discovery,
  prompt: Prompt,
  { givenUrls, keys, old }: Options,
): Promise<NewInternetProbes | undefined> {
  const urls = givenUrls ?? (await askForUrls(discovery, prompt, old));
  if (urls.length === 0) return undefined;
  const known = new Set(old?.targets.flatMap(({ from }) => from ?? []));
  const suggested = (await suggestInstances(discovery, known)).slice(0, MAX_PROBING_INSTANCES - known.size);
  const answer = await prompt.ask('Instances to send them from', printable(suggested.join(' ')) || 'none');
  const names = /^(none|no?)$/i.test(answer) ? [] : [...new Set(answer.split(/[\s,]+/).filter(Boolean))];
  const added = names.filter((name) => !known.has(withProject(name)));
  const chosen = added.filter(isInstanceName).slice(0, MAX_PROBING_INSTANCES - known.size);
  for (const name of added.filter((other) => !chosen.includes(other))) {
    const problem = isInstanceName(name)
      ? `at most ${MAX_PROBING_INSTANCES} instances can have probes`
      : 'write NAME or PROJECT/NAME';
    print(printable(`! ${name} was not added: ${problem}.`));
  }
  if (added.length === 0)
    print('– No internet probe was added: each network with a running instance has one, or you chose none.');
  const passing = chosen.length > 0 ? await tryInstances(chosen, urls, discovery, keys, old) : [];
  if (passing.length === 0) return undefined;
  return { targets: passing.flatMap((from) => urls.map((url) => ({ url, from }))), needsAccess: !old?.lxd };
}

async function tryInstances(
  names: readonly string[],
  urls: readonly string[],
  discovery: Discovery,
  keys: KeySetup,
  old?: ProbesConfig,
) {
  const targets = names.flatMap((from) => urls.map((url) => ({ url, from })));
  const settings = parseSource<ProbesConfig>('probes', { lxd: lxdKeys(discovery), targets });
  const lxd = await keys.forPrograms(discovery, names.map(withProject), old?.lxd ?? settings.lxd ?? {});
  const trial = trySource('probes', { ...settings, lxd });
  const { facts, unread } = await new Progress().watch('instances', trial);
  return names.filter((name) => {
    const result = facts && listInternetResults(facts).find(({ instance }) => instance === withProject(name));
    const problem = result ? describeUnmonitored(result) : (unread[0]?.reason ?? 'it has not answered in time');
    print(printable(problem ? `! ${name} was not added: ${problem}.` : `✓ ${name} reaches the internet.`));
    return !problem;
  });
}

/** One running instance for each network that has no probe yet. */
async function suggestInstances({ access, lxd }: Discovery, known: ReadonlySet<string>) {
  const cluster = connectTo(access);
  const list = new Progress().attempt('instances', (signal) => listInstances(cluster, { signal, brief: true }));
  const instances = (await list.finally(() => cluster.close())) ?? [];
  const networkOf = ({ expanded_devices: devices, project }: Instance): string | undefined => {
    const [nic, ...others] = Object.values(devices ?? {}).filter(({ type }) => type === 'nic');
    const name = nic?.['network'] ?? nic?.['parent'];
    const isOfProject = lxd.layerUsers.networks?.some(
      (network) => network.project === project && network.name === name,
    );
    return name && others.length === 0 ? `${isOfProject ? project : 'default'}/${name}` : undefined;
  };
  const nameOf = ({ name, project }: Instance) => `${project}/${name}`;
  const candidates = instances.filter(
    (instance) => instance.status === 'Running' && !instance.ephemeral && networkOf(instance),
  );
  return [...Map.groupBy(candidates.toSorted(mostSuitableFirst), networkOf).values()]
    .filter((ofNetwork) => !ofNetwork.some((instance) => known.has(nameOf(instance))))
    .flatMap((ofNetwork) => ofNetwork.slice(0, 1).map((instance) => withoutDefaultProject(nameOf(instance))));
}

/** A container needs no agent. Among those, the one that has run for longest comes first, and then the oldest. */
const mostSuitableFirst = (a: Instance, b: Instance): number =>
  Number(b.type === 'container') - Number(a.type === 'container') ||
  Math.trunc((Date.parse(a.last_used_at ?? '') - Date.parse(b.last_used_at ?? '')) / SAME_BOOT_MS) ||
  Date.parse(a.created_at ?? '') - Date.parse(b.created_at ?? '');

/** Instances that have started within this time have probably started with their server. */
const SAME_BOOT_MS = 600_000;
