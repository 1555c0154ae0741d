import type { FactsView } from '../../../engine/insight.ts';
import { isMemberDown, membersByName, powerByMember } from '../../members/index-of-members.ts';
import { type Thing, thingOf } from '../../things.ts';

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
  | 'addressRoute'
  | 'sessions'
  | 'providers'
  | 'pool'
  | 'cephPool'
  | 'monitors'
  | 'osds';

/** One step on the path from an instance to the internet or to its disks. */
export interface Step {
  readonly kind: StepKind;
  readonly name: string;
  readonly state: StepState;
  /** A few words: `2 of 2 links`. */
  readonly status: string;
  /** Identifies the step's page in the web UI, for example by project and network. */
  readonly keys?: readonly string[];
  /** If the facts show the step as down, a finding about one of these things confirms that. */
  readonly things?: readonly Thing[];
  /** Other things that the step depends on. Their faults don't mark it as down, but can explain a failing probe. */
  readonly needs?: readonly Thing[];
  /** The finding about this step. In a path, each step that is down has one. */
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
  readonly isMaintenance?: true;
}

/** Steps that many paths share, and that a fault of another thing can cut. */
export type SharedStep = 'ports' | 'gateway' | 'routers' | 'providers' | 'monitors' | 'cephPool' | 'filesystem';

/** Placeholder for a Ceph pool whose name is unknown, such as the pool behind CephFS. */
export const UNKNOWN_POOL = '';

/**
 * Gives access to the findings, which the model does not know itself. Each function returns the worst matching finding.
 */
export interface PathFaults {
  about(
    kind: 'nic' | 'network' | 'gateway' | 'prefix' | 'pool' | 'cephpool',
    ...keys: readonly string[]
  ): PathFault | undefined;
  /**
   * A fault that declares this step in `cuts`.
   * @param scope is compared with the fault's `cutsOnly`
   */
  cutting(step: SharedStep, scope?: string): PathFault | undefined;
  /** A confirmed fault of one of the things of a step. */
  ofStep(step: Step): PathFault | undefined;
  /** The prefixes and routes that have a finding. */
  readonly routes: readonly Thing[];
}

/**
 * Only checks decide what is a fault, so a step that is down becomes `unknown` unless a confirmed finding reports it.
 */
export function toPath(name: string, steps: readonly Step[], faults: PathFaults): Path {
  const confirm = (step: Step): Step => {
    if (step.state !== 'down' || step.fault) return step;
    const fault = faults.ofStep(step);
    return fault ? { ...step, fault } : { ...step, state: 'unknown' };
  };
  return { name, steps: steps.map(confirm) };
}

const knownSteps = new WeakMap<PathFaults, Map<string, readonly Step[]>>();

/** Computes steps only once for all paths that share them. */
export function sharedSteps(faults: PathFaults, key: string, list: () => readonly Step[]): readonly Step[] {
  return knownSteps.getOrInsertComputed(faults, () => new Map()).getOrInsertComputed(key, list);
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

/** The state of a group that needs only one working unit. */
export const stateOfUnits = (working: number, expected: number): StepState =>
  working === 0 ? 'down' : working < expected ? 'degraded' : 'up';

export function serverStep(facts: FactsView, member: string): Step {
  const things = [thingOf('server', member)];
  const step = {
    kind: 'server',
    name: member,
    keys: [member],
    things,
    needs: [thingOf('connections', member)],
  } as const;
  if (powerByMember(facts).get(member) === false) return { ...step, state: 'down', status: 'powered off' };
  const known = membersByName(facts).get(member);
  if (known?.status === 'offline' && isMemberDown(facts, member)) return { ...step, state: 'down', status: 'offline' };
  return known?.answers
    ? { ...step, state: 'up', status: known.status === 'offline' ? 'answers' : known.status }
    : { ...step, state: 'unknown', status: 'not read' };
}

/** The start of all paths of an instance, which is known even if its devices are not. */
export const pathToServer = (facts: FactsView, { member }: { readonly member: string }, faults: PathFaults): Path =>
  toPath(member, [serverStep(facts, member)], faults);
