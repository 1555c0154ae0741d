import { bracketIPv6 } from '../../engine/brackets.ts';
import type { FactsView } from '../../engine/insight.ts';
import { isRunning } from '../../model/cluster-view.ts';
import { instancesByName } from '../../model/instances/index-of-instances.ts';
import { isIdle } from '../../model/instances/instances.ts';
import { dnsOfPort } from '../../model/network/bridge-dns.ts';
import { networkOfNic } from '../../model/network/index-of-networks.ts';
import {
  familyOfProbe,
  isBesideCluster,
  isOutside,
  stepsToAddress,
  stepsToInstance,
} from '../../model/network/paths/from-client.ts';
import type { PathFaults, Step } from '../../model/network/paths/path.ts';
import { pathsToDisks } from '../../model/network/paths/to-disks.ts';
import { pathsToInternet } from '../../model/network/paths/to-internet.ts';
import { isInternetFault, networkNameOf } from '../../model/probes/internet.ts';
import { listProbes, type PlacedProbe } from '../../model/probes/probes.ts';
import { mappingsOf } from '../../model/probes/published.ts';
import { servedCertificateThing } from '../../model/services/served-certificates.ts';
import { type Thing, thingOf } from '../../model/things.ts';
import { dnsThing, instanceThing, programThing } from '../../model/things-of-facts.ts';
import { timing } from '../../model/timing.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import type { CheckContext } from '../framework/check.ts';
import { asConfirmed } from '../framework/confirmation.ts';
import { type DatedFinding, type Finding, findingKey, indexByThing, rankOf } from '../framework/finding.ts';
import { faultsForPaths, faultsOfCuts } from '../framework/path-faults.ts';

/** The findings of the other checks, as if they were confirmed. */
interface Evidence {
  readonly facts: FactsView;
  readonly findings: readonly Finding[];
  readonly about: (thing: Thing) => readonly Finding[];
  /** By the ids of the things in their `affects`. */
  readonly affecting: ReadonlyMap<string, readonly Finding[]>;
  readonly previous: ReadonlyMap<string, DatedFinding>;
  readonly nowMs: number;
  readonly paths: PathFaults;
  /** The ways through the routers on which a probe passes. */
  readonly openWays: ReadonlySet<string>;
}

/** A router notices the loss of a peer after its hold time, which is three minutes by default. */
const MAX_LAG_MS = 300_000;

const isOutage = ({ state }: Finding): boolean => state === 'broken';

export const isPlanned = ({ check, planned, state }: Finding): boolean =>
  planned !== undefined || (check === 'InstanceDown' && state === 'degraded');

export interface Explainer {
  /** The faults that cut the path of a probe, which explain its failure or its losses. */
  causesOf(probe: PlacedProbe): readonly Finding[];
  /**
   * Any other faults of the steps of a failing probe that began with its failure.
   * @param episode all probes without a cause that began to fail with it
   */
  suspectsOf(probe: PlacedProbe, episode: readonly PlacedProbe[]): readonly Finding[];
  failedAtMs(probe: PlacedProbe): number;
  /** The faults that explain why an instance gets no answer from the internet. */
  causesOfWayOut(instance: InstanceFacts, passedAtMs: number | undefined): readonly Finding[];
}

export function prepareCauses(context: CheckContext): Explainer {
  const { facts, limits, nowMs, previousFindings = [] } = context;
  // A cause without an alert would leave the outage unreported.
  const canExplain = (one: Finding) =>
    rankOf(one.state) <= rankOf('degraded') && (!limits.isOff(one.check) || isPlanned(one));
  const findings = context.findings
    .filter(({ wait }) => !wait?.explainsNothing)
    .map(asConfirmed)
    .filter(canExplain);
  const about = indexByThing(findings);
  const affecting = new Map<string, Finding[]>();
  for (const finding of findings)
    for (const { thing } of finding.affects ?? []) affecting.getOrInsert(thing, []).push(finding);
  const previous = new Map(previousFindings.map((finding) => [finding.key, finding]));
  const paths = faultsForPaths(findings, about);
  const openWays = listOpenWays(context, paths);
  const evidence = { facts, findings, about, affecting, previous, nowMs, paths, openWays };
  return {
    causesOf: (probe) => listCauses(evidence, probe),
    suspectsOf: (probe, episode) => listSuspects(evidence, probe, episode),
    failedAtMs: (probe) => failedAtMs(evidence, probe),
    causesOfWayOut: (instance, passedAtMs) => listCausesOfWayOut(evidence, instance, passedAtMs),
  };
}

/** The probes of one direction and address family use the same routers and providers. */
const wayOf = (probe: PlacedProbe): string => `${isOutside(probe) ? 'out' : 'in'} ${familyOfProbe(probe)}`;

const isOfWay = ({ kind }: Step): boolean => kind === 'routers' || kind === 'providers';

