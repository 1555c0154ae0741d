import type { RackFaults } from '../faults.ts';
import { fractionOf, rateAt } from '../wave.ts';
import { type Board, type BoardSensor, createBoard } from './board.ts';

const [TEMPERATURE, FAN] = [1, 4];

/** Undefined for a sensor that does not depend on the load. @param spread from -0.5 to 0.5 */
function readingAt({ name, type, value }: BoardSensor, excess: number, spread: number): number | undefined {
  if (value === undefined) return undefined;
  if (type === FAN) return value + 100 * Math.round(6 * excess + 4 * spread);
  return type === TEMPERATURE ? Math.round(value + (name.startsWith('CPU') ? 7 : 2) * excess + 4 * spread) : undefined;
}

/** Returns a function that lets the power, the temperatures and the fans of a running server follow its load. */
export function createLoadFollower(board: Board, faults: RackFaults): (nowMs: number) => void {
  const nominal = createBoard(board.name);
  const load = { mean: 0.7 + 0.6 * fractionOf(`${board.name}/load`), phase: fractionOf(`${board.name}/heat`) };
  return (nowMs) => {
    if (!board.powerOn) return;
    const excess = rateAt(load, nowMs) - 1;
    board.watts = Math.round(nominal.watts + 45 * excess);
    for (const [index, sensor] of board.sensors.entries()) {
      const id = `${board.name}/${sensor.name}`;
      const value = readingAt(nominal.sensors[index] ?? sensor, excess, fractionOf(id) - 0.5);
      if (value !== undefined && !faults.readings.has(id)) sensor.value = value;
    }
  };
}
