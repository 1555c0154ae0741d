import { isIP } from 'node:net';
import { enumerate } from '../../checks/framework/finding.ts';
import { withoutDefaultProject } from '../../checks/framework/lone-project.ts';
import { bracketIPv6, stripBrackets } from '../../engine/brackets.ts';
import { describeError } from '../../engine/errors.ts';
import { WebUrl } from '../../protocols/http/web-url.ts';
import { nameOfProbe, partsOfUrl } from '../../sources/probes/config.ts';
import { isLoopback } from '../listen-address.ts';
import { print } from '../print.ts';
import { printable } from '../printable.ts';
import type { Search } from './discover.ts';
import { locateSite, type Route, type SiteSearch, type SiteTrial } from './locate-site.ts';
import type { Lookups } from './lookups.ts';
import { Progress } from './progress.ts';
import type { Prompt } from './prompt.ts';
import { type Discovery, lxdKeys, type SiteEntry } from './render.ts';
import { parseSites, type Site } from './sites.ts';
import { parseSource, trySource } from './try-source.ts';

const NONE = 'none';

/** At a terminal, a wrong answer is asked for again. */
export async function askForSites(prompt: Prompt): Promise<readonly Site[]> {
  for (;;) {
    const answer = await prompt.ask(
      'Websites to monitor, such as www.example.net (separate several with spaces)',
      NONE,
    );
    if (/^(none|no?)$/i.test(answer)) return [];
    try {
      // An older script can have a line to spare, such as `y` or a password, which must not become a site.
      if (!/[.:]/.test(answer)) throw new Error('enter a full host name, or a URL such as http://nas');
      return parseSites([answer]);
    } catch (error) {
      print(
        prompt.isInteractive
          ? `  ${printable(describeError(error))}`
          : '  That is not a list of websites, so none were added.',
      );
      if (!prompt.isInteractive) return [];
    }
  }
}

/** Tries each new site, prints the result, and returns the entries for `sources.probes.targets`. */
export async function trySites(
  sites: readonly Site[],
  discovery: Discovery,
  { lookups, old }: Search,
  prompt: Prompt,
): Promise<readonly SiteEntry[]> {
  const targets = old.probes?.targets.filter(({ from }) => !from) ?? [];
  const names = new Set(targets.map(nameOfProbe));
  const entries: SiteEntry[] = [];
  let search: SiteSearch | undefined;
  for (const site of sites) {
    const known = site.map(nameOf).find((name) => names.has(name));
    if (known || targets.some((target) => site.some((url) => isSameUrl(target.url, url)))) {
      print(
        `– ${known ?? nameOf(site[0])} already has a probe. To try it again, first remove it from sources.probes.targets.`,
      );
      continue;
    }
    search ??= await prepareSearch(discovery, lookups);
    const trial = await chooseScheme(site, search);
    const route = (await confirmGuess(trial, prompt)) ?? trial.route;
    const name = nameOf(site.find(({ protocol }) => protocol === route.url.protocol) ?? route.url);
    print(
      ...describeResult(name, route === trial.route ? trial : { route, isProven: false, guesses: [] }).map(printable),
    );
    names.add(name);
    entries.push(route.address ? { url: route.url.href, name, address: route.address } : route.url.href);
  }
  return entries;
}

const nameOf = (url: URL): string => nameOfProbe({ url: new WebUrl(url.href) });

const isSameUrl = (configured: WebUrl | string, url: URL): boolean =>
  typeof configured !== 'string' && new URL(configured.reveal()).href === url.href;

/** Reads the cluster as `serve` will, so that both agree on the instance behind a port. */
async function prepareSearch(discovery: Discovery, { network }: Lookups): Promise<SiteSearch> {
  const { access, links, lxd } = discovery;
  const settings = parseSource(lxd.server, { ...lxdKeys(discovery), links });
  const { facts, failureOf } = await new Progress().watch('published ports', trySource(lxd.server, settings));
  const failure = failureOf('cluster', 'networks') ?? failureOf('instances', 'instances');
  if (failure)
    print(
      printable(`! Some published ports are unknown, so a site may not be linked to its instance: ${failure.message}`),
    );
  const isOnServer =
    access.endpoint.startsWith('unix:') || isLoopback(stripBrackets(new URL(access.endpoint).hostname));
  return { facts, network, isOnServer };
}

/**
 * A bare name gets HTTP only if nothing shows that it has HTTPS. Otherwise the default site on port 80 would hide a
 * wrong certificate or a failing site.
 */
async function chooseScheme([first, second]: Site, search: SiteSearch): Promise<SiteTrial> {
  const secure = await locateSite(first, search);
  const { failure, status } = secure.route.result;
  if (!second || secure.isProven || status !== undefined) return secure;
  const plain = await locateSite(second, search);
  const hasPlain = plain.route.result.status !== undefined || plain.guesses.length > 0;
  const lacksSecure = failure?.step !== 'certificate' && secure.guesses.length === 0;
  return plain.isProven || (hasPlain && lacksSecure) ? plain : secure;
}

const placeOf = ({ address = '', url }: Route): string =>
  `${bracketIPv6(address)}:${partsOfUrl({ url: url.origin }).port}`;

const ownersOf = ({ instances }: Route): string => enumerate(instances.map(withoutDefaultProject)) || 'the cluster';

/** A server with a single site answers every name alike, so only its owner knows whether this is the site. */
async function confirmGuess({ guesses: [guess, other], route }: SiteTrial, prompt: Prompt): Promise<Route | undefined> {
  // After a wrong guess, the probe would pass while the real site is down, so --yes doesn't answer this.
  if (!guess || other || prompt.acceptsDefaults) return undefined;
  const question = `${route.url.host} ${route.result.failure?.reason}. ${ownersOf(guess)} at ${placeOf(guess)} responds, but it does so for any host name. Does it serve this site?`;
  return (await prompt.offer(printable(question))) ? guess : undefined;
}

const MAX_GUESSES = 3;

const describeGuess = (guess: Route): string =>
  `${ownersOf(guess)} (then use the probe { url: "${guess.url.origin}${guess.url.pathname}", address: "${guess.address}" })`;

function describeResult(name: string, { guesses, isProven, route }: SiteTrial): readonly string[] {
  const { address, instances, result } = route;
  const { failure, status } = result;
  const lines = [failure ? `! ${name} ${failure.reason}.` : `✓ ${name} returns ${status}.`];
  if (address)
    lines.push(
      `It is served by ${ownersOf(route)}. The probe goes straight to ${placeOf(route)}, so it does not test DNS or your router.`,
    );
  else if (instances.length > 0 && !isProven && status !== undefined && !isIP(stripBrackets(route.url.hostname)))
    lines.push(
      `The answer is from ${ownersOf(route)}, which answers every host name alike. Check the spelling, or the probe may only test its default site.`,
    );
  else if (instances.length > 0) lines.push(`It is served by ${ownersOf(route)}.`);
  else if (guesses.length > 0)
    lines.push(`It may be behind ${guesses.slice(0, MAX_GUESSES).map(describeGuess).join(' or ')}.`);
  else
    lines.push('init found no published port that serves it, so rackwatch cannot name the instance if the site fails.');
  if (failure?.step === 'certificate')
    lines.push(
      'If the certificate is self-signed or from your own CA, set `server_fingerprint` or `ca_file` for its probe.',
    );
  if (failure) lines.push('The probe was added anyway, and will report an outage until the site works.');
  return lines.map((line, index) => (index === 0 ? line : `  ${line}`));
}
