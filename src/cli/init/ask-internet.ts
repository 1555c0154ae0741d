import { describeError } from '../../engine/errors.ts';
import { describeUnmonitored, listInternetResults } from '../../model/probes/internet.ts';
import { isInstanceName, MAX_URLS_OF_INSTANCE, type ProbesConfig, withProject } from '../../sources/probes/config.ts';
import { areOfSeveralHosts, MAX_PROBING_INSTANCES } from '../../sources/probes/facts.ts';
import { print } from '../print.ts';
import { printable } from '../printable.ts';
import type { KeySetup } from './keys/index.ts';
import { Progress } from './progress.ts';
import type { Prompt } from './prompt.ts';
import { type Discovery, lxdKeys, type NewInternetProbes } from './render.ts';
import { parseSites } from './sites.ts';
import { suggestInstances } from './suggest-instances.ts';
import { parseSource, trySource } from './try-source.ts';

/**
 * A bare name gets HTTPS, because its handshake needs packets of full size, as a download does.
 * @throws unless these are URLs of at least two hosts
 */
export function parseInternetUrls(texts: readonly string[]): readonly string[] {
  const urls = parseSites(texts).map(([url]) => url);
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
    'rackwatch can check that your instances reach the internet. It then runs curl or wget in two instances per network, once a minute.',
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

export interface InternetSetup {
  readonly givenUrls: readonly string[] | undefined;
  readonly keys: KeySetup;
  readonly old: ProbesConfig | undefined;
}

/** Tries the URLs in the chosen instances. @returns the probes that have passed */
export async function offerInternetProbes(
  discovery: Discovery,
  prompt: Prompt,
  setup: InternetSetup,
): Promise<NewInternetProbes | undefined> {
  const { givenUrls, old } = setup;
  const urls = givenUrls ?? (await askForUrls(discovery, prompt, old));
  if (urls.length === 0) return undefined;
  const known = new Set(old?.targets.flatMap(({ from }) => from ?? []));
  const suggested = (await suggestInstances(discovery, known)).map(({ name }) => name);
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
  if (added.length === 0) print('– No internet probe was added: each network has enough of them, or you chose none.');
  return addInstances(
    chosen.flatMap((from) => urls.map((url) => ({ url, from }))),
    discovery,
    setup,
  );
}

type Targets = NewInternetProbes['targets'];

/** Tries the probes, and prints the result for each instance. @returns the probes of the instances that have passed */
export async function addInstances(
  targets: Targets,
  discovery: Discovery,
  setup: InternetSetup,
): Promise<NewInternetProbes | undefined> {
  const problems = await findProblems(targets, discovery, setup);
  for (const name of new Set(targets.map(({ from }) => from))) {
    const problem = problems.get(name);
    print(printable(problem ? `! ${name} was not added: ${problem}.` : `✓ ${name} reaches the internet.`));
  }
  if (problems.values().some((problem) => problem.includes('https://')))
    print('  If HTTP works there, check the MTU and port 443, and set environment.https_proxy if you use a proxy.');
  const passing = targets.filter(({ from }) => !problems.has(from));
  return passing.length > 0 ? { targets: passing, needsAccess: !setup.old?.lxd } : undefined;
}

/** Runs the probes once. @returns why an instance has not passed, by its `from` */
export async function findProblems(targets: Targets, discovery: Discovery, { keys, old }: InternetSetup) {
  const problems = new Map<string, string>();
  const names = [...new Set(targets.map(({ from }) => from))];
  if (names.length === 0) return problems;
  const settings = parseSource<ProbesConfig>('probes', { lxd: lxdKeys(discovery), targets });
  const lxd = await keys.forPrograms(discovery, names.map(withProject), old?.lxd ?? settings.lxd ?? {});
  const trial = trySource('probes', { ...settings, lxd });
  const { facts, unread } = await new Progress().watch('instances', trial);
  for (const name of names) {
    const result = facts && listInternetResults(facts).find(({ instance }) => instance === withProject(name));
    const problem = result ? describeUnmonitored(result) : (unread[0]?.reason ?? 'it has not answered in time');
    if (problem) problems.set(name, problem);
  }
  return problems;
}
