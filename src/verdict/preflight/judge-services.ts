import { enumerate } from '../../checks/finding.ts';
import { groupBy } from '../../engine/list-at.ts';
import type { Host } from '../../model/survival/hosts.ts';
import { type Cluster, isOff, type Judge, type Reboot } from './reboot.ts';
import { already, hasReason, holds, note, type Outcome, unknown, wouldFail } from './result.ts';
import type { Service, ServiceKind, Unit } from './service.ts';
import { type Census, type Count, countUnits, takeCensus } from './unit-count.ts';

/** Returns a test that each service keeps enough units. */
export function prepareServices({ facts }: Cluster, services: readonly Service[]): Judge {
  const all = services.map((service) => takeCensus(facts, service));
  const kinds = [...groupBy(all, ({ service }) => service.of)];
  return (reboot) => kinds.flatMap(([kind, ofKind]) => judgeKind(reboot, kind, ofKind));
}

/** Services of one kind share a condition, which names the weakest. */
function judgeKind(reboot: Reboot, kind: ServiceKind, all: readonly Census[]): readonly Outcome[] {
  const isNeeded = kind.isNeededToStart && !isOff(reboot.facts, reboot.member);
  const outcomes: Outcome[] = [];
  let [weakest, relevant]: [Count | undefined, number] = [undefined, 0];
  for (const census of all) {
    if (census.service.servedMember === reboot.member) continue;
    const count = countUnits(reboot, census);
    // The reboot cannot make another service worse that has failed without a unit on this member.
    if (!isNeeded && spareOf(count) < 0 && !isAffected(count)) continue;
    relevant++;
    if (!weakest || spareOf(count) < spareOf(weakest)) weakest = count;
    if (spareOf(count) < count.moving.length) outcomes.push(judgeShortage(count));
  }
  if (!weakest || hasReason(outcomes)) return outcomes;
  const text = `${weakest.service.title} keeps ${describeCount(weakest)}`;
  const scope = relevant === 1 ? '' : ` (the weakest of ${relevant} ${kind.services})`;
  return [holds(kind.kind, text + scope), ...outcomes];
}

const spareOf = ({ minimum, remaining }: Count): number => remaining - minimum;

const isAffected = ({ stopping, uncertain }: Count): boolean =>
  stopping.length > 0 || uncertain.some(({ host }) => host.member === undefined);

const describeCount = ({ minimum, remaining, service, total }: Count): string =>
  `${remaining} of ${total} ${service.of.units}, and needs ${minimum}`;

const namesOf = (units: readonly Unit[]): string => enumerate(units.map(({ name }) => name));

/** For a service that has too few units after the reboot, or while some of them move. */
function judgeShortage(count: Count): Outcome {
  const { down, minimum, moving, remaining, service, uncertain } = count;
  const { of, thing, title } = service;
  const common = { check: of.check, thing };
  if (remaining + uncertain.length < minimum) {
    const remedy = service.remedy ?? adviseOnLoss(count);
    return count.stopping.length > 0
      ? wouldFail({ ...common, remedy, text: `${title} would have ${describeCount(count)}` })
      : already({ ...common, remedy, text: `${title} has ${describeCount(count)}` });
  }
  if (remaining < minimum) {
    const text = `${title} may have only ${describeCount(count)}`;
    return unknown({ ...common, text, remedy: adviseOnDoubt(uncertain) }, 'then');
  }
  const text = `${title} may pause during the move of ${namesOf(moving)}`;
  // A repair avoids the pause of a quorum, which would stop the whole cluster.
  const isAvoidable = of.kind === 'quorum' && down.length > 0;
  return isAvoidable ? wouldFail({ ...common, text, remedy: adviseOnLoss(count) }) : note(text);
}

function adviseOnLoss({ down, stopping }: Count): string {
  if (down.length > 0) return `bring back ${namesOf(down)}`;
  return stopping.length > 0 && stopping.every(({ host }) => host.instance)
    ? `add one on another member, let ${namesOf(stopping)} move (cluster.evacuate), or stop it yourself`
    : 'add one on another server';
}

function adviseOnDoubt(uncertain: readonly Unit[]): string {
  const unlocated = uncertain.filter(({ host }) => host.member === undefined);
  return unlocated.length > 0
    ? adviseOnLocation(unlocated.map(({ host }) => host))
    : `make sure that rackwatch can read ${namesOf(uncertain)}`;
}

export const adviseOnLocation = (hosts: readonly Host[]): string =>
  `name the server of ${enumerate([...new Set(hosts.map(({ name }) => name || 'each daemon'))])} in insights.survival.servers`;
