import { thingOf } from '../../model/things.ts';
import type { CheckInput, WatchedTarget } from '../framework/check.ts';
import { defineFault } from '../framework/definition.ts';
import { ifItRepeats } from '../framework/delay-rules.ts';
import { enumerate, type Fault } from '../framework/finding.ts';
import { awaitedIf } from '../framework/missing-input.ts';

const cpu = thingOf('program', 'rackwatch', 'cpu');

/** How long the finding stays after the last overloaded read. One good round of reads doesn't prove a recovery. */
const RECOVERY_MS = 120_000;

const isStarved = ({ starvedAgeSeconds }: WatchedTarget): boolean => starvedAgeSeconds !== undefined;

/** Returns the overload as a possible cause, for a read that has failed or hasn't ended yet. */
export const overloadOf = (target: WatchedTarget): readonly string[] =>
  isStarved(target) || target.lacksRecentRead ? [cpu.id] : [];

function findOverload({ targets }: CheckInput): readonly Fault[] {
  const starved = targets.filter(isStarved);
  if (starved.length === 0) return [];
  const systems = [...new Set(starved.map(({ profile }) => profile.title))];
  return [
    {
      state: 'degraded',
      thing: cpu,
      name: 'rackwatch',
      text: 'rackwatch is short of CPU time',
      hint: 'Its reads time out, so it may miss faults',
      details: [`Not read in time: ${enumerate(systems, systems.length)}.`],
      timeout: { ageSeconds: Math.min(...starved.map(({ starvedAgeSeconds = 0 }) => starvedAgeSeconds)) },
    },
  ];
}

export const rackwatchOverloaded = defineFault({
  name: 'RackwatchOverloaded',
  action: 'Raise the CPU limit of rackwatch, or relieve its host',
  delays: [ifItRepeats],
  check: {
    part: 'watching',
    find: findOverload,
    lacksInput: awaitedIf(
      ({ isUnconfirmed, oldEvidence }, { nowMs }) =>
        !isUnconfirmed && nowMs - (oldEvidence?.readAtMs ?? nowMs) < RECOVERY_MS,
    ),
  },
  alert: {
    group: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    for: ['5m', 'a host is busy while it boots, or takes the instances of another'],
    dashboard: ['rackwatch-cluster', 'Faults'],
  },
});
