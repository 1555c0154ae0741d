import type { FactsView } from '../../engine/insight.ts';
import { groupBy } from '../../engine/list-at.ts';
import { fateOf, isHostDown, type Reboot } from './reboot.ts';
import type { Service, Unit } from './service.ts';

/** The units of a service during a reboot. */
export interface Count {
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

/** The units of a service before a reboot. */
export interface Census {
  readonly service: Service;
  /** The units that are not down, by member. */
  readonly byMember: ReadonlyMap<string | undefined, readonly Unit[]>;
  /** Members that run a unit outside of an instance, even if it is down. */
  readonly ownHosts: ReadonlySet<string | undefined>;
  /** The count for the reboot of a member without a unit. */
  readonly unaffected: Count;
  /** The first units of `unaffected.uncertain`: they work, but may run on the rebooted member. */
  readonly doubtful: readonly Unit[];
  /** The other ones: their state is unknown. */
  readonly unread: readonly Unit[];
}

const isRead = ({ works }: Unit): boolean => works !== undefined;

export function takeCensus(facts: FactsView, service: Service): Census {
  const { minimum = 1, of, units, total = units.length } = service;
  const isDown = ({ host, works }: Unit) => works === false || isHostDown(facts, host);
  const alive = units.filter((unit) => !isDown(unit));
  const unread = alive.filter((unit) => !isRead(unit));
  const unlocated = alive.filter((unit) => isRead(unit) && unit.host.member === undefined);
  const doubtful = of.hasOnePerHost ? unlocated.slice(0, 1) : unlocated;
  const uncertain = [...doubtful, ...unread];
  const remaining = alive.length - uncertain.length;
  return {
    service,
    byMember: groupBy(alive, ({ host }) => host.member),
    ownHosts: new Set(units.filter(({ host }) => !host.instance).map(({ host }) => host.member)),
    unaffected: { service, minimum, total, remaining, stopping: [], moving: [], down: units.filter(isDown), uncertain },
    doubtful,
    unread,
  };
}

/** Only visits the units on the rebooted member, and the uncertain ones. */
export function countUnits(reboot: Reboot, census: Census): Count {
  const { byMember, ownHosts, service, unaffected, unread } = census;
  const own = byMember.get(reboot.member) ?? [];
  const hasOwnUnit = ownHosts.has(reboot.member);
  if (own.length === 0 && !hasOwnUnit) return unaffected;
  const stopping = own.filter(({ host }) => fateOf(reboot, host) === 'stops');
  const doubtful = hasOwnUnit && service.of.hasOnePerHost ? [] : census.doubtful;
  const cleared = census.doubtful.length - doubtful.length;
  return {
    service,
    minimum: unaffected.minimum,
    total: unaffected.total,
    remaining: unaffected.remaining + cleared - stopping.filter(isRead).length,
    stopping,
    moving: own.filter((unit) => isRead(unit) && !stopping.includes(unit)),
    down: unaffected.down,
    uncertain: [...doubtful, ...unread.filter((unit) => !stopping.includes(unit))],
  };
}
