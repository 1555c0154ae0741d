import { enumerate } from '../checks/framework/finding.ts';
import { membersByName } from '../model/members/index-of-members.ts';
import type { Remainder } from '../model/redundancy/services/remainder.ts';
import { remainsWithout } from '../model/redundancy/services/remainder.ts';
import type { RebootCondition, Service, Unit } from '../model/redundancy/services/service.ts';
import type { Host } from '../model/redundancy/survival/hosts.ts';
import { UPDATE_REMEDY } from './outdated.ts';
import { type Cluster, isOff, type Judge, type Reboot } from './reboot.ts';
import { already, hasReason, holds, note, type Outcome, unknown, wouldFail } from './result.ts';

/** Returns a test that each service keeps enough units. */
export function prepareServices({ facts, outdated = [] }: Cluster, services: readonly Service[]): Judge {
  const unread = new Set(outdated.flatMap(({ things }) => things));
  const judged = services
    .filter(({ servedMember = '', subject }) => subject && !isOff(facts, servedMember))
    .map((service) => withUnknownUnits(service, unread));
  const kinds = [...Map.groupBy(judged, ({ of }) => of.condition)];
  return (reboot) => kinds.flatMap(([condition, ofKind]) => (condition ? judgeKind(reboot, condition, ofKind) : []));
}

/** A daemon that is silent at an outdated address may work at its new one. */
function withUnknownUnits(service: Service, unread: ReadonlySet<string>): Service {
  const isUnread = ({ thing, works }: Unit) => !works && unread.has(thing?.id ?? '');
  if (!service.units.some(isUnread)) return service;
  const units = service.units.map((unit) => (isUnread(unit) ? { ...unit, works: undefined } : unit));
  return { ...service, units, remedyOfDoubt: UPDATE_REMEDY };
}

/** Services of one kind share a condition, which names the weakest. */
function judgeKind(reboot: Reboot, kind: RebootCondition, services: readonly Service[]): readonly Outcome[] {
  const isNeeded = kind.isNeededToStart && !isGone(reboot);
  const outcomes: Outcome[] = [];
  let [weakest, relevant]: [Remainder | undefined, number] = [undefined, 0];
  for (const service of services) {
    if (service.servedMember === reboot.member) continue;
    const count = remainsWithout(service, reboot.departure);
    // The reboot cannot make another service worse that has failed without a unit on this member.
    if (!isNeeded && spareOf(count) < 0 && !isAffected(count)) continue;
    relevant++;
    if (!weakest || spareOf(count) < spareOf(weakest)) weakest = count;
    if (count.whileMoving < count.minimum) outcomes.push(judgeShortage(count, kind));
  }
  if (!weakest || hasReason(outcomes)) return outcomes;
  const text = `${weakest.service.subject?.title} keeps ${describeCount(weakest)}`;
  const scope = relevant === 1 ? '' : ` (the weakest of ${relevant} ${kind.services})`;
  return [holds(kind.kind, text + scope), ...outcomes];
}

const isGone = ({ facts, member }: Reboot): boolean =>
  isOff(facts, member) && !membersByName(facts).get(member)?.answers;

const spareOf = ({ atWorst, minimum }: Remainder): number => atWorst - minimum;

const isAffected = ({ service, stopping, uncertain }: Remainder): boolean =>
  stopping.length > 0 || (!service.of.isMobile && uncertain.some(({ host }) => host.member === undefined));

const describeCount = ({ atWorst, minimum, service: { expected = 0, of, units } }: Remainder): string =>
  `${atWorst} of ${Math.max(expected, units.length)} ${of.condition?.units}, and needs ${minimum}`;

const namesOf = (units: readonly Unit[]): string => enumerate(units.map(({ name }) => name));

/** For a service that has too few units after the reboot, or while some of them move. */
function judgeShortage(count: Remainder, { check, kind }: RebootCondition): Outcome {
  const { atBest, atWorst, down, minimum, moving, service } = count;
  const { thing, title } = service.subject as NonNullable<Service['subject']>;
  const common = { check, thing: thing.id };
  if (atBest < minimum) {
    const remedy = service.remedy ?? adviseOnLoss(count);
    return count.stopping.length > 0
      ? wouldFail({ ...common, remedy, text: `${title} would have ${describeCount(count)}` })
      : already({ ...common, remedy, text: `${title} has ${describeCount(count)}` });
  }
  if (atWorst < minimum) {
    const text = `${title} may have only ${describeCount(count)}`;
    return unknown({ ...common, text, remedy: service.remedyOfDoubt ?? adviseOnDoubt(count) }, 'then');
  }
  const text = `${title} may pause during the move of ${namesOf(moving)}`;
  // A repair avoids the pause of a quorum, which would stop the whole cluster.
  const isAvoidable = kind === 'quorum' && down.length > 0;
  return isAvoidable ? wouldFail({ ...common, text, remedy: adviseOnLoss(count) }) : note(text);
}

function adviseOnLoss({ down, stopping }: Remainder): string {
  if (down.length > 0) return `bring back ${namesOf(down)}`;
  return stopping.length > 0 && stopping.every(({ host }) => host.instance)
    ? `add one on another member, let ${namesOf(stopping)} move (cluster.evacuate), or stop it yourself`
    : 'add one on another server';
}

function adviseOnDoubt({ service, uncertain }: Remainder): string {
  const unlocated = uncertain.filter(({ host }) => host.member === undefined);
  return unlocated.length > 0 && !service.of.isMobile
    ? adviseOnLocation(unlocated.map(({ host }) => host))
    : `make sure that rackwatch can read ${namesOf(uncertain)}`;
}

export const adviseOnLocation = (hosts: readonly Host[]): string =>
  `name the server of ${enumerate([...new Set(hosts.map(({ name }) => name || 'each daemon'))])} in insights.survival.servers`;
