import { enumerate } from '../../../checks/framework/finding.ts';
import { withoutDefaultProject } from '../../../checks/framework/lone-project.ts';
import { listUrlsByInstance, withProject } from '../../../sources/probes/config.ts';
import { print } from '../../print.ts';
import { printable } from '../../printable.ts';
import { addInstances, findProblems, type InternetSetup } from '../ask-internet.ts';
import type { ConfigFile } from '../config-file.ts';
import { sourcesIn } from '../configured-sources.ts';
import type { Prompt } from '../prompt.ts';
import type { Discovery } from '../render.ts';
import { suggestInstances } from '../suggest-instances.ts';
import { offerChanges } from './offer.ts';
import { type Change, findSibling, listSettings, valuesAt } from './settings.ts';

/** Offers HTTPS for the configured internet probes, and a second instance for a network that has only one. */
export async function offerInternetUpdates(
  file: ConfigFile,
  discovery: Discovery,
  prompt: Prompt,
  setup: InternetSetup,
): Promise<Discovery> {
  if (!setup.old?.targets.some(({ from }) => from)) return discovery;
  const title = 'These probes would pass while downloads hang, because their requests are small:';
  await offerChanges(file, prompt, title, await findSecureUrls(file, discovery, setup));
  // With URLs on the command line, the user has already chosen the instances.
  if (setup.givenUrls) return discovery;
  return { ...discovery, newInternetProbes: await offerSecondInstances(file, discovery, prompt, setup) };
}

/** Another port has no HTTPS. */
const withHttps = (url: string): string => (new URL(url).port === '' ? url.replace(/^http:/i, 'https:') : url);

async function findSecureUrls(file: ConfigFile, discovery: Discovery, setup: InternetSetup): Promise<Change[]> {
  const correct = (url: string) => (setup.givenUrls?.includes(new URL(url).href) ? url : withHttps(url));
  const outdated = [...listUrlsByInstance(setup.old?.targets ?? [])].filter(([, urls]) =>
    urls.some((url) => correct(url) !== url),
  );
  const targets = outdated.flatMap(([from, urls]) => urls.map((url) => ({ url: correct(url), from })));
  const problems = await findProblems(targets, discovery, setup);
  for (const [name, problem] of problems)
    print(printable(`! ${withoutDefaultProject(name)} keeps HTTP, which misses downloads that hang: ${problem}.`));
  const passing = outdated.map(([from]) => from).filter((from) => !problems.has(from));
  const settings = listSettings(file.read());
  const urls = valuesAt(settings, 'sources.probes.targets.url');
  const hasPassed = (url: (typeof urls)[number]) => {
    const from = findSibling(settings, url, 'from');
    return from !== undefined && passing.includes(withProject(from.value));
  };
  // With an alias, several probes share one URL.
  return urls
    .filter(({ node }) => urls.every((other) => other.node !== node || hasPassed(other)))
    .map((setting) => ({ setting, to: correct(setting.value) }))
    .filter(({ setting, to }) => to !== setting.value);
}

async function offerSecondInstances(file: ConfigFile, discovery: Discovery, prompt: Prompt, setup: InternetSetup) {
  const urlsByInstance = listUrlsByInstance(sourcesIn(file.load()).probes?.targets ?? []);
  const suggestions = await suggestInstances(discovery, new Set(urlsByInstance.keys()));
  const targets = suggestions.flatMap(({ name, neighbour = '' }) =>
    (urlsByInstance.get(neighbour) ?? []).map((url) => ({ url, from: name })),
  );
  if (targets.length === 0) return undefined;
  const names = enumerate([...new Set(targets.map(({ from }) => from))], Number.POSITIVE_INFINITY);
  const question = printable(
    `A second instance tells its own fault from that of its network. Also probe the internet from ${names}?`,
  );
  // --yes alone starts no program in a new instance.
  const isWanted = prompt.acceptsDefaults
    ? await prompt.offer(question, '--internet with both URLs')
    : await prompt.recommend(question, '');
  return isWanted ? addInstances(targets, discovery, setup) : undefined;
}
