import {
  type HealthState,
  isFaultyHealth,
  isSupplyDown,
  type PowerSupply,
  type SensorReport,
  type SupplyOfSensor,
} from './hardware.ts';

/** A supply with its bay in a name: `PSU1 AC Lost`, `SPD_FAN_PSU1_F`, `30-P/S 1`, `Power Supply Bay 2`, `PSU_A`. */
const supplyWithBay =
  /(?<![a-z])(?:PSU?|P\/S|PWS|P(?:owe|w)r[ _-]?Supply)(?:[ ._-]?(?:Bay|Slot))?(?:[ ._#-]*(\d+)(?:~(\d))?|[ _-]([A-D])(?![a-z]))/i;

/** The bays of the supplies that a name mentions. Supermicro's `PS1~4Fan RPM` has four. */
function baysInName(name: string): readonly string[] {
  const [, first, last = first, letter] = supplyWithBay.exec(name) ?? [];
  // HPE's `P/S 2 Zone` is a sensor on the board.
  if (/\bzone$/i.test(name)) return [];
  if (letter) return [letter.toUpperCase()];
  const length = first === undefined ? 0 : Math.max(1, Number(last) - Number(first) + 1);
  return Array.from({ length }, (_, index) => String(Number(first) + index));
}

const bayInVendorName = ({ formerly, name }: PowerSupply): string | undefined => baysInName(formerly?.name ?? name)[0];

const bayOf = (supply: PowerSupply): string | undefined =>
  bayInVendorName(supply) ?? /\d+$/.exec(supply.place ?? '')?.[0];

/** Whether a sensor's name mentions this supply. */
export const namesSupply = (sensorName: string, supply: PowerSupply): boolean =>
  baysInName(sensorName).includes(bayOf(supply) ?? '');

const exceedsLimit = ({ health = 'ok', thresholds, value }: SensorReport, side: 'lower' | 'upper'): boolean =>
  health !== 'ok' &&
  value !== undefined &&
  Object.entries(thresholds).some(
    ([label, limit]) => label.startsWith(side) && (side === 'lower' ? value <= limit : value >= limit),
  );

/** No server suffers from drawing too little power. Such a reading means that some supply delivers none. */
const isLowPower = (sensor: SensorReport): boolean =>
  (sensor.quantity === 'power' || sensor.quantity === 'current') &&
  (exceedsLimit(sensor, 'lower') || (sensor.value === 0 && sensor.health === 'critical'));

/** The name counts most, because Intel gives `PS1 Fan2 Fail` the entity of supply 2. */
function listOwners({ name, supplyEntity }: SensorReport, supplies: readonly PowerSupply[]): readonly PowerSupply[] {
  const named = supplies.filter((supply) => namesSupply(name, supply));
  if (named.some((supply) => bayInVendorName(supply) !== undefined)) return named;
  const linked = supplies.filter(({ entity }) => entity !== undefined && entity === supplyEntity);
  return linked.length > 0 ? linked : named;
}

/**
 * The supply that a sensor measures. Undefined if it measures none.
 * @param isComplete whether all supplies were read. An unread one may work.
 */
export function findSupplyOf(
  sensor: SensorReport,
  supplies: readonly PowerSupply[],
  isComplete: boolean,
): SupplyOfSensor | undefined {
  const hasBay = baysInName(sensor.name).length > 0;
  // The air at the inlet of a supply is that of the whole server.
  const isAssigned = sensor.supplyEntity !== undefined && !sensor.isInlet;
  if (!hasBay && !isAssigned && !isLowPower(sensor)) return undefined;
  const owners = listOwners(sensor, supplies);
  const [owner] = owners;
  if (owner && owners.length === 1) return { ids: [owner.id], isCertain: true, isDown: isSupplyDown(owner) };
  const candidates = owner ? owners : supplies.filter((supply) => !hasBay || bayOf(supply) === undefined);
  // Some BMCs no longer list a supply that was pulled.
  const isUnlisted = isComplete && candidates.length === 0 && supplies.length > 0;
  // The sensor may belong to a working supply, so a dead one only explains what the lack of power causes.
  const lacksPower = !sensor.value || isLowPower(sensor);
  const isDown = lacksPower && (isUnlisted || candidates.some(isSupplyDown));
  return { ids: candidates.map(({ id }) => id), isCertain: false, isDown };
}

/**
 * The health by which a reading is judged. Undefined if the finding about a dead supply says it all. If that supply only
 * may explain the reading, it is a warning.
 */
export function judgedHealthOf(sensor: SensorReport): HealthState | undefined {
  const { health, supply } = sensor;
  if (!isFaultyHealth(health) || !(supply?.isDown || isLowPower(sensor))) return health;
  const isExplained = isLowPower(sensor) || (supply?.isCertain && !exceedsLimit(sensor, 'upper'));
  return supply?.isDown && isExplained ? undefined : 'noncritical';
}
