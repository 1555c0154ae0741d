import { isSupplyDown, type PowerSupply, type SensorReport, type SupplyOfSensor } from './hardware.ts';

/** A supply with its number in a name: `PSU1 AC Lost`, `SPD_FAN_PSU1_F`, `30-P/S 1`, `Power Supply Bay 2`. */
const numberedSupply = /(?<![a-z])(?:PSU?|P\/S|PWS|P(?:owe|w)r[ _-]?Supply)[ ._-]?(?:(?:Bay|Slot)[ ._-]?)?(\d+)(~?)/i;

/** The number of the supply that a name mentions. It is empty for a range, such as Supermicro's `PS1~4Fan RPM`. */
function supplyNumberIn(name: string): string | undefined {
  const [, number, range] = numberedSupply.exec(name) ?? [];
  // HPE's `P/S 2 Zone` is a sensor on the board.
  if (number === undefined || /\bzone$/i.test(name)) return undefined;
  return range ? '' : String(Number(number));
}

const numberOfSupply = ({ name, place = '' }: PowerSupply): string | undefined =>
  supplyNumberIn(name) ?? /\d+$/.exec(place)?.[0];

/** Whether a sensor's name mentions this supply. */
export function namesSupply(sensorName: string, supply: PowerSupply): boolean {
  const number = supplyNumberIn(sensorName);
  return number !== undefined && number === numberOfSupply(supply);
}

function isBelowLimit({ health = 'ok', thresholds, value }: SensorReport): boolean {
  if (health === 'ok' || health === 'absent' || value === undefined) return false;
  return (
    value === 0 || Object.entries(thresholds).some(([label, limit]) => label.startsWith('lower') && value <= limit)
  );
}

/** No server suffers from drawing too little power. Such a reading means that some supply delivers none. */
export const isLowPower = (sensor: SensorReport): boolean =>
  (sensor.quantity === 'power' || sensor.quantity === 'current') && isBelowLimit(sensor);

/** The supply that a sensor measures. The name counts most, because Intel gives `PS1 Fan2 Fail` the entity of supply 2. */
export function findSupplyOf(sensor: SensorReport, supplies: readonly PowerSupply[]): SupplyOfSensor | undefined {
  const { name, supplyEntity } = sensor;
  const number = supplyNumberIn(name);
  if (number === undefined && supplyEntity === undefined && !isLowPower(sensor)) return undefined;
  const named = supplies.filter((supply) => namesSupply(name, supply));
  const linked = supplies.filter(({ entity }) => entity !== undefined && entity === supplyEntity);
  const [supply, ...others] = named.length > 0 ? named : linked;
  if (supply && others.length === 0) return { ids: [supply.id], isDown: isSupplyDown(supply) };
  // The sensor may belong to a working supply, so a dead one only explains what the lack of power causes.
  const candidates = supplies.filter((candidate) => !number || numberOfSupply(candidate) === undefined);
  const isDown = isBelowLimit(sensor) && candidates.some((candidate) => candidate.isPresent && isSupplyDown(candidate));
  return { ids: candidates.map(({ id }) => id), isDown };
}
