import type { Host } from '../survival/hosts.ts';
import { serverOf } from '../survival/hosts.ts';
import type { Service, Shortfall, Unit } from './service.ts';
/**
 * The failure or reboot of a member. A reboot differs from a failure in two ways. First, it is prepared: instances
 * move, and roles are handed over. Second, it can be postponed, so it requires proof: a unit doesn't count if it is
 * unproven or its host may be down.
 */
export type Departure =
  | { readonly how: 'fails'; readonly member: string }
  | {
      readonly how: 'reboots';
      readonly member: string;
      moves(host: Host): boolean;
      readonly mayBeDown: (unit: Unit) => boolean;
    };

/** What is left of a service, in units or copies. */
export interface Remainder<U extends Unit = Unit> {
  readonly service: Service<U>;
  readonly minimum: number;
  /** Assumes the best about everything that is unknown. If this is below `minimum`, an outage is certain. */
  readonly atBest: number;
  /** Assumes the worst about everything that is unknown. Only this number is guaranteed. */
  readonly atWorst: number;
  /** `atWorst` while the moving units are away. */
  readonly whileMoving: number;
  readonly down: readonly U[];
  readonly stopping: readonly U[];
  readonly moving: readonly U[];
  /** Units that may work afterwards: their state or their server is unknown. */
  readonly uncertain: readonly U[];
}

export const countLeft = <U extends Unit>({ copies, units }: Service<U>, shortfall: Shortfall<U>): number =>
  copies ? copies.remaining(shortfall) : units.length - shortfall.down.length - shortfall.lost.length;

/** Whether enough units work. Ignores `isServing`. */
export function hasEnoughLeft<U extends Unit>(service: Service<U>): boolean {
  const { atBest, minimum } = remainsWithout(service, { how: 'fails', member: '' });
  return atBest >= minimum;
}

/**
 * Computes what remains of a service without a member. For speed, only visits that member's units and the uncertain
 * ones.
 */
export function remainsWithout<U extends Unit>(listed: Service<U>, departure: Departure): Remainder<U> {
  const { how, member } = departure;
  const service = (how === 'reboots' && listed.beforeReboot?.(member)) || listed;
  const { byServer, down, ownHosts, unlocated, unread } = cachedClassification(service, departure);
  const memberUnits = byServer.get(member) ?? [];
  const stopping = how === 'fails' ? memberUnits : memberUnits.filter(({ host }) => !departure.moves(host));
  const moving = memberUnits.filter((unit) => !stopping.includes(unit) && !unread.includes(unit));
  const isKnownHost = service.of.hasOnePerHost && ownHosts.has(member);
  const candidates = isKnownHost ? unlocated.filter(([unit]) => service.copies && unit?.host.name === '') : unlocated;
  const stillUnread = unread.filter((unit) => !stopping.includes(unit));
  const count = (isWorst: boolean, more: readonly U[]) =>
    countLeft(service, { how, isWorst, down, moving, lost: stopping.concat(more) });
  const worstWith = (away: readonly U[]) =>
    Math.min(count(true, away), ...candidates.map((units) => count(true, away.concat(units))));
  const atWorst = worstWith(stillUnread);
  const whileMoving = moving.length === 0 ? atWorst : worstWith(stillUnread.concat(moving));
  const uncertain = stillUnread.concat(...candidates);
  const { minimum = 1 } = service;
  return { service, minimum, atBest: count(false, []), atWorst, whileMoving, down, stopping, moving, uncertain };
}

/**
 * The classification of a service's units. It is the same for all members, so it is cached for each `mayBeDown`
 * function.
 */
interface Classification<U extends Unit> {
  readonly down: readonly U[];
  /** The units that are not down. */
  readonly byServer: ReadonlyMap<string | undefined, readonly U[]>;
  /** Servers that run a unit outside of an instance, even if it is down. */
  readonly ownHosts: ReadonlySet<string | undefined>;
  /** Working units of unknown location. Any one of these groups may be on the member. */
  readonly unlocated: readonly (readonly U[])[];
  /** Units that are not down, but whose state is unknown or unproven. Only filled for a reboot. */
  readonly unread: readonly U[];
}

const classifications = new WeakMap<object, Map<unknown, unknown>>();

function cachedClassification<U extends Unit>(service: Service<U>, departure: Departure): Classification<U> {
  const key = departure.how === 'reboots' && departure.mayBeDown;
  const known = classifications.getOrInsertComputed(service, () => new Map());
  return known.getOrInsertComputed(key, () => classifyUnits(service, departure)) as Classification<U>;
}

function classifyUnits<U extends Unit>({ copies, of, units }: Service<U>, departure: Departure): Classification<U> {
  const isPlanned = departure.how === 'reboots';
  const isDown = (unit: U) => (isPlanned ? unit.works === false || departure.mayBeDown(unit) : !unit.works);
  const isUnread = ({ isUnproven = false, works }: U) => isPlanned && (works === undefined || isUnproven);
  const alive = units.filter((unit) => !isDown(unit));
  const unlocated =
    isPlanned && of.isMobile ? [] : alive.filter((unit) => !isUnread(unit) && unit.host.member === undefined);
  const hostKeyOf = ({ host, name }: U) => (of.hasOnePerHost ? host.name || (copies ? '' : name) : '');
  return {
    down: units.filter(isDown),
    byServer: Map.groupBy(alive, ({ host }) => serverOf(host)),
    ownHosts: new Set(
      (copies?.siblings ?? units).filter(({ host }) => !host.instance).map(({ host }) => serverOf(host)),
    ),
    unlocated: [...Map.groupBy(unlocated, hostKeyOf).values()],
    unread: alive.filter(isUnread),
  };
}
