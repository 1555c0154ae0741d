import { bracketIPv6 } from '../../engine/brackets.ts';
import type { FactsView, HasSeen } from '../../engine/insight.ts';
import { dnsFacts } from '../../sources/dns/facts.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { type ProbeResult, probesFacts } from '../../sources/probes/facts.ts';
import { hasJustPassed } from '../instances/established/established.ts';
import { isAllowedToStop, switchesOff } from '../instances/exceptions.ts';
import { instanceName, knownInstances } from '../instances/index-of-instances.ts';
import { hasEndedByItself, isIdle } from '../instances/instances.ts';
import { hasEverAnswered, holdersOf, mustAnswer } from '../inventories/probe-things.ts';
import { currentList } from '../known-list.ts';
import { formerHolders, unreadHolders } from '../network/listeners.ts';
import { oncePerView } from '../once-per-view.ts';
import { canonicalAddress, contains, parsePrefix } from '../routing/prefix.ts';
import { type Backend, backendsOf } from '../services/backends.ts';
import type { Thing } from '../things.ts';
import { thingOf } from '../things.ts';
import type { NotVerified } from '../watching/not-verified/item.ts';
import type { Publication } from './published.ts';
import { isLoopback, isRoutable, listPublications, mappingsOf } from './published.ts';
import { linkSiteProbes } from './site-probes.ts';
import { type Candidate, devicesOf, listCandidates, probeTargets } from './targets.ts';

/**
 * `unreached`: a derived probe fails, and its port is not expected to answer. `idle`: its instances need not run.
 * `cutOff`: the network or the resolver of rackwatch has failed.
 */
export type ProbeCondition = 'passes' | 'fails' | 'unreached' | 'idle' | 'cutOff';

/** A probe with its place in the cluster. */
export interface PlacedProbe extends ProbeResult {
  readonly thing: Thing;
  readonly condition: ProbeCondition;
  /** Time since the start of its last round. */
  readonly ageSeconds: number;
  readonly publication: Publication | undefined;
  /** The instances that receive the probe's connections. */
  readonly instances: readonly InstanceFacts[];
  /** The HAProxy backends to which these instances may pass the probe's requests. */
  readonly backends: readonly Backend[];
  /** For the probe of a site's public name: the probe of its published port, if both fail for the same reason. */
  readonly failingOrigin?: PlacedProbe;
}

export const probeThing = (name: string): Thing => thingOf('probe', name);

const publicationsByAddress = oncePerView((facts) =>
  Map.groupBy(listPublications(facts), ({ address }) => (address.includes('/') ? 'prefixes' : address)),
);

/** The published address and the instances that a connection reaches. */
export function locateAddress(
  facts: FactsView,
  result: Pick<ProbeResult, 'address' | 'failure' | 'owner' | 'port'>,
  hasSeen: HasSeen = () => false,
): Pick<PlacedProbe, 'instances' | 'publication'> {
  const address = canonicalAddress(result.address ?? '') ?? '';
  const atAddress = [address, 'prefixes']
    .flatMap((key) => publicationsByAddress(facts).get(key) ?? [])
    .filter((candidate) => contains(parsePrefix(candidate.address), parsePrefix(address)));
  const onLoopback = isLoopback(address) ? listPublications(facts).filter(({ isOnOwnHost }) => isOnOwnHost) : [];
  const publication = [...atAddress, ...onLoopback].find((candidate) => mappingsOf(candidate, result.port).length > 0);
  if (!publication) {
    const owner =
      result.owner && knownInstances(facts)?.find((instance) => result.owner?.startsWith(devicesOf(instance)));
    return { publication, instances: owner ? [owner] : holdersOf(facts, address, result.failure && hasSeen) };
  }
  const { listener } = publication;
  const instances = mappingsOf(publication, result.port).flatMap(({ address: target = '', instances: holders }) => {
    if (holders.length > 0 || !listener) return holders;
    // A stopped instance reports no address.
    const stopped = formerHolders(facts, listener, target, hasSeen)?.map(({ instance }) => instance) ?? [];
    return [...stopped, ...unreadHolders(facts, listener, target, hasSeen)];
  });
  return { publication, instances: [...new Set(instances)] };
}

/** HAProxy does not report its rules, so a backend that is named like the site is assumed to serve it. */
function backendsBehind(facts: FactsView, host: string, instances: readonly InstanceFacts[]): readonly Backend[] {
  const names = instances.map(instanceName);
  const backends = backendsOf(facts).filter(({ balancers }) =>
    balancers.some((balancer) => names.includes(instanceName(balancer))),
  );
  const named = backends.filter(({ proxy }) => proxy === host || proxy === host.split('.')[0]);
  return named.length > 0 ? named : backends;
}

/** Returns a test for failures of rackwatch's own network or resolver, which say nothing about the probed service. */
function createLocalFailureTest(facts: FactsView): (result: ProbeResult) => boolean {
  const results = currentList(facts, probesFacts, 'results');
  const resolves = results.some(({ seconds }) => seconds.resolve !== undefined);
  return ({ failure }) => failure?.isLocal === true && !(failure.step === 'resolve' && resolves);
}

