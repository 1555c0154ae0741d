import type { CheckInput } from '../../../checks/framework/check.ts';
import { unique } from '../../../engine/lists.ts';
import { instanceName } from '../../../model/instances/index-of-instances.ts';
import { listServerNames } from '../../../model/members/server-names.ts';
import { thingId } from '../../../model/things.ts';
import { instanceThing } from '../../../model/things-of-facts.ts';
import { timing } from '../../../model/timing.ts';
import type { LastKnown } from '../../incidents/states/last-known.ts';
import { parseEnd } from '../acceptances/until.ts';

/** An instance, a project, a server or everything. */
export interface WorkScope {
  readonly thing: string;
  readonly name: string;
}

/** An operator's announcement. It applies from then until its end. */
export interface PlannedWork extends WorkScope {
  readonly untilMs: number;
}

export const EVERYTHING: WorkScope = { thing: 'everything', name: 'everything' };

/** The pages and the command show this with each announcement. */
export const LIMITS_OF_WORK =
  'Each replica with a separate state needs its own announcement. Your own alert rules are not held back.';

export const scopeOfServer = (name: string): WorkScope => ({ thing: thingId('server', name), name });

export const scopeOfProject = (name: string): WorkScope => ({
  thing: thingId('project', name),
  name: `project ${name}`,
});

export const scopeOfInstance = (instance: { readonly project: string; readonly name: string }): WorkScope => ({
  thing: instanceThing(instance).id,
  name: instanceName(instance),
});

/** The servers and instances that have a page, and their projects. */
export const listScopes = (facts: CheckInput['facts'], { instances, servers }: LastKnown): readonly WorkScope[] => [
  ...listServerNames(facts, servers?.items).map(scopeOfServer),
  ...(instances?.items ?? []).map(scopeOfInstance),
  ...unique((instances?.items ?? []).map(({ project }) => project)).map(scopeOfProject),
];

/** @param name of the option, for errors @throws for an invalid, past or distant end */
export function parseEndOfWork(until: string, name: string, nowMs = Date.now()): number {
  const { untilMs } = parseEnd(until, name, nowMs);
  if (untilMs - nowMs > timing.silence.maxWork)
    throw new Error(`${name} ${until}: planned work must end within a week (7d)`);
  return untilMs;
}
