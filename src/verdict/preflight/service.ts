import { enumerate } from '../../checks/finding.ts';
import { groupBy } from '../../engine/list-at.ts';
import type { Host } from '../../model/survival/hosts.ts';
import { fateOf, isHostDown, isOff, type Reboot } from './reboot.ts';
import { already, type Condition, hasReason, holds, note, type Outcome, unknown, wouldFail } from './result.ts';

/** One of the interchangeable daemons of a service. */
export interface Unit {
  readonly name: string;
  readonly host: Host;
  /** Undefined if unknown. */
  readonly works: boolean | undefined;
  /** Set for units that must work again after the reboot of their member. */
  readonly thing?: string;
}

/** The properties that services of one kind share. */
export interface ServiceKind {
  readonly kind: Condition['kind'];
  /** Plural noun for the services, such as `networks`. */
  readonly services: string;
  /** Plural noun for their units, such as `gateway chassis`. */
  readonly units: string;
  /** The alert that fires if such a service fails. */
  readonly check: string;
  /** Set if each unit has a host name or address of its own, so that a server runs at most one of unknown location. */
  readonly hasOnePerHost?: true;
  /** Set if instances cannot start without such a service, so that a reboot makes its outage worse. */
  readonly isNeededToStart?: true;
}

/** Something that needs a number of working units: a quorum, a gateway, a DNS zone. */
export interface Service {
  readonly of: ServiceKind;
  /** Subject of sentences, such as `the network web`. */
  readonly title: string;
  readonly thing: string;
  readonly units: readonly Unit[];
  /** Number of units, if `units` does not list them all. */
  readonly total?: number;
  /** One by default. */
  readonly minimum?: number;
  /** A member for which the service exists. It does not matter during the reboot of this member. */
  readonly servedMember?: string;
  /** Replaces the default advice. */
  readonly remedy?: string;
}

interface Count {
  readonly service: Service;
  readonly minimum: number;
  readonly total: number;
  /** Units that certainly work after the reboot has begun, including those that have moved. */
  readonly remaining: number;
  readonly stopping: readonly Unit[];
  readonly moving: readonly Unit[];
  readonly down: readonly Unit[];
  /** Units that may work afterwards: their state or their server is unknown. */
  readonly uncertain: readonly Unit[];
}

/** Tests that each service keeps enough units. Services of one kind share a condition, which names the weakest. */
export function judgeServices(reboot: Reboot, services: readonly Service[]): readonly Outcome[] {
  const relevant = services.filter(({ servedMember }) => servedMember !== reboot.member);
  return [...groupBy(relevant, ({ of }) => of)].flatMap(([kind, ofKind]) => {
    const isNeeded = kind.isNeededToStart && !isOff(reboot.facts, reboot.member);
    // The reboot cannot make another service worse that has failed without a unit on this member.
    const counts = ofKind
      .map((service) => countUnits(reboot, service))
      .filter((count) => isNeeded || count.remaining >= count.minimum || isAffected(reboot, count));
    const outcomes = counts.flatMap(judgeCount);
    const [weakest] = counts.toSorted((a, b) => a.remaining - a.minimum - (b.remaining - b.minimum));
    if (!weakest || hasReason(outcomes)) return outcomes;
    const text = `${weakest.service.title} keeps ${describeCount(weakest)}`;
    const scope = counts.length === 1 ? '' : ` (the weakest of ${counts.length} ${kind.services})`;
    return [holds(kind.kind, text + scope), ...outcomes];
  });
}

const isAffected = (reboot: Reboot, { stopping, uncertain }: Count): boolean =>
  stopping.length > 0 || uncertain.some(({ host }) => fateOf(reboot, host) === 'unknown');

function countUnits(reboot: Reboot, service: Service): Count {
  const { minimum = 1, of, units, total = units.length } = service;
  const groups = groupBy(units, ({ host, works }) => {
    if (works === false || isHostDown(reboot.facts, host)) return 'down';
    const fate = fateOf(reboot, host);
    return works === undefined && fate !== 'stops' ? 'unread' : fate;
  });
  const unitsThat = (fate: Parameters<typeof groups.get>[0]) => groups.get(fate) ?? [];
  const hasOwnUnit = units.some(({ host }) => host.member === reboot.member && !host.instance);
  const unlocated = unitsThat('unknown');
  const doubtful = of.hasOnePerHost ? unlocated.slice(0, hasOwnUnit ? 0 : 1) : unlocated;
  return {
    service,
    minimum,
    total,
    remaining: unitsThat('stays').length + unitsThat('moves').length + unlocated.length - doubtful.length,
    stopping: unitsThat('stops'),
    moving: unitsThat('moves'),
    down: unitsThat('down'),
    uncertain: [...doubtful, ...unitsThat('unread')],
  };
}

const describeCount = ({ minimum, remaining, service, total }: Count): string =>
  `${remaining} of ${total} ${service.of.units}, and needs ${minimum}`;

const namesOf = (units: readonly Unit[]): string => enumerate(units.map(({ name }) => name));

function judgeCount(count: Count): readonly Outcome[] {
  const { down, minimum, moving, remaining, service, uncertain } = count;
  const { of, thing, title } = service;
  const common = { check: of.check, thing };
  if (remaining + uncertain.length < minimum) {
    const remedy = service.remedy ?? adviseOnLoss(count);
    return count.stopping.length > 0
      ? [wouldFail({ ...common, remedy, text: `${title} would have ${describeCount(count)}` })]
      : [already({ ...common, remedy, text: `${title} has ${describeCount(count)}` })];
  }
  if (remaining < minimum) {
    const text = `${title} may have only ${describeCount(count)}`;
    return [unknown({ ...common, text, remedy: adviseOnDoubt(uncertain) }, 'then')];
  }
  if (remaining - moving.length >= minimum) return [];
  const text = `${title} may pause during the move of ${namesOf(moving)}`;
  // A repair avoids the pause of a quorum, which would stop the whole cluster.
  const isAvoidable = of.kind === 'quorum' && down.length > 0;
  return [isAvoidable ? wouldFail({ ...common, text, remedy: adviseOnLoss(count) }) : note(text)];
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
