import { knownInstances } from '../../model/instances/index-of-instances.ts';
import { knowsNetworks } from '../../model/network/index-of-networks.ts';
import { bootEndOf } from '../../model/probes/boot.ts';
import type { PlacedProbe } from '../../model/probes/probes.ts';
import { listProbes, reasonOf } from '../../model/probes/probes.ts';
import { probeTargets } from '../../model/probes/targets.ts';
import { partOf, thingId, thingOf } from '../../model/things.ts';
import { timing } from '../../model/timing.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { LOSS_ROUNDS, probesFacts } from '../../sources/probes/facts.ts';
import { servedBy } from '../framework/affected-instances.ts';
import { awaitsFirstRead, type CheckContext, type Find, type LacksInput } from '../framework/check.ts';
import type { DelayRule } from '../framework/delay-rules.ts';
import { enumerate, type Fault, type Finding, type NamedFault, plural } from '../framework/finding.ts';
import { countLimit } from '../framework/limit.ts';
import { maxAgeMsOf } from '../framework/missing-input.ts';
import { findSilentServers } from '../watching/silent-servers.ts';
import { isPlanned, prepareCauses } from './causes.ts';
import { groupByStart } from './episodes.ts';
import { adviseOnPublicNames, describeAclsOnPath, describeAnsweringServers, describeRecentStarts } from './hints.ts';
import { locateOutage } from './place.ts';
import { adviseOnProxies } from './proxy-devices.ts';
import { probeTitle } from './titles.ts';

export const maxLosses = countLimit(
  3,
  `Maximum number of separate losses of a probe within ${LOSS_ROUNDS.kept} rounds.`,
);

/** A round that starts later confirms a failure. The last one may be from before a repair, or an instance may boot. */
export const inALaterRound: DelayRule = ({ thing }, circumstances) => {
  const { hasPast, nowMs, previous } = circumstances;
  const probe = listProbes(circumstances).find((one) => one.thing.id === thing);
  if (!probe || !(hasPast || previous)) return undefined;
  const { ageSeconds, passedAtMs = 0 } = probe;
  const isBooting = bootEndOf(probe) > Math.max(nowMs - 1000 * ageSeconds, passedAtMs + timing.finding.serviceStart);
  return { afterMs: isBooting ? timing.finding.serviceStart : timing.finding.nextRead, ageSeconds, state: 'info' };
};

const LOSING = 'services keep losing requests';

const countLosses = (probe: PlacedProbe): number => probe.lossesAtMs.filter((atMs) => atMs > bootEndOf(probe)).length;

const fieldsOf = (probe: PlacedProbe) => ({
  thing: probe.thing,
  name: probe.name,
  title: probeTitle(probe),
  affects: servedBy(probe.instances),
});

/** Reports the probes that fail or lose requests, each in the check that fits its cause. */
export const findProbeFaults: Find = (context) => {
  const isLossy = (probe: PlacedProbe) => countLosses(probe) > context.limits.of(maxLosses);
  const faulty = listProbes(context).filter(
    (probe) => probe.condition === 'fails' || (probe.condition === 'passes' && isLossy(probe)),
  );
  if (faulty.length === 0) return [];
  const { causesOf, failedAtMs, suspectsOf } = prepareCauses(context);
  const lost = new Set(findSilentServers(context)?.lostProbes);
  const ofServers = context.findings.filter(({ silence }) => silence);
  const listCauses = (probe: PlacedProbe) => [...causesOf(probe), ...(lost.has(probe) ? ofServers : [])];
  const causes = new Map(faulty.map((probe) => [probe, listCauses(probe.failingOrigin ?? probe)]));
  const unexplained = faulty.filter((probe) => causes.get(probe)?.length === 0);
  const failing = unexplained.filter((probe) => probe.failure && !mayHaveUnreadCause(probe, context));
  const episodes = groupByStart(
    failing.filter(({ failingOrigin }) => !failingOrigin),
    failedAtMs,
  );
  const suspects = new Map<PlacedProbe, readonly Finding[]>();
  for (const episode of episodes) for (const probe of episode) suspects.set(probe, suspectsOf(probe, episode));
  const lacksSuspect = (probe: PlacedProbe) => suspects.get(probe)?.length === 0;
  const faults: readonly NamedFault[] = [
    ...[...causes].flatMap(([probe, own]) => (own.length > 0 ? describeEffect(probe, own, context) : [])),
    ...[...suspects].flatMap(([probe, own]) => (own.length > 0 ? describeSuspected(probe, own) : [])),
    ...failing.flatMap((probe) =>
      probe.failingOrigin ? describeSuspected(probe, [{ thing: probe.failingOrigin.thing.id }]) : [],
    ),
    ...episodes.flatMap((episode) => describeOutages(episode.filter(lacksSuspect), failedAtMs, context)),
    ...unexplained.filter(isLossy).map((probe) => ({
      check: 'ProbeLosingRequests' as const,
      ...describeLosses(probe),
      details: [
        `It has failed and answered again ${plural(countLosses(probe), 'time')} in its last ${LOSS_ROUNDS.kept} rounds.`,
      ],
    })),
  ];
  return faults.filter(({ check }) => check === context.check);
};

