import * as fc from 'fast-check';
import type { WatchedTarget } from '../../../src/checks/framework/check.ts';
import type { DatedFinding } from '../../../src/checks/framework/finding.ts';
import { createLimits, defaultLimits } from '../../../src/checks/framework/limits.ts';
import { listServices } from '../../../src/model/redundancy/services.ts';
import { origins } from '../../../src/model/routing/announcements.ts';
import { routeFaults } from '../../../src/model/routing/routes.ts';
import type { Verdict } from '../../../src/verdict/incidents/verdict.ts';
import { alerts } from '../../alerts/shipped.ts';
import { type ObservedCluster, viewOf } from '../../insights/targets.ts';
import { targetsOf, verdictOf } from '../judging.ts';
import { type Cluster, createCluster, observe } from './cluster.ts';
import { createDice, type Dice, type Fault } from './dice.ts';
import type { Kind } from './kinds.ts';
import { NOW_SECONDS } from './members.ts';

/** A property that checks must have for any cluster. Returns a text for each violation. */
export type Property = (value: fc.GeneratorValue) => readonly string[];

const nowMs = NOW_SECONDS * 1000;

/** Verdict for these facts, after all insights. */
export function assess(
  observed: ObservedCluster,
  targets: readonly WatchedTarget[] = targetsOf(observed),
  limits = defaultLimits,
): Verdict {
  const facts = viewOf(observed);
  return verdictOf(observed, {
    nowMs,
    targets,
    limits,
    rows: listServices(facts, { nowMs }).rows,
    ...routeFaults(facts, { ignore: [], expect: [], origins: [...origins] }),
  });
}

export const findingsOf = ({ parts }: Verdict): readonly DatedFinding[] => parts.flatMap(({ findings }) => findings);

export const describe = ({ check, state, text, thing }: DatedFinding): string =>
  `${check} ${thing} is ${state}: ${text}`;

/** Random clusters. Each property has a probability of one in four. */
export const anyKind = (value: fc.GeneratorValue): Dice => createDice(value, () => value(isOneInFour));

const isOneInFour = () => fc.integer({ min: 0, max: 3 }).map((number) => number === 0);

const judgeHealthy = (dice: Dice): readonly string[] => findingsOf(assess(observe(createCluster(dice)))).map(describe);

export const anyClusterIsOk: Property = (value) => judgeHealthy(anyKind(value));

export const kindIsOk =
  (kind: Kind): Property =>
  (value) =>
    judgeHealthy(createDice(value, (name) => name === kind));

const infoAlerts = new Set(alerts.flatMap(({ alert, labels }) => (labels['severity'] === 'info' ? alert : [])));

/** The finding exists and is the cause of all others. It is informational if its alert is. */
export const faultIsTheCause =
  (inject: Fault<Cluster>): Property =>
  (value) => {
    const dice = anyKind(value);
    const cluster = createCluster(dice);
    const expected = inject(cluster, dice);
    if (expected === undefined) return [];
    const causes = findingsOf(assess(observe(cluster))).filter(({ cause, part }) => !cause && part !== 'watching');
    const isWrong = ({ check, key, state }: DatedFinding) =>
      key !== expected || (state === 'info') !== infoAlerts.has(check);
    const others = causes.filter(isWrong).map(describe);
    return others.length === causes.length ? [...others, `${expected} is not a cause`] : others;
  };

/** The other findings remain, and none has it as its cause. */
export const switchHidesNoOther =
  (inject: Fault<Cluster>): Property =>
  (value) => {
    const dice = anyKind(value);
    const cluster = createCluster(dice);
    const expected = inject(cluster, dice);
    const observed = observe(cluster);
    const before = findingsOf(assess(observed));
    const off = before.find(({ key }) => key === expected)?.check;
    if (off === undefined) return [];
    const after = findingsOf(assess(observed, undefined, createLimits({ [off]: false })));
    const hidden = before.filter(({ check, key }) => check !== off && !after.some((other) => other.key === key));
    return [...hidden, ...after.filter(({ cause, check }) => check === off || cause?.check === off)].map(describe);
  };