function listOpenWays(context: CheckContext, paths: PathFaults): ReadonlySet<string> {
  const ways = new Set<string>();
  for (const probe of listProbes(context)) {
    if (probe.condition !== 'passes' || ways.has(wayOf(probe)) || isBesideCluster(probe)) continue;
    if (stepsToAddress(context.facts, probe, paths).some(isOfWay)) ways.add(wayOf(probe));
  }
  return ways;
}

const knownFailureOf = ({ previous }: Evidence, { thing }: PlacedProbe) =>
  previous.get(findingKey({ check: 'ProbeFailing', thing: thing.id }));

/** A probe may never have passed. */
const failedAtMs = (evidence: Evidence, probe: PlacedProbe): number =>
  probe.passedAtMs ?? knownFailureOf(evidence, probe)?.sinceMs ?? evidence.nowMs;

const isOpenOutage = ({ previous }: Evidence, finding: Finding): boolean =>
  isOutage(finding) && previous.get(findingKey(finding))?.acceptedUntilMs === undefined;

const startOf = ({ nowMs, previous }: Evidence, finding: Finding): number =>
  previous.get(findingKey(finding))?.sinceMs ?? nowMs;

const instancesInUse = ({ instances }: PlacedProbe) => instances.filter((instance) => !isIdle(instance));

function listCauses(evidence: Evidence, probe: PlacedProbe): readonly Finding[] {
  const { about, facts, findings, paths } = evidence;
  const { failure, passedAtMs = 0 } = probe;
  const byInstance = instancesInUse(probe).map((instance) => faultsOfInstance(evidence, probe, instance));
  const ofAddress = [
    ...(mayBeNetwork(probe) ? faultsOfListener(evidence, probe) : []),
    ...(mayBeLost(probe) ? faultsOfCuts(stepsToAddress(facts, probe, paths).toReversed()) : []),
  ];
  if (!failure) return [...byInstance.flat(), ...ofAddress];
  // A fault with which the probe has passed for a while must not hide a new outage.
  const fitsInTime = (finding: Finding) => startOf(evidence, finding) > passedAtMs - timing.finding.probeLead;
  if (failure.step === 'resolve') return findings.filter((one) => stopsNames(one, probe.host));
  if (failure.step === 'certificate')
    return probe.certificate ? about(servedCertificateThing(probe.certificate)).filter(isOutage) : [];
  // The loss of one of several instances, as in a maintenance, should not stop the service.
  const ofInstances = byInstance.every((own) => own.length > 0)
    ? byInstance.flat().filter((one) => fitsInTime(one) || (one.part === 'storage' && isOpenOutage(evidence, one)))
    : byInstance.flat().filter((one) => isOutage(one) && (fitsInTime(one) || probe.lossesAtMs.length > 1));
  const ofBackends = faultsOfBackends(evidence, probe).filter(isOutage);
  return [...ofInstances, ...[...ofAddress, ...ofBackends].filter(fitsInTime)];
}

function listSuspects(evidence: Evidence, probe: PlacedProbe, episode: readonly PlacedProbe[]): readonly Finding[] {
  const { about, facts, openWays, paths } = evidence;
  if (probe.failure?.step === 'resolve' || probe.failure?.step === 'certificate') return [];
  const known = knownFailureOf(evidence, probe);
  const fitsInTime = (one: Finding) => {
    const lagMs = startOf(evidence, one) - failedAtMs(evidence, probe);
    // A duplicate address only takes the traffic when its other holder answers ARP first.
    const mayActLate = one.check === 'InstanceAddressDuplicate' && isOpenOutage(evidence, one);
    return (
      ((mayActLate || lagMs > -timing.finding.probeLead) && lagMs < MAX_LAG_MS) || known?.cause?.thing === one.thing
    );
  };
  const isSuspect = (one: Finding) => one.part !== 'watching' && !isPlanned(one) && fitsInTime(one);
  const ofSteps = (steps: readonly Step[]) =>
    mayBeLost(probe) ? steps.toReversed().flatMap((step) => faultsOfStep(evidence, step)) : [];
  const byInstance = instancesInUse(probe).map((instance) => {
    // A network has a part on each member.
    const isOnWay = ({ member = instance.member, subject }: Finding) =>
      subject.kind !== 'network' || member === instance.member;
    // A full disk does not explain why other instances have become unreachable too.
    const isAlone = !mayBeLost(probe) || episode.every((one) => !mayBeLost(one) || one.instances.includes(instance));
    const own = [
      ...(isAlone ? about(instanceThing(instance)).filter((finding) => !isInternetFault(finding)) : []),
      ...ofSteps(stepsToInstance(facts, probe, instance, paths)),
      ...(mayBeNetwork(probe) ? [] : outagesOfResolvers(evidence, instance)),
      ...(probe.failure?.isRefused ? [] : outagesOfWayOut(evidence, instance)),
    ];
    return own.filter(isOnWay).filter(isSuspect);
  });
  const toAddress = stepsToAddress(facts, probe, paths).filter((step) => !isOfWay(step) || !openWays.has(wayOf(probe)));
  return [
    ...(byInstance.every((own) => own.length > 0) ? byInstance.flat() : []),
    ...[...ofSteps(toAddress), ...faultsOfBackends(evidence, probe)].filter(isSuspect),
  ];
}