/** After a restart, a derived probe has to be listed and sent again, and each probe has to count its losses anew. */
export const lacksProbe: LacksInput = ({ isUnconfirmed, name, plural: kind, sinceMs }, context) => {
  if (isUnconfirmed) return undefined;
  const probe = listProbes(context).find((one) => one.name === name);
  if (!probe) return isAboutToStart(name, context) ? 'awaited' : undefined;
  if (probe.condition === 'fails') return mayHaveUnreadCause(probe, context) ? 'unread' : undefined;
  const isCounting = probe.mayLackLosses && countLosses(probe) <= context.limits.of(maxLosses);
  return kind === LOSING && isCounting && probe.condition === 'passes' && sinceMs > bootEndOf(probe)
    ? 'awaited'
    : undefined;
};

const isAboutToStart = (name: string, { facts }: CheckContext): boolean =>
  facts.of(probesFacts).some((group) => group.facts.results?.length === 0) &&
  probeTargets(facts)?.some((target) => target.name === name) === true;

/** No outage begins before the first read of all sources, nor for an old failure while its instances are unknown. */
function mayHaveUnreadCause({ instances, owner, passedAtMs, thing }: PlacedProbe, context: CheckContext): boolean {
  const { facts, nowMs, previousFindings = [], targets } = context;
  if (previousFindings.some((one) => one.check === 'ProbeFailing' && one.thing === thing.id)) return false;
  if (targets.some(awaitsFirstRead)) return true;
  const isOld = passedAtMs === undefined ? Boolean(owner) : nowMs - passedAtMs > maxAgeMsOf(context, lxdFacts);
  const isUnplaced = !knownInstances(facts) || (instances.length === 0 && !knowsNetworks(facts));
  return isOld && facts.reachability(lxdFacts).length > 0 && isUnplaced;
}

const describeLosses = (probe: PlacedProbe): Fault => ({
  ...fieldsOf(probe),
  state: 'degraded',
  text: `${probeTitle(probe)} keeps losing requests`,
  plural: LOSING,
});

/** The instances behind a load balancer that reports its dead backend, and so works itself. */
function listBackendInstances(probe: PlacedProbe, causes: readonly Finding[], context: CheckContext): Fault['affects'] {
  const backend = causes.find(({ subject }) => subject.kind === 'backend');
  if (backend || probe.backends.length === 0 || (probe.status ?? 0) < 500) return backend?.affects;
  // The backend may have returned since the probe's last round.
  return context.previousFindings?.find(({ thing }) => thing === probe.thing.id)?.affects;
}

function describeEffect(probe: PlacedProbe, causes: readonly Finding[], context: CheckContext): NamedFault {
  const { findings } = context;
  const possibleCauses = causes.map(({ thing }) => thing);
  const isCertain = findings.some(
    ({ part, state, thing }) =>
      part !== 'watching' && state !== 'info' && state !== 'unknown' && possibleCauses.includes(thing),
  );
  const effect = { check: 'ProbePathCut', possibleCauses, isCertain } as const;
  if (!probe.failure) return { ...describeLosses(probe), ...effect };
  const isMaintenance = causes.some(isPlanned) && causes.every(({ state }) => state !== 'broken');
  const fields = fieldsOf(probe);
  const behind = listBackendInstances(probe, causes, context);
  return {
    ...fields,
    ...effect,
    check: causes.every(({ mayStopService }) => mayStopService) ? 'ProbeFailing' : effect.check,
    affects: behind?.length ? behind : fields.affects,
    state: isMaintenance ? 'degraded' : 'broken',
    confirmsCauses: !isCertain,
    ...describeUnavailable(probe),
  };
}

const describeUnavailable = (probe: PlacedProbe) => ({
  text: `clients cannot use ${probeTitle(probe)}`,
  plural: 'services are unavailable to clients',
  details: [`It ${reasonOf(probe)}.`],
});

/** The alerts of such causes are only warnings, so the probe keeps its own. It also waits for its second round. */
const describeSuspected = (probe: PlacedProbe, suspects: readonly Pick<Finding, 'thing'>[]): NamedFault => ({
  check: 'ProbeFailing',
  ...fieldsOf(probe),
  ...describeUnavailable(probe),
  state: 'broken',
  possibleCauses: [...new Set(suspects.map(({ thing }) => thing))],
  confirmsCauses: true,
});

type Hints = Pick<Fault, 'hint' | 'alertHint'>;

