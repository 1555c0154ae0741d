import { type Condition, MONITORING, type Subject } from '../../../archive/uptime.ts';
import type { CheckInput } from '../../../checks/framework/check.ts';
import type { DatedFinding } from '../../../checks/framework/finding.ts';
import { hasLoneProject, withoutDefaultProject } from '../../../checks/framework/lone-project.ts';
import { faultsOfCuts } from '../../../checks/framework/path-faults.ts';
import { hasKnownState, isRunning, viewCluster } from '../../../model/cluster-view.ts';
import { isAllowedToStop } from '../../../model/instances/exceptions.ts';
import { instanceName } from '../../../model/instances/index-of-instances.ts';
import { isInService } from '../../../model/instances/instances.ts';
import type { Step } from '../../../model/network/paths/path.ts';
import { listProbes, type PlacedProbe } from '../../../model/probes/probes.ts';
import { dnsThing, instanceThing } from '../../../model/things-of-facts.ts';
import { timing } from '../../../model/timing.ts';
import { dnsFacts, type ServerFacts } from '../../../sources/dns/facts.ts';
import type { InstanceFacts } from '../../../sources/lxd/facts.ts';
import { STOPPED_INSTANCE } from '../../../sources/lxd/facts.ts';
import { rememberedInstances } from './last-known.ts';
import { areAllServersDown } from './readings.ts';
import type { States } from './states.ts';

/** Whether clients can use an instance or a service. */
export interface Availability extends Subject {
  /** Replaces `name` in texts. */
  readonly title?: string;
  /** `unconfirmed`: down, if its fault is confirmed. */
  readonly condition: Condition | 'unknown' | 'unconfirmed';
  /** The findings because of which it is not up. */
  readonly faults?: readonly DatedFinding[];
  /** The steps at which the paths of an instance are cut, unless it has stopped. */
  readonly cuts?: readonly Step[];
  /** For the probe of a site's name: the id of the probe of its published port, if that fails for the same reason. */
  readonly failingOrigin?: string;
  /** Its server has not reported it. */
  readonly isUnread?: true;
}

type Judged = { readonly input: CheckInput; readonly findings: readonly DatedFinding[]; readonly states: States };

type Judgement = Pick<Availability, 'condition' | 'faults' | 'cuts' | 'failingOrigin'>;

/** For a thing that does not work, or may not. An acceptance changes nothing for its clients. */
function judgeFailure(faults: readonly DatedFinding[]): Judgement {
  const confirmed = faults.filter(({ state }) => state === 'broken' || state === 'degraded');
  const isPlanned = ({ check, isMaintenance, state }: DatedFinding) =>
    isMaintenance || (state === 'degraded' && (check === 'InstanceDown' || check === 'ProbePathCut'));
  if (faults.some(isPlanned) && faults.every(({ state }) => state !== 'broken'))
    return { condition: 'planned', faults };
  if (confirmed.length > 0) return { condition: 'down', faults: confirmed };
  const isWaiting = faults.some(
    ({ ifConfirmed, isUnconfirmed, wait }) => isUnconfirmed && (ifConfirmed?.state !== 'unknown' || wait?.forServer),
  );
  return { condition: isWaiting ? 'unconfirmed' : 'unknown', faults };
}

/** It is down exactly if the pages show it as broken, or would without an acceptance. */
function judgeInstance(instance: InstanceFacts, states: States): Judgement {
  const thing = instanceThing(instance);
  const look = states.of(thing);
  const findings = states.findingsOf(thing);
  const outages = findings.filter(({ state }) => state === 'broken');
  if (look === 'broken' || outages.length > 0) {
    const cuts = outages.some((outage) => outage.thing === thing.id && outage.isOutOfService)
      ? []
      : states.cutsOf(thing);
    return { condition: 'down', faults: [...outages, ...faultsOfCuts<DatedFinding>(cuts)], cuts };
  }
  // A daemon in the instance can be out of service too.
  const ofThing = findings.filter((finding) => finding.thing === thing.id);
  const stops = ofThing.filter(
    ({ check, isOutOfService }) => isOutOfService || check === 'InstanceDown' || check === 'InstanceEndedByItself',
  );
  if (stops.length > 0) return judgeFailure(stops);
  if (look === 'unknown') return { condition: 'unknown' };
  if (!isRunning(instance) && !instance.isServing)
    return { condition: isInService(instance) && !isAllowedToStop(instance) ? 'unknown' : 'stopped' };
  return { condition: findings.some(({ ifConfirmed }) => ifConfirmed?.state === 'broken') ? 'unconfirmed' : 'up' };
}