/**
 * A configured probe shows that the user expects the service, so it only excuses a short stop (see declared.ts), and
 * never an instance that stopped by itself.
 */
export const isExcused = ({ owner }: ProbeResult, instance: InstanceFacts): boolean =>
  owner
    ? isIdle(instance) || isAllowedToStop(instance) || instance.isMissedByProbe === true
    : isIdle(instance) && instance.stopReason !== 'itself';

function isExpected(result: ProbeResult, instances: readonly InstanceFacts[], hasSeen: HasSeen): boolean {
  if (!result.owner || instances.length === 0) return mustAnswer(result, hasSeen);
  if (instances.every((instance) => switchesOff(instance, 'ProbeFailing'))) return false;
  if (instances.every(({ hangingStart }) => hangingStart)) return hasEverAnswered(result, hasSeen);
  const hasServedUntilCrash = (instance: InstanceFacts) =>
    hasEndedByItself(instance) && hasJustPassed(result, instance.stoppedAtMs ?? 0);
  return mustAnswer(result, hasSeen) || instances.every(hasServedUntilCrash);
}

function placeProbes(facts: FactsView, hasSeen: HasSeen): readonly PlacedProbe[] {
  const targets = probeTargets(facts);
  const published = targets && new Set(targets.map(({ name }) => name));
  const isLocalFailure = createLocalFailureTest(facts);
  const conditionOf = (result: ProbeResult, instances: readonly InstanceFacts[]): ProbeCondition => {
    if (!result.failure) return 'passes';
    if (instances.length > 0 && instances.every((instance) => isExcused(result, instance))) return 'idle';
    if (!isExpected(result, instances, hasSeen)) return 'unreached';
    return isLocalFailure(result) ? 'cutOff' : 'fails';
  };
  return facts.of(probesFacts).flatMap(({ ageSeconds, facts: { results = [], roundSeconds = 0 }, up }) =>
    results
      .filter(({ name, owner }) => up && (!owner || published?.has(name) !== false))
      .map((result) => {
        const place = locateAddress(facts, result, hasSeen);
        return {
          thing: probeThing(result.name),
          condition: conditionOf(result, place.instances),
          ageSeconds: ageSeconds + roundSeconds,
          backends: backendsBehind(facts, result.host, place.instances),
          ...place,
          ...result,
          lossesAtMs: isExpected(result, place.instances, hasSeen) ? result.lossesAtMs : [],
        };
      }),
  );
}

const placed = new WeakMap<FactsView, readonly PlacedProbe[]>();

export interface ProbeInput {
  readonly facts: FactsView;
  readonly hasSeen: HasSeen;
}

export function listProbes({ facts, hasSeen }: ProbeInput): readonly PlacedProbe[] {
  const probes = placed.get(facts) ?? linkSiteProbes(placeProbes(facts, hasSeen));
  placed.set(facts, probes);
  return probes;
}

/** Completes a sentence about a probe that is `unreached`. */
export const excuseOf = ({ hasAnswered }: ProbeResult): string =>
  hasAnswered ? 'not expected to answer' : 'not reachable from here';

/** Completes a sentence about a probe that has failed: `refuses connections`. */
export const reasonOf = ({ failure, onlyLargeFail }: ProbeResult): string =>
  onlyLargeFail ? 'answers small requests, but no large ones' : (failure?.reason ?? '');

export interface Unprobed extends Candidate {
  /** The `targets` entry that would probe this candidate. */
  readonly line: string | undefined;
}

/** The published ports and addresses that neither a probe nor a DNS query tests. */
export function listUnprobed(input: ProbeInput): readonly Unprobed[] {
  const probed = new Set([
    ...listProbes(input).flatMap(({ port, publication }) =>
      publication ? [publication.address, `${bracketIPv6(publication.address)}:${port}`] : [],
    ),
    ...input.facts.of(dnsFacts).map(({ facts: { server } }) => canonicalAddress(server?.name ?? '')),
  ]);
  return listCandidates(input.facts)
    .filter(({ name, obstacle }) => obstacle && !probed.has(name))
    .map((candidate) => {
      const { needsProbe, publication, target } = candidate;
      const host = isRoutable(publication.address) ? bracketIPv6(publication.address) : 'ADDRESS';
      return { ...candidate, line: needsProbe ? `- tcp://${host}:${target?.port ?? 'PORT'}` : undefined };
    });
}

export function probesNotVerified(facts: FactsView, hasSeen: HasSeen): readonly NotVerified[] {
  const unreached = listProbes({ facts, hasSeen }).filter(({ condition }) => condition === 'unreached');
  const describe = (probe: PlacedProbe) => `it is ${excuseOf(probe)}, and ${reasonOf(probe)}`;
  return [...Map.groupBy(unreached, describe)].map(([reason, [first, ...others]]) => ({
    source: probesFacts.source,
    subject: `the service at ${first?.name}${others.length > 0 ? `, and ${others.length} more` : ''}`,
    reason,
    remedy: first?.hasAnswered
      ? 'if it must answer, add it to `targets`. Otherwise add it to `exclude_targets`'
      : 'check that its instance listens and that this host has a route to it, or add it to `exclude_targets`',
    input: 'probe-route',
  }));
}
