import { isIP } from 'node:net';
import type { FactsView } from '../../engine/insight.ts';
import { instanceName } from '../../model/instances/index-of-instances.ts';
import { locateAddress } from '../../model/probes/probes.ts';
import { listWebPorts, type WebPort } from '../../model/probes/sites.ts';
import type { Network } from '../../protocols/probe/network.ts';
import type { Attempt } from '../../protocols/probe/result.ts';
import { partsOfUrl } from '../../sources/probes/config.ts';
import { type Answer, askForStartPage, isSameSite, knowsName, tryAsProbe, tryAsVisitor } from './site-answers.ts';

export interface SiteSearch {
  /** Undefined if LXD or Incus could not be read. */
  readonly facts: FactsView | undefined;
  readonly network: Network;
  /** Whether this host is the server, and so reaches the ports that only listen on its loopback. */
  readonly isOnServer: boolean;
}

/** A way to probe a site, and the result of trying it. */
export interface Route {
  readonly url: URL;
  /** Set if the probe goes to a published port, instead of the address in DNS. */
  readonly address?: string;
  readonly result: Attempt;
  /** Names of the instances that get its connections. */
  readonly instances: readonly string[];
}

export interface SiteTrial {
  readonly route: Route;
  /** If `route` goes to a published port, and the site works at its address in DNS too: that route. */
  readonly publicRoute?: Route | undefined;
  /** The answer of a published port has shown that it serves this site. */
  readonly isProven: boolean;
  /** Published ports that may serve the site, if it doesn't answer at its address in DNS and none is proven. */
  readonly guesses: readonly Route[];
}

/** Each gets up to four requests for each site. */
const MAX_PORTS = 50;

/** Tries a site at its address in DNS. Unless that address is in the cluster, it looks for the port that serves it. */
export async function locateSite(url: URL, search: SiteSearch): Promise<SiteTrial> {
  const { facts, isOnServer, network } = search;
  const { host, port, protocol } = partsOfUrl({ url: url.origin });
  const result = await tryAsProbe(url, undefined, network);
  const instances = facts ? locateAddress(facts, { ...result, port }).instances.map(instanceName) : [];
  const direct = { url, result, instances };
  if (!facts || isIP(host)) return { route: direct, isProven: false, guesses: [] };
  const { address = '', status } = result;
  const inDns = status === undefined ? undefined : await askForStartPage(url, address, network);
  if (instances.length > 0) {
    const isCertified = !result.failure && hasCertificateFor(url, result);
    const isProven = isCertified || (inDns !== undefined && (await knowsName(url, inDns, address, network)));
    return { route: direct, isProven, guesses: [] };
  }
  const ports = listWebPorts(facts, { port, protocol, isOnServer }).slice(0, MAX_PORTS);
  const tried = await Promise.all(ports.map((one) => tryPort(url, one, inDns, network)));
  // A site that works at its address in DNS keeps that, unless the probe passes at the port too.
  const usable = tried
    .filter((one) => one !== undefined)
    .filter(({ route }) => result.failure || !route.result.failure);
  const proven = distinctRoutes(usable.filter(({ isProven }) => isProven).map(({ route }) => route));
  const [only, other] = proven;
  if (only?.address && !other) {
    const worksByName = await tryAsVisitor(url, { url: only.url, address: only.address }, network, result);
    return { route: only, publicRoute: worksByName && direct, isProven: true, guesses: [] };
  }
  if (status !== undefined) return { route: direct, isProven: false, guesses: [] };
  const passing = usable.map(({ route }) => route).filter((route) => !route.result.failure);
  return { route: direct, isProven: false, guesses: only ? proven : distinctRoutes(passing) };
}

async function tryPort(site: URL, { address, instances, port }: WebPort, inDns: Answer | undefined, network: Network) {
  // A router can forward its port 443 to another port of the server.
  const url = new URL(site);
  url.port = String(port);
  const answer = await askForStartPage(url, address, network);
  if (answer.status === undefined) return undefined;
  const isKnown = (inDns && isSameSite(inDns, answer)) || (await knowsName(url, answer, address, network));
  // Over HTTP, nothing shows who owns a port that is not proven, so it doesn't get the path and the query.
  const mayGetUrl = isKnown || url.protocol === 'https:';
  const result = await tryAsProbe(mayGetUrl ? url : new URL(url.origin), address, network);
  const route: Route = { url, address, result, instances: instances.map(instanceName) };
  // Another server that answers at the address in DNS may have a certificate for the name too.
  return { route, isProven: isKnown || (hasCertificateFor(url, result) && !inDns) };
}

/** A wildcard certificate doesn't count, because it also fits the sites that are hosted elsewhere. */
const hasCertificateFor = ({ hostname }: URL, { certificate }: Route['result']): boolean =>
  certificate?.subject === hostname;

/** One route for each set of instances, and only passing ones if there are any. */
function distinctRoutes(routes: readonly Route[]): readonly Route[] {
  const passing = routes.filter(({ result }) => !result.failure);
  const best = passing.length > 0 ? passing : routes;
  const keys = best.map(({ instances }) => instances.join());
  return best.filter((_, index) => keys.indexOf(keys[index] ?? '') === index);
}
