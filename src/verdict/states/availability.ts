import { type Condition, MONITORING, type Subject } from '../../archive/uptime.ts';
import type { CheckInput } from '../../checks/check.ts';
import type { DatedFinding } from '../../checks/finding.ts';
import { faultsOfStep } from '../../checks/path-faults.ts';
import { hasKnownState, isRunning, viewCluster } from '../../model/cluster-view.ts';
import { instanceName } from '../../model/index-of-instances.ts';
import { isInService } from '../../model/instances.ts';
import { listProbes, type PlacedProbe } from '../../model/probes/probes.ts';
import { dnsThing, instanceThing } from '../../model/things-of-facts.ts';
import { dnsFacts } from '../../sources/dns/facts.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import type { States } from './states.ts';

/** Whether clients can use an instance or a service. */
export interface Availability extends Subject {
  /** `unconfirmed`: down, if its fault is confirmed. */
  readonly condition: Condition | 'unknown' | 'unconfirmed';
  /** The findings because of which it is not up. */
  readonly faults?: readonly DatedFinding[];
  /** Its server does not report it, so it is not known whether it should run. */
  readonly isUnread?: boolean;
}

type Judged = { readonly input: CheckInput; readonly findings: readonly DatedFinding[]; readonly states: States };

type Judgement = Pick<Availability, 'condition' | 'faults'>;

/** For a thing that does not work, or may not. An acceptance changes nothing for its clients. */
function judgeFailure(faults: readonly DatedFinding[]): Judgement {
  const confirmed = faults.filter(({ state }) => state === 'broken' || state === 'degraded');
  const isPlanned = ({ check, isMaintenance, state }: DatedFinding) =>
    isMaintenance || (state === 'degraded' && (check === 'InstanceDown' || check === 'ProbePathCut'));
  if (faults.some(isPlanned) && faults.every(({ state }) => state !== 'broken'))
    return { condition: 'planned', faults };
  if (confirmed.length > 0) return { condition: 'down', faults: confirmed };
  const isWaiting = faults.some(({ ifConfirmed, isUnconfirmed }) => isUnconfirmed && ifConfirmed?.state !== 'unknown');
  return { condition: isWaiting ? 'unconfirmed' : 'unknown', faults };
}

function judgeInstance(instance: InstanceFacts, judged: Judged): Judgement {
  const { states } = judged;
  const thing = instanceThing(instance);
  const [look, findings] = [states.of(thing), states.findingsOf(thing)];
  const stops = findings.filter(({ check }) => check === 'InstanceDown' || check === 'InstanceEndedByItself');
  if (stops.length > 0) return judgeFailure(stops);
  if (look === 'unknown') return { condition: 'unknown' };
  if (!isRunning(instance)) return { condition: isInService(instance) ? 'unknown' : 'stopped' };
  const outages = findings.filter(({ state }) => state === 'broken');
  if (look !== 'broken' && outages.length === 0)
    return { condition: findings.some(({ ifConfirmed }) => ifConfirmed?.state === 'broken') ? 'unconfirmed' : 'up' };
  const faults = [...outages, ...states.cutsOf(thing).flatMap((step) => faultsOfStep(judged, step, instance))];
  // No finding is about the providers as a whole, for example.
  return {
    condition: 'down',
    faults: faults.length > 0 ? faults : judged.findings.filter(({ affectsAll }) => affectsAll),
  };
}

function judgeProbe({ condition, thing }: PlacedProbe, states: States): Judgement {
  if (condition === 'fails') return judgeFailure(states.findingsOf(thing));
  return { condition: condition === 'passes' ? 'up' : condition === 'idle' ? 'stopped' : 'unknown' };
}

const hidesInstances = ({ part, state, subject }: DatedFinding): boolean =>
  part === 'instances' && state === 'unknown' && subject.kind !== 'instance';

function listInstances(judged: Judged, earlier: readonly Subject[]): readonly Availability[] {
  const view = viewCluster(judged.input.facts);
  const ofList = judged.findings.filter(hidesInstances);
  const unread = (name: string): Availability => ({
    kind: 'instance',
    name,
    isUnread: true,
    condition: 'unknown',
    faults: ofList,
  });
  if (!view.instances)
    return earlier.flatMap(({ kind, name }) => (kind === 'instance' && ofList.length > 0 ? unread(name) : []));
  return view.instances.map((one) => {
    const [name, isUnread] = [instanceName(one), !hasKnownState(one, view)];
    const judgement = judgeInstance(one, judged);
    const isFromOldList = isUnread && !judgement.faults?.some(({ check }) => check === 'InstanceDown');
    return isFromOldList || (judgement.condition === 'unknown' && !judgement.faults)
      ? unread(name)
      : { kind: 'instance', name, isUnread, ...judgement };
  });
}

/**
 * Of all instances, probes and DNS servers, and of the monitoring itself.
 * @param earlier the previous result, which has the names of the instances while they cannot be listed
 */
export function listAvailability(judged: Judged, earlier: readonly Subject[]): readonly Availability[] {
  const { input, states } = judged;
  const { facts, targets } = input;
  const instances = listInstances(judged, earlier);
  const isRead =
    instances.length > 0
      ? instances.some(({ condition }) => condition !== 'unknown')
      : targets.some(({ up }) => up) && !judged.findings.some(hidesInstances);
  return [
    { ...MONITORING, condition: isRead ? 'up' : 'unknown' },
    ...instances,
    ...listProbes(input).map((one): Availability => ({ kind: 'probe', name: one.name, ...judgeProbe(one, states) })),
    ...facts.of(dnsFacts).flatMap(({ facts: { server }, target: name, up }): Availability | [] => {
      if (!server || !up) return [];
      return {
        kind: 'dns',
        name,
        ...(server.hasAnswered ? { condition: 'up' } : judgeFailure(states.findingsOf(dnsThing(server)))),
      };
    }),
  ];
}
