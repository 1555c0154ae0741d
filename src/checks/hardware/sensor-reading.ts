import type { FaultySensor } from '../../sources/bmc/facts.ts';

const symbols: Readonly<Record<string, string>> = {
  temperature: '°C',
  fan_rpm: 'RPM',
  voltage: 'V',
  current: 'A',
  power: 'W',
};

function format(value: number, { quantity = 'other', unit = '' }: FaultySensor): string {
  const round = (exact: number) => Number(exact.toFixed(3));
  if (quantity === 'fan_ratio' || unit === 'ratio') return `${round(100 * value)} %`;
  return `${round(value)} ${symbols[quantity] ?? unit.replaceAll('_', ' ')}`.trim();
}

/**
 * The exceeded limit, preferably that of the sensor's state. If the reading exceeds none, as within the hysteresis of
 * the BMC, it is the nearest limit of that state.
 */
function findLimit({ health, thresholds }: FaultySensor, value: number) {
  const limits = Object.entries(thresholds).map(([label, limit]) => {
    const [side, level] = label.split('_');
    return { side, limit, isOfState: level === health, margin: side === 'upper' ? limit - value : value - limit };
  });
  return limits
    .filter(({ isOfState, margin }) => isOfState || margin <= 0)
    .toSorted(
      (a, b) =>
        Number(a.margin > 0) - Number(b.margin > 0) ||
        Number(b.isOfState) - Number(a.isOfState) ||
        Math.abs(a.margin) - Math.abs(b.margin),
    )[0];
}

/** `95 °C, upper limit 90 °C`, as far as the BMC reports them. */
export function describeReading(sensor: FaultySensor): string {
  const { value } = sensor;
  if (value === undefined) return 'no reading';
  const found = findLimit(sensor, value);
  return `${format(value, sensor)}${found ? `, ${found.side} limit ${format(found.limit, sensor)}` : ''}`;
}
