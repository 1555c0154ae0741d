import { bracketIPv6 } from '../../engine/brackets.ts';
import type { FactsView } from '../../engine/insight.ts';
import { isRunning } from '../../model/cluster-view.ts';
import { isIdle } from '../../model/instances.ts';
import { stepsFromClient } from '../../model/paths/from-client.ts';
import type { PathFaults } from '../../model/paths/path.ts';
import { pathsToDisks } from '../../model/paths/to-disks.ts';
import type { PlacedProbe } from '../../model/probes/probes.ts';
import { mappingsOf } from '../../model/probes/published.ts';
import { contains, parsePrefix } from '../../model/routes/prefix.ts';
import { servedCertificateThing } from '../../model/served-certificates.ts';
import { type Thing, thingOf } from '../../model/things.ts';
import { instanceThing, programThing } from '../../model/things-of-facts.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import type { CheckContext } from '../check.ts';
import { asConfirmed } from '../confirmation.ts';
import { type Finding, findingKey, indexByThing, rankOf } from '../finding.ts';
import { faultsForPaths, faultsOfCuts } from '../path-faults.ts';

/** The findings of the other checks, as if they were confirmed. */
interface Evidence {
  readonly facts: FactsView;
  readonly findings: readonly Finding[];
  readonly about: (thing: Thing) => readonly Finding[];
  readonly paths: PathFaults;
}

/** The sources are read at different times, so a fault may be seen before the last success of a probe. */
const MAX_LEAD_MS = 60_000;

const isOutage = ({ state }: Finding): boolean => state === 'broken';

export const isPlanned = ({ check, planned, state }: Finding): boolean =>
  planned !== undefined || (check === 'InstanceDown' && state === 'degraded');

/** Returns a function that lists the faults on the path of a probe that explain its failure or its losses. */
export function prepareCauses(context: CheckContext): (probe: PlacedProbe) => readonly Finding[] {
  const { facts, limits, nowMs, previousFindings = [] } = context;
  // A cause without an alert would leave the outage unreported.
  const canExplain = (one: Finding) =>
    rankOf(one.state) <= rankOf('degraded') && (!limits.isOff(one.check) || isPlanned(one));
  const findings = context.findings.map(asConfirmed).filter(canExplain);
  const about = indexByThing(findings);
  const evidence = { facts, findings, about, paths: faultsForPaths(findings, about) };
  const previous = new Map(previousFindings.map((finding) => [finding.key, finding]));
  return (probe) => {
    const { failure, instances, passedAtMs = 0 } = probe;
    const inUse = instances.filter((instance) => !isIdle(instance));
    const byInstance = inUse.map((instance) => faultsOfInstance(evidence, probe, instance));
    const ofAddress = faultsOfAddress(evidence, probe);
    if (!failure) return [...byInstance.flat(), ...ofAddress];
    // A fault with which the probe has passed for a while must not hide a new outage.
    const fitsInTime = (finding: Finding) =>
      (previous.get(findingKey(finding))?.sinceMs ?? nowMs) > passedAtMs - MAX_LEAD_MS;
    if (failure.step === 'resolve') return findings.filter((one) => stopsNames(one, probe.host));
    if (failure.step === 'certificate')
      return probe.certificate ? about(servedCertificateThing(probe.certificate)).filter(isOutage) : [];
    const isCertain = (one: Finding) => isOutage(one) && previous.get(findingKey(one))?.acceptedUntilMs === undefined;
    // The loss of one of several instances, as in a maintenance, should not stop the service.
    const ofInstances = byInstance.every((own) => own.length > 0)
      ? byInstance.flat().filter((one) => fitsInTime(one) || (one.part === 'storage' && isCertain(one)))
      : byInstance.flat().filter((one) => isOutage(one) && (fitsInTime(one) || probe.lossesAtMs.length > 1));
    return [...ofInstances, ...[...ofAddress, ...faultsOfBackends(evidence, probe)].filter(fitsInTime)];
  };
}

/** Resolvers answer from their caches for a while, so the time of such a fault proves nothing. */
const stopsNames = (finding: Finding, host: string): boolean =>
  isOutage(finding) &&
  (finding.check === 'DnsServiceDown' ||
    (finding.subject.kind === 'zone' && `.${host}`.endsWith(`.${finding.subject.keys[0]?.replace(/\.$/, '')}`)));

/** A fault of the network does not explain a failure after the connection. */
const mayBeNetwork = ({ failure }: PlacedProbe): boolean => !failure || failure.step === 'connect';

function faultsOfInstance(evidence: Evidence, probe: PlacedProbe, instance: InstanceFacts): readonly Finding[] {
  const { about, facts, paths } = evidence;
  const balancer = about(programThing('HAProxy', instance));
  const steps = [
    ...(mayBeNetwork(probe) ? stepsFromClient(facts, probe, instance, paths) : []),
    ...pathsToDisks(facts, instance, paths).flatMap((path) => path.steps),
  ];
  return [
    ...about(instanceThing(instance)).filter((one) => isOutage(one) || one.isOutOfService || one.mayStopService),
    ...about(thingOf('server', instance.member)).filter(
      (one) => one.isOutOfService && (isOutage(one) || !isRunning(instance)),
    ),
    ...balancer.filter(({ check }) => check === 'HaproxyDown' || check === 'HaproxyFrontendStopped'),
    ...faultsOfCuts(steps),
  ];
}

/** The forward or load balancer, and the routes. The way to an outside address needs the providers too. */
function faultsOfAddress({ about, findings, paths }: Evidence, probe: PlacedProbe): readonly Finding[] {
  const { address = '', failure, instances, port, publication } = probe;
  if (!mayBeNetwork(probe)) return [];
  const targets = publication ? mappingsOf(publication, port).map((mapping) => mapping.address) : [];
  const ofListener = [
    ...(publication?.listener ? about(publication.listener.thing) : []).filter(({ items }) =>
      items?.some((item) => targets.includes(item)),
    ),
    ...about(thingOf('balanced', `${bracketIPv6(address)}:${port}/tcp`)),
  ];
  if (failure?.isRefused) return ofListener;
  const isOutside = !publication && instances.length === 0;
  const hasAddress = ({ subject: { keys, kind } }: Finding) =>
    kind === 'prefix' &&
    (contains(parsePrefix(keys[0] ?? ''), parsePrefix(address)) || (isOutside && keys[1] === 'advertised'));
  const ofRouters = [paths.cutting('routers', address), paths.cutting('providers', address)] as (Finding | undefined)[];
  return [...ofListener, ...findings.filter(hasAddress).filter(isOutage), ...ofRouters.flatMap((one) => one ?? [])];
}

/** Without a server, HAProxy returns 503, or closes a TCP connection. */
const faultsOfBackends = ({ about }: Evidence, probe: PlacedProbe): readonly Finding[] =>
  mayBeNetwork(probe) || (probe.status ?? 500) < 500
    ? []
    : probe.backends.flatMap(({ name }) => about(thingOf('backend', name)).filter(isOutage));
