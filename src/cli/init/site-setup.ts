import { stripBrackets } from '../../engine/brackets.ts';
import { WebUrl } from '../../protocols/http/web-url.ts';
import { MAX_REDIRECTS } from '../../protocols/probe/redirects.ts';
import { nameOfProbe, type ProbeConfig } from '../../sources/probes/config.ts';
import { isLoopback } from '../listen-address.ts';
import { print } from '../print.ts';
import { printable } from '../printable.ts';
import type { Search } from './discover.ts';
import { locateSite, type Route, type SiteSearch, type SiteTrial } from './locate-site.ts';
import type { Lookups } from './lookups.ts';
import { Progress } from './progress.ts';
import type { Prompt } from './prompt.ts';
import { type Discovery, lxdKeys, type SiteEntry } from './render.ts';
import { isSameDomain, withoutSession } from './site-redirects.ts';
import { describeResult, ownersOf, placeOf } from './site-texts.ts';
import type { Site } from './sites.ts';
import { parseSource, trySource } from './try-source.ts';

/** Tries sites, prints the results, and returns the entries for `sources.probes.targets` that they still lack. */
export class SiteSetup {
  readonly #discovery: Discovery;
  readonly #lookups: Lookups;
  readonly #prompt: Prompt;
  readonly #configured: readonly ProbeConfig[];
  /** Of the configured and the new probes. */
  readonly #names: Set<string>;
  /** Of the sites that the user has named in this run. */
  readonly #givenOrigins = new Set<string>();
  readonly #otherDomains: { readonly host: string; readonly target: URL; readonly hops: number }[] = [];
  #search: SiteSearch | undefined;

  constructor(discovery: Discovery, { lookups, old }: Search, prompt: Prompt) {
    this.#discovery = discovery;
    this.#lookups = lookups;
    this.#prompt = prompt;
    this.#configured = old.probes?.targets.filter(({ from }) => !from) ?? [];
    this.#names = new Set(this.#configured.map(nameOfProbe));
  }

  async add(sites: readonly Site[]): Promise<readonly SiteEntry[]> {
    const entries: SiteEntry[] = [];
    for (const site of sites) {
      for (const { origin } of site) this.#givenOrigins.add(origin);
      const known = this.#findProbe(site);
      if (known) print(`– ${known} already has a probe. To try it again, first remove it from sources.probes.targets.`);
      else entries.push(...(await this.#addSite(site, 0)));
    }
    return entries;
  }

  /** The entries for the host in its own domain to which a site redirects, and for those after it. */
  async followRedirect({ result, url }: Pick<Route, 'result' | 'url'>, hops = 0): Promise<readonly SiteEntry[]> {
    const target = result.redirectTarget && withoutSession(result.redirectTarget, url);
    // The path of a target can differ for each visit, and each run of init would add another one.
    const isKnown = this.#configured.some(
      (probe) => probe.url instanceof WebUrl && probe.url.origin === target?.origin,
    );
    if (!target || isKnown || hops >= MAX_REDIRECTS || this.#findProbe([target])) return [];
    if (!isSameDomain(url, target)) {
      this.#otherDomains.push({ host: url.hostname, target, hops });
      return [];
    }
    print(printable(`  ${url.hostname} redirects to ${nameOf(target)}.`));
    return this.#addSite([target], hops + 1);
  }

  /** Asks about the redirects that lead to other domains. None of these has had a request yet. */
  async offerOtherDomains(): Promise<readonly SiteEntry[]> {
    const entries: SiteEntry[] = [];
    // The list grows if a target redirects again.
    for (const { hops, host, target } of this.#otherDomains) {
      if (this.#givenOrigins.has(target.origin) || this.#findProbe([target])) continue;
      const question = printable(`${host} redirects to ${nameOf(target)}, in another domain. Probe that too?`);
      if (await this.#prompt.offer(question, printable(`--site ${target.origin}`)))
        entries.push(...(await this.#addSite([target], hops + 1)));
    }
    return entries;
  }

  /** @returns the name of the site's probe, if it has one */
  #findProbe(site: Site): string | undefined {
    const hasUrl = this.#configured.some((target) => site.some((url) => isSameUrl(target.url, url)));
    return site.map(nameOf).find((name) => this.#names.has(name)) ?? (hasUrl ? nameOf(site[0]) : undefined);
  }

  /** @param hops the number of redirects that have led to it */
  async #addSite(site: Site, hops: number): Promise<readonly SiteEntry[]> {
    this.#search ??= await prepareSearch(this.#discovery, this.#lookups);
    const found = await chooseScheme(site, this.#search);
    const guess = await confirmGuess(found, this.#prompt);
    const trial: SiteTrial = guess ? { route: guess, isProven: false, guesses: [] } : found;
    const { publicRoute, route } = trial;
    const name = nameOf(site.find(({ protocol }) => protocol === route.url.protocol) ?? route.url);
    this.#names.add(name);
    const status = hops > 0 ? route.result.status : undefined;
    if (status !== undefined && isLogin(status)) {
      print(printable(`✓ ${name} returns ${status}, which its probe expects.`));
      return [{ url: route.url.href, name, ...(route.address && { address: route.address }), status }];
    }
    print(...describeResult(name, trial).map(printable));
    return [...listEntries(name, trial), ...(await this.followRedirect(publicRoute ?? route, hops))];
  }
}

/** A redirect can lead to a login, which refuses a request without a session. */
const isLogin = (status: number): boolean => [400, 401, 403].includes(status);

function listEntries(name: string, { publicRoute, route: { address, url } }: SiteTrial): readonly SiteEntry[] {
  if (!address) return [url.href];
  if (!publicRoute) return [{ url: url.href, name, address }];
  return [publicRoute.url.href, { url: url.href, name: originNameOf(name), address }];
}

/** The name of the probe of a site's published port, beside that of its public name. A name has at most 100 characters. */
export const originNameOf = (name: string): string => `${name.slice(0, 91)} (origin)`;

export const nameOf = (url: URL): string => nameOfProbe({ url: new WebUrl(url.href) });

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

/** A server with a single site answers every name alike, so only its owner knows whether this is the site. */
async function confirmGuess({ guesses: [guess, other], route }: SiteTrial, prompt: Prompt): Promise<Route | undefined> {
  // After a wrong guess, the probe would pass while the real site is down, so --yes doesn't answer this.
  if (!guess || other || prompt.acceptsDefaults) return undefined;
  const question = `${route.url.host} ${route.result.failure?.reason}. ${ownersOf(guess)} at ${placeOf(guess)} responds, but it does so for any host name. Does it serve this site?`;
  return (await prompt.offer(printable(question))) ? guess : undefined;
}