/** A reverse proxy or an application that cannot resolve its backend accepts connections, and then fails. */
const outagesOfResolvers = ({ about, facts }: Evidence, instance: InstanceFacts): readonly Finding[] =>
  instance.nics
    .flatMap((nic) => dnsOfPort(facts, { instance, network: networkOfNic(facts, instance, nic) }))
    .flatMap((server) => about(dnsThing(server)).filter(isOutage));

function listCausesOfWayOut(evidence: Evidence, instance: InstanceFacts, passedAtMs = 0): readonly Finding[] {
  const { facts, findings, paths } = evidence;
  return [
    ...pathsToInternet(facts, instance, paths).flatMap(({ steps }) => faultsOfCuts(steps)),
    ...outagesOfResolvers(evidence, instance),
    // The path of a bridge ends at its server, but its traffic takes the same routers.
    ...findings.filter((finding) => isOutage(finding) && (finding.cuts === 'routers' || finding.cuts === 'providers')),
    // A fault with which the probes have passed for a while must not hide a new outage.
  ].filter((finding) => startOf(evidence, finding) > passedAtMs - timing.finding.probeLead);
}

/** What keeps an instance or a neighbour on its network from the internet, such as a firewall or a dead dnsmasq, also stops its site. */
function outagesOfWayOut({ facts, findings }: Evidence, instance: InstanceFacts): readonly Finding[] {
  const network = networkNameOf(instance);
  return findings.filter(isInternetFault).filter(({ member, name, thing }) => {
    if (thing === instanceThing(instance).id) return true;
    const neighbour = member === instance.member && instancesByName(facts).get(name);
    return neighbour && network !== undefined && networkNameOf(neighbour) === network;
  });
}

function faultsOfStep({ about, affecting }: Evidence, { fault, needs = [], things = [] }: Step): readonly Finding[] {
  const ofThings = [...things, ...needs].flatMap((thing) => [...about(thing), ...(affecting.get(thing.id) ?? [])]);
  return fault ? [fault as Finding, ...ofThings] : ofThings;
}

/** Resolvers answer from their caches for a while, so the time of such a fault proves nothing. */
const stopsNames = (finding: Finding, host: string): boolean =>
  isOutage(finding) &&
  (finding.check === 'DnsServiceDown' ||
    (finding.subject.kind === 'zone' && `.${host}`.endsWith(`.${finding.subject.keys[0]?.replace(/\.$/, '')}`)));

/** A fault of the network does not explain a failure after the connection. */
const mayBeNetwork = ({ failure }: PlacedProbe): boolean => !failure || failure.step === 'connect';

/** A refusal has crossed the network in both directions. */
const mayBeLost = (probe: PlacedProbe): boolean => mayBeNetwork(probe) && !probe.failure?.isRefused;

/** An instance without internet can still serve its clients. */
const canStopService = (finding: Finding): boolean =>
  !isInternetFault(finding) &&
  (isOutage(finding) || finding.isOutOfService === true || finding.mayStopService === true);

function faultsOfInstance(evidence: Evidence, probe: PlacedProbe, instance: InstanceFacts): readonly Finding[] {
  const { about, affecting, facts, paths } = evidence;
  const balancer = about(programThing('HAProxy', instance));
  const steps = [
    ...(mayBeNetwork(probe) ? stepsToInstance(facts, probe, instance, paths) : []),
    ...pathsToDisks(facts, instance, paths).flatMap((path) => path.steps),
  ];
  return [
    ...about(instanceThing(instance)).filter(canStopService),
    ...(affecting.get(instanceThing(instance).id) ?? []).filter(({ mayStopService }) => mayStopService),
    ...about(thingOf('server', instance.member)).filter(
      (one) => one.isOutOfService && (isOutage(one) || !isRunning(instance)),
    ),
    ...balancer.filter(({ check }) => check === 'HaproxyDown' || check === 'HaproxyFrontendStopped'),
    ...faultsOfCuts(steps),
  ];
}

/** The forward or load balancer. */
function faultsOfListener({ about }: Evidence, { address = '', port, publication }: PlacedProbe): readonly Finding[] {
  const targets = publication ? mappingsOf(publication, port).map((mapping) => mapping.address) : [];
  return [
    ...(publication?.listener ? about(publication.listener.thing) : []).filter(({ items }) =>
      items?.some((item) => targets.includes(item)),
    ),
    ...about(thingOf('balanced', `${bracketIPv6(address)}:${port}/tcp`)),
  ];
}

/** Without a server, HAProxy returns 503, or closes a TCP connection. */
const faultsOfBackends = ({ about }: Evidence, probe: PlacedProbe): readonly Finding[] =>
  mayBeNetwork(probe) || (probe.status ?? 500) < 500
    ? []
    : probe.backends.flatMap(({ name }) => about(thingOf('backend', name)));
