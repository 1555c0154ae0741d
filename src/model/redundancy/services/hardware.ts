import type { HasSeen } from '../../../engine/insight.ts';
import { type BmcFacts, bmcFacts, isSupplyDown } from '../../../sources/bmc/facts.ts';
import { hasSeenSupply, INSTALLED_SUPPLY, reportsHealth } from '../../inventories/bmc-things.ts';
import { thingOf } from '../../things.ts';
import type { Service, Survey } from './service.ts';
import { unitsIn } from './service.ts';

type PowerSupply = BmcFacts['powerSupplies'][number];

/** Power supplies and fans of servers with a reachable BMC. They have the target's name if the member is unknown. */
export const listHardware = ({ facts, hasSeen }: Survey): readonly Service[] =>
  facts.of(bmcFacts).flatMap(({ facts: bmc, target }) => {
    const owner = bmc.member ? { member: bmc.member } : { name: target };
    const removedCount = removedSupplies(bmc, target, hasSeen).length;
    return [...listSupplies(bmc, bmc.member || target, removedCount), ...listFans(bmc, bmc.member || target)].map(
      (service) => ({ ...service, ...owner }),
    );
  });

/** BMCs also list empty slots. */
export const isInstalled = ({ isPresent }: PowerSupply): boolean => isPresent !== false;

/** Power supplies that rackwatch has seen installed, and whose slot is now empty. */
export const removedSupplies = (
  { powerSupplies = [] }: Partial<BmcFacts>,
  target: string,
  hasSeen: HasSeen,
): readonly PowerSupply[] =>
  powerSupplies.filter((supply) => !isInstalled(supply) && hasSeenSupply(supply, INSTALLED_SUPPLY, target, hasSeen));

/**
 * Lists only the power supplies that are or were installed, because BMCs also list slots that were always empty. A
 * supply works if it has a valid input and no failure or configuration error. A predicted failure is ignored. The
 * minimum comes from a redundancy sensor, or else from the server's peak power, unless the BMC states a higher one.
 * Returns nothing if the state of a supply is unknown.
 */
function listSupplies(bmc: Partial<BmcFacts>, owner: string, removedCount: number): Service[] {
  const { peakWatts = 0, powerOn, powerSupplies = [], redundancies = [] } = bmc;
  const installed = powerSupplies.filter(isInstalled);
  // While a server is off, some BMCs do not report whether its supplies are present, or report them as disabled.
  const active = installed.filter(({ isOff }) => !isOff);
  if (active.length === 0 || !active.every(reportsHealth)) return [];
  if (powerOn === false && active.length < installed.length) return [];
  const working = active.filter((supply) => !isSupplyDown(supply));
  const current = working.length;
  const minimum = minimumFromSensors('power_supply', redundancies, current) ?? countRequired(working, peakWatts);
  const units = unitsIn(
    owner,
    installed.map((supply) => working.includes(supply)),
  );
  const expected = units.length + removedCount;
  const stated = statedMinimumOf(installed, expected);
  // A server can run throttled with fewer supplies than its BMC asks for.
  const need = stated > minimum ? { minimum: stated, isServing: current >= minimum || undefined } : { minimum };
  return [{ of: { component: 'psu' }, units, expected, ...need, needs: [thingOf('supply', owner)] }];
}

/** Ignores a minimum that leaves no spare, because the BMC's redundancy group can include bays that were always empty. */
const statedMinimumOf = (supplies: readonly PowerSupply[], expected: number): number =>
  Math.max(0, ...supplies.map(({ neededCount = 0 }) => (neededCount < expected ? neededCount : 0)));

/** Number of supplies needed for `watts`, assuming the lowest capacity for each. 1 if no capacity is known. */
function countRequired(supplies: readonly PowerSupply[], watts: number): number {
  const capacities = supplies.flatMap(({ capacityWatts }) => (capacityWatts ? [capacityWatts] : []));
  return capacities.length === 0 ? 1 : Math.max(1, Math.ceil(watts / Math.min(...capacities)));
}

/**
 * Lists the fans with a reading. Unused fan headers have no reading, and many BMCs report a removed fan in the same
 * way. A fan works unless its speed is critical. Returns nothing while the server is off. The fan of a power supply
 * doesn't count, because it only cools that supply.
 */
function listFans(
  { failedFans = [], fans = [], powerOn, redundancies = [] }: Partial<BmcFacts>,
  owner: string,
): Service[] {
  const present = fans.filter(({ health, supply }) => health !== 'absent' && !supply);
  // A fan without a state counts as working if its speed is above 0.
  const isUnknown = present.some(({ health, hasSpeed }) => health === undefined && !hasSpeed);
  if (present.length === 0 || powerOn === false || isUnknown) return [];
  const failed = present.filter(({ health = 'ok' }) => health !== 'ok' && health !== 'noncritical');
  const keyOf = ({ name, number, shared }: (typeof fans)[number]) => (shared?.fanName ? number : physicalFanOf(name));
  const failedKeys = new Set([...failed.map(keyOf), ...failedFans.map(physicalFanOf)]);
  const all = [...new Set(present.map(keyOf))];
  const units = unitsIn(
    owner,
    all.map((key) => !failedKeys.has(key)),
  );
  const current = units.filter(({ works }) => works).length;
  const minimum = minimumFromSensors('fan', redundancies, current);
  const need = minimum === undefined ? guessNeededFans(all.length) : { minimum };
  return [{ of: { component: 'fan' }, units, ...need, needs: [thingOf('fan', owner)] }];
}

/** Assumes one spare fan. A device that runs with fewer fans disproves that guess, so it has no outage. */
export const guessNeededFans = (count: number): Pick<Service, 'minimum' | 'isServing'> => ({
  minimum: Math.max(1, count - 1),
  isServing: true,
});

/**
 * Returns the same key for all sensors of one fan: its speed, duty cycle and state, and each of its two rotors (`Fan1A
 * RPM`).
 */
const physicalFanOf = (sensor: string): string =>
  sensor
    .toLowerCase()
    .replaceAll(/[ _-]+/g, ' ')
    .replace(/ ?(rpm|speed|tach|pwm|duty ?(cycle)?|status|presence)$/, '')
    .replace(/(?<=\d) ?([abfr]|front|rear)$/, '');

/**
 * Derives the minimum from redundancy sensors (IPMI 2.0 table 42-2, type 0Bh). "Degraded" means one spare unit, "lost"
 * means no spare unit, and "insufficient resources" means one unit too few. Returns undefined for "fully redundant",
 * which does not imply a number.
 */
function minimumFromSensors(kind: string, sensors: BmcFacts['redundancies'], current: number): number | undefined {
  const spareUnits = sensors
    .filter((sensor) => sensor.kind === kind)
    .map(({ state }) => spareUnitsOf(state))
    .filter((count) => count !== undefined);
  return spareUnits.length === 0 ? undefined : current - Math.min(...spareUnits);
}

function spareUnitsOf(state: string): number | undefined {
  if (state.includes('insufficient_resources')) return -1;
  if (state.includes('degraded')) return 1;
  return state === 'fully_redundant' ? undefined : 0;
}
