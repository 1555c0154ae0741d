import type { RackFaults, SupplyState } from '../faults.ts';
import { type Board, type BoardEvent, type BoardSensor, createBoard, memoryError } from './board.ts';

/** Bits of a power supply sensor: present, and failed (IPMI 2.0 table 42-3, type 08h). */
const PRESENT = 0x01;
const FAILED = 0x02;

/**
 * In the same table, bit 2 is a predicted failure and bit 3 a lost input. A removed supply has no bits set. Supermicro
 * also reports a supply without input as failed.
 */
const supplyBits: Readonly<Record<SupplyState, number>> = {
  removed: 0,
  failure_predicted: PRESENT | 0x04,
  input_lost: PRESENT | FAILED | 0x08,
};

/** Returns a function that applies the active faults to a board and clears faults that have ended. */
export function createFaultUpdater(board: Board, faults: RackFaults): () => void {
  const updateSensors = createSensorUpdater(board, faults);
  const updateLog = createLogUpdater(board, faults);
  const normalFirmware = board.firmware;
  /** Takes names such as `MEMBER/cooling` and returns those of this board's member, without the prefix. */
  const faultsOfBoard = (names: ReadonlySet<string>) =>
    new Set(
      [...names].map((name) => name.split('/')).flatMap(([member, item = '']) => (member === board.name ? item : [])),
    );
  return () => {
    updateSensors();
    board.chassisFaults = faultsOfBoard(faults.chassisFaults);
    board.failedModules = faultsOfBoard(faults.failedModules);
    for (const drive of board.drives) {
      const key = `${board.name}/${drive.name}`;
      drive.fault = faults.failingDrives.has(key) ? 'predicted' : faults.smartFaults.get(key);
    }
    board.firmware = faults.firmwares.get(board.name) ?? normalFirmware;
    updateLog();
  };
}

function createSensorUpdater(board: Board, faults: RackFaults): () => void {
  const nominalValues = new Map(createBoard(board.name).sensors.map(({ name, value }) => [name, value]));
  const faultySensors = new Set<BoardSensor>();
  return () => {
    for (const sensor of board.sensors) {
      const faultyValue = faultyValueOf(board, sensor, faults);
      const isFaulty = faultyValue !== undefined;
      if (isFaulty === faultySensors.has(sensor)) continue;
      if (isFaulty) faultySensors.add(sensor);
      else faultySensors.delete(sensor);
      sensor.value = faultyValue ?? nominalValues.get(sensor.name);
      if (sensor.type === 8) board.events.push(supplyEvent(sensor, isFaulty));
    }
  };
}

function faultyValueOf({ name: board }: Board, { name, type }: BoardSensor, faults: RackFaults): number | undefined {
  if (type !== 8) return faults.readings.get(`${board}/${name}`);
  const supply = `${board}/${name.replace(' Status', '')}`;
  if (faults.failedSupplies.has(supply)) return PRESENT | FAILED;
  const state = faults.supplyStates.get(supply);
  return state && supplyBits[state];
}

const supplyEvent = ({ number, type }: BoardSensor, isFaulty: boolean): BoardEvent => ({
  sensorType: type,
  sensorNumber: number,
  deasserted: !isFaulty,
  readingType: 0x6f,
  data: [0x01, 0xff, 0xff],
});

const slowFanEvent: BoardEvent = {
  sensorType: 0x04,
  sensorNumber: 0x41,
  deasserted: false,
  readingType: 0x01,
  data: [0x00, 0x05, 0x07],
};
/** IPMI 2.0 table 42-3, type 10h, offset 2. */
const logClearedEvent: BoardEvent = {
  sensorType: 0x10,
  sensorNumber: 0xff,
  deasserted: false,
  readingType: 0x6f,
  data: [0x02, 0xff, 0xff],
};

const dated = (event: BoardEvent): BoardEvent => ({ ...event, loggedAt: Math.floor(Date.now() / 1000) });

/** The event log holds 512 entries. */
const NEARLY_FULL_ENTRIES = 470;

/** Entries stay in the log after their fault ends. The log is only cleared when the fault `fullEventLogs` ends. */
function createLogUpdater(board: Board, { criticalEvents, fullEventLogs, memoryErrors }: RackFaults): () => void {
  let wasCritical = false;
  let loggedErrors = 0;
  let wasFull = false;
  return () => {
    const errors = memoryErrors.get(board.name) ?? 0;
    for (; loggedErrors < errors; loggedErrors++) board.events.push(dated(memoryError));
    loggedErrors = errors;
    const isCritical = criticalEvents.has(board.name);
    if (isCritical && !wasCritical) board.events.push(dated({ ...memoryError, isCritical }));
    wasCritical = isCritical;
    const isFull = fullEventLogs.has(board.name);
    if (isFull) while (board.events.length < NEARLY_FULL_ENTRIES) board.events.push(slowFanEvent);
    else if (wasFull) {
      board.eventsClearedAt += board.events.length + 1;
      board.events.splice(0, board.events.length, logClearedEvent);
    }
    wasFull = isFull;
  };
}