/** The text of one outage has its reason. That of a group does not, and neither does the summary of the alert. */
function describeHints(probe: PlacedProbe, place: string, isInGroup: boolean, isInText: boolean): Hints {
  const reason = probe.onlyLargeFail
    ? 'Only large requests fail, as with a wrong MTU'
    : `The service ${reasonOf(probe)}`;
  const isInName = !isInGroup && place === `at ${probe.host}`;
  const where = place && !isInName && `${isInGroup ? 'All that fail are' : 'It is'} ${place}`;
  const alertHint = where ? `${reason}. ${where}` : reason;
  if (isInText) return probe.onlyLargeFail ? { hint: reason, alertHint } : { alertHint };
  if (isInGroup || probe.onlyLargeFail) return { hint: alertHint };
  return where ? { hint: where, alertHint } : { alertHint };
}

function withClues(hints: Hints, clues: readonly (string | undefined)[]): Hints {
  if (!clues.some(Boolean)) return hints;
  const extend = (hint: string | undefined) => [hint, ...clues].filter(Boolean).join('. ');
  return { hint: extend(hints.hint), alertHint: extend(hints.alertHint ?? hints.hint) };
}

/** An answer or a refusal has crossed the network. */
const isUnanswered = ({ failure }: PlacedProbe): boolean =>
  !failure?.isRefused && (failure?.isTimeout || failure?.step === 'connect');

/** If the service was reached, the instance in the title is the place. */
const addsToTitle = (place: string, probe: PlacedProbe): boolean =>
  place !== '' && place !== `at ${probe.address}` && isUnanswered(probe);

function describeOutages(
  probes: readonly PlacedProbe[],
  failedAtMs: (probe: PlacedProbe) => number,
  context: CheckContext,
): readonly NamedFault[] {
  if (probes.length === 0) return [];
  const place = locateOutage(probes, context);
  const isOfSize = probes.every(({ onlyLargeFail }) => onlyLargeFail);
  const problem = isOfSize ? 'answer small requests, but no large ones' : 'fail their probes';
  const isInText = probes.length === 1 && probes.every((probe) => addsToTitle(place, probe));
  // The services of different instances do not fail together by themselves.
  const isOfNetwork =
    new Set(probes.map(({ instances }) => instances[0])).size > 1 && probes.every((probe) => addsToTitle(place, probe));
  const ofNames = adviseOnPublicNames(probes, context);
  // An error that only the public name returns is not from the application.
  const answers = ofNames?.action ? undefined : describeAnsweringServers(probes);
  const ofEntrance = ofNames ?? adviseOnProxies(probes, context);
  const starts = describeRecentStarts(probes, Math.min(...probes.map(failedAtMs)), context.facts);
  const clues = [answers, ofEntrance?.hint, describeAclsOnPath(probes, context.facts), starts];
  const ofNetwork = isOfNetwork ? 'Check the links, firewalls and routes on their common path' : undefined;
  const action = answers
    ? `Check the application behind ${enumerate(probes.map(({ name }) => name))}, and the services that it needs`
    : (ofEntrance?.action ?? ofNetwork);
  return probes.map((probe) => ({
    check: 'ProbeFailing',
    action,
    ...((isUnanswered(probe) || probe.failure?.step === 'resolve') && { timeout: { ageSeconds: probe.ageSeconds } }),
    ...fieldsOf(probe),
    state: 'broken',
    text: `${probeTitle(probe)}${isInText ? ` ${place}` : ''} ${reasonOf(probe)}`,
    plural: `services${place && ` ${place}`} ${problem}`,
    ...withClues(describeHints(probe, place, probes.length > 1, isInText), clues),
    ...(probe.owner && { details: [describeRetirement(probe)] }),
  }));
}

const describeRetirement = ({ name, publication }: PlacedProbe): string =>
  `If this port is gone on purpose, remove its ${publication?.kind ?? 'forward or device'}, or add ${name} to sources.probes.exclude_targets.`;

/** One finding for the monitoring, and one that makes the services unknown. */
export const findCutOffProbes: Find = (context) => {
  const probes = listProbes(context).filter(({ condition }) => condition === 'cutOff');
  const [first] = probes;
  if (!first) return [];
  const problem = first.failure?.step === 'resolve' ? 'gets no answer from its resolver' : 'has no route or link';
  const silent = context.targets.flatMap(({ source, target, up }) =>
    up || target !== 'cluster' ? [] : thingId('target', source, target),
  );
  const thing = thingOf('target', 'probes', 'network');
  const fault = {
    name: 'the network of rackwatch',
    text: `the host of rackwatch ${problem}, and cannot probe ${enumerate(probes.map(({ name }) => name))}`,
    hint: `It ${problem}`,
    timeout: { ageSeconds: first.ageSeconds },
  };
  return [
    { ...fault, state: 'degraded', thing, dependsOn: silent },
    { ...fault, state: 'unknown', part: 'services', thing: partOf(thing, 'services'), possibleCauses: [thing.id] },
  ];
};
