import type { FactsView } from '../../engine/insight.ts';
import { isMemberDown, membersByName, powerByMember } from '../index-of-members.ts';

/** `idle`: not in use, such as the port of a stopped instance. `unknown`: no source reports it at present. */
export type StepState = 'up' | 'degraded' | 'down' | 'idle' | 'unknown';

export type StepKind =
  | 'address'
  | 'instance'
  | 'backend'
  | 'server'
  | 'port'
  | 'network'
  | 'tunnel'
  | 'gateway'
  | 'uplink'
  | 'switch'
  | 'routers'
  | 'route'
  | 'providers'
  | 'pool'
  | 'cephPool'
  | 'monitors'
  | 'osds';

/** One link of the chain from an instance to the internet or to its disks. */
export interface Step {
  readonly kind: StepKind;
  readonly name: string;
  readonly state: StepState;
  /** A few words: `2 of 2 links`. */
  readonly status: string;
  /** The names of the thing that has a page, such as project and network. */
  readonly keys?: readonly string[];
  /** The finding about this step. */
  readonly fault?: PathFault;
}

export interface Path {
  /** The device or the storage pool. */
  readonly name: string;
  readonly steps: readonly Step[];
}

/** The first step that is down. */
export const cutOf = ({ steps }: Path): Step | undefined => steps.find(({ state }) => state === 'down');

export interface PathFault {
  readonly state: string;
  readonly text: string;
}

/** The findings, which the model does not know itself. Each function returns the worst one. */
export interface PathFaults {
  about(kind: 'nic' | 'network' | 'gateway' | 'pool' | 'cephpool', ...keys: readonly string[]): PathFault | undefined;
  /** An outage of something that many paths share. @param scope the Ceph pool for `writes`, a source address for `providers` */
  outage(of: 'quorum' | 'writes' | 'filesystem' | 'routers' | 'providers', scope?: string): PathFault | undefined;
  /** Whether the faults of such steps still wait for their confirmation. */
  isSettling(step: StepKind): boolean;
}

/** A step that is down cuts no path until its fault is confirmed. */
export const toPath = (name: string, steps: readonly Step[], faults: PathFaults): Path => ({
  name,
  steps: steps.map((step) =>
    step.state === 'down' && !step.fault && faults.isSettling(step.kind) ? { ...step, state: 'unknown' } : step,
  ),
});

const knownSteps = new WeakMap<PathFaults, Map<string, readonly Step[]>>();

/** Computes steps only once for all paths that share them. */
export function sharedSteps(faults: PathFaults, key: string, list: () => readonly Step[]): readonly Step[] {
  const known = knownSteps.get(faults) ?? new Map<string, readonly Step[]>();
  const steps = known.get(key) ?? list();
  knownSteps.set(faults, known.set(key, steps));
  return steps;
}

/** A finding can make a step worse than its facts say, but never better. */
export function withFaults(step: Step, ...faults: readonly (PathFault | undefined)[]): Step {
  const outage = faults.find((fault) => fault?.state === 'broken');
  const fault = outage ?? faults.find((candidate) => candidate?.state === 'degraded');
  if (!fault) return step;
  const state = outage || step.state === 'down' ? 'down' : 'degraded';
  return {
    ...step,
    state,
    status: step.state === 'up' || step.state === 'unknown' ? 'has a fault' : step.status,
    fault,
  };
}

/** The state of a group of which one unit suffices. */
export const stateOfUnits = (working: number, expected: number): StepState =>
  working === 0 ? 'down' : working < expected ? 'degraded' : 'up';

export function serverStep(facts: FactsView, member: string): Step {
  const step = { kind: 'server', name: member, keys: [member] } as const;
  if (powerByMember(facts).get(member) === false) return { ...step, state: 'down', status: 'powered off' };
  const known = membersByName(facts).get(member);
  if (known?.status === 'offline' && isMemberDown(facts, member)) return { ...step, state: 'down', status: 'offline' };
  return known?.answers
    ? { ...step, state: 'up', status: known.status === 'offline' ? 'answers' : known.status }
    : { ...step, state: 'unknown', status: 'not read' };
}
