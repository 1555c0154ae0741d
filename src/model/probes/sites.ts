import { bracketIPv6 } from '../../engine/brackets.ts';
import type { FactsView, HasSeen } from '../../engine/insight.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { probesFacts } from '../../sources/probes/facts.ts';
import { instanceName } from '../instances/index-of-instances.ts';
import { isIdle } from '../instances/instances.ts';
import { hasOnlyDefaultProject } from '../members/cluster-size.ts';
import type { NotVerified } from '../watching/not-verified/item.ts';
import { listProbes } from './probes.ts';
import { isLoopback, isRoutable, listPublications, mappingsOf, type Publication } from './published.ts';
import { listCandidates, listensOnItsServer } from './targets.ts';

/** A published port that may serve a web site. */
export interface WebPort {
  readonly address: string;
  readonly port: number;
  readonly instances: readonly InstanceFacts[];
}

const instancesBehind = (publication: Publication, port: number): readonly InstanceFacts[] => [
  ...new Set(mappingsOf(publication, port).flatMap(({ instances }) => instances)),
];

/**
 * The published ports that have the same number as the site's port, followed by other ports that lead to a web server.
 */
export function listWebPorts(
  facts: FactsView,
  site: { readonly port: number; readonly protocol: string; readonly isOnServer: boolean },
): readonly WebPort[] {
  const ports = listPublications(facts)
    .filter((publication) => mappingsOf(publication, site.port).length > 0)
    .map((publication) => ({ publication, port: site.port }));
  for (const { publication, target } of listCandidates(facts))
    if (target?.protocol === site.protocol && target.port !== site.port) ports.push({ publication, port: target.port });
  const reached: WebPort[] = [];
  for (const { port, publication } of ports) {
    const address = publication.isOnOwnHost ? '127.0.0.1' : publication.address;
    const isClusterAddress =
      !publication.isProxied || listensOnItsServer(facts, publication, `${bracketIPv6(address)}:${port}`);
    if (isLoopback(address) ? site.isOnServer : isRoutable(address) && isClusterAddress)
      reached.push({ address, port, instances: instancesBehind(publication, port) });
  }
  return reached;
}

const schemesByPort: Readonly<Record<number, string>> = { 80: 'http', 443: 'https' };

/**
 * The published web ports that no configured probe visits. A derived probe doesn't count: it knows no host name, so a
 * reverse proxy answers it with its default site, even if all real sites fail.
 */
export function sitesNotVerified(facts: FactsView, hasSeen: HasSeen): readonly NotVerified[] {
  const siteProbes = listProbes({ facts, hasSeen }).filter(
    ({ owner, protocol }) => !owner && protocol.startsWith('http'),
  );
  const items: NotVerified[] = [];
  for (const { isExcluded, name, publication, target } of listCandidates(facts)) {
    const scheme = target && schemesByPort[target.port];
    if (!scheme || isExcluded) continue;
    const instances = instancesBehind(publication, target.port);
    if (instances.length > 0 && instances.every(isIdle)) continue;
    // One probe is enough for an instance that publishes the port on several addresses.
    const isVisited = siteProbes.some(
      (probe) =>
        probe.port === target.port &&
        (probe.publication === publication || probe.instances.some((instance) => instances.includes(instance))),
    );
    if (isVisited) continue;
    const owners = instances
      .map((instance) => (hasOnlyDefaultProject(facts) ? instance.name : instanceName(instance)))
      .join(', ');
    items.push({
      source: probesFacts.source,
      subject: `the web sites at ${name}${owners && ` (${owners})`}`,
      reason: 'no probe asks this port for a site by its name',
      remedy: `run \`rackwatch init --site ${scheme}://NAME\` with the name of each site`,
      input: 'site-probe',
    });
  }
  return items;
}