function judgeProbe({ condition, failingOrigin, thing }: PlacedProbe, states: States): Judgement {
  if (condition === 'fails') {
    const failure = judgeFailure(states.findingsOf(thing));
    return failingOrigin ? { ...failure, failingOrigin: failingOrigin.thing.id } : failure;
  }
  return { condition: condition === 'passes' ? 'up' : condition === 'idle' ? 'stopped' : 'unknown' };
}

function judgeDns(server: ServerFacts, states: States): Judgement {
  if (server.hasAnswered) return { condition: 'up' };
  const thing = dnsThing(server);
  return states.of(thing) === 'off' ? { condition: 'stopped' } : judgeFailure(states.findingsOf(thing));
}

const hidesInstances = ({ part, state, subject }: DatedFinding): boolean =>
  part === 'instances' && state === 'unknown' && subject.kind !== 'instance';

/** Instances that cannot be listed are down if no server answers, and a probe, a BMC or another daemon shows an outage. */
function judgeUnlisted(findings: readonly DatedFinding[], nowMs: number): Availability['condition'] {
  const silent = findings.find(({ silence }) => silence);
  if (!silent) return 'unknown';
  if (areAllServersDown(findings)) return 'down';
  // The probes need two rounds.
  return nowMs - silent.sinceMs < timing.finding.sameEvent ? 'unconfirmed' : 'unknown';
}

/** One with a finding has not been stopped on purpose. */
function listStoredStops({ remembered }: CheckInput, findings: readonly DatedFinding[]): readonly string[] {
  const faulty = new Set(
    findings.filter(({ subject }) => subject.kind === 'instance').map(({ subject }) => subject.keys.join('/')),
  );
  return remembered?.(STOPPED_INSTANCE).filter((name) => !faulty.has(name)) ?? [];
}

function listInstances({ findings, input, states }: Judged, earlier: readonly Availability[]): readonly Availability[] {
  const view = viewCluster(input.facts);
  const ofList = findings.filter(hidesInstances);
  const condition = judgeUnlisted(findings, input.nowMs);
  const known = earlier.filter(({ kind }) => kind === 'instance');
  // A server that fails does not affect the instances that were stopped at their last read.
  const stopped = new Set(
    known.length > 0
      ? known.filter(({ condition }) => condition === 'stopped').map(({ name }) => name)
      : listStoredStops(input, findings),
  );
  const unread = (name: string): Availability =>
    stopped.has(name)
      ? { kind: 'instance', name, condition: 'stopped', isUnread: true }
      : { kind: 'instance', name, condition, faults: ofList, isUnread: true };
  if (!view.instances) {
    const names = known.length > 0 ? known.map(({ name }) => name) : rememberedInstances(input).map(instanceName);
    return ofList.length > 0 ? names.map(unread) : [];
  }
  return view.instances.map((instance) => {
    const name = instanceName(instance);
    const judgement = judgeInstance(instance, states);
    const isUnread = judgement.condition === 'unknown' || !(hasKnownState(instance, view) || instance.isServing);
    return isUnread && !judgement.faults ? unread(name) : { kind: 'instance', name, ...judgement };
  });
}

/**
 * Who has lost a service: the condition of all instances, probes and DNS servers, and of the monitoring itself.
 * @param earlier the previous result, which has the names of the instances while they cannot be listed
 */
export function listAvailability(judged: Judged, earlier: readonly Availability[]): readonly Availability[] {
  const { input, states } = judged;
  const { facts, targets } = input;
  const instances = listInstances(judged, earlier);
  const isRead =
    instances.length > 0
      ? instances.some(({ condition, isUnread }) => condition !== 'unknown' && !isUnread)
      : targets.some(({ up }) => up) && !judged.findings.some(hidesInstances);
  return [
    { ...MONITORING, condition: isRead ? 'up' : 'unknown' },
    ...(hasLoneProject(input)
      ? instances.map((item) => ({ ...item, title: withoutDefaultProject(item.name) }))
      : instances),
    ...listProbes(input).map((item): Availability => ({ kind: 'probe', name: item.name, ...judgeProbe(item, states) })),
    ...facts.of(dnsFacts).flatMap(({ facts: { server }, target: name, up }): Availability | [] => {
      if (!server || !up) return [];
      return { kind: 'dns', name, ...judgeDns(server, states) };
    }),
  ];
}

export const isLostInstance = ({ condition, kind }: Availability): boolean =>
  kind === 'instance' && condition === 'down';

/** Returns a function that looks up the condition of an instance. */
export function conditionsOfInstances(
  all: readonly Availability[],
): (instance: InstanceFacts) => Availability['condition'] {
  const others = all.filter(({ condition, kind }) => kind === 'instance' && condition !== 'up');
  const byName = new Map(others.map(({ condition, name }) => [name, condition]));
  return (instance) => byName.get(instanceName(instance)) ?? 'up';
}
