import type { Board } from './board.ts';
import { buildEventRecord, buildInventory, buildReading, buildSensorRecords, rawLimits } from './board-records.ts';

/** Returns the completion code and data of a command. `privilege` is the session's level: 2 USER, 4 ADMINISTRATOR. */
export type RunCommand = (netFn: number, command: number, data: Buffer, privilege: number) => number[];

const USER = 2;
const ADMINISTRATOR = 4;
const INSUFFICIENT_PRIVILEGE = [0xd4];
const INVALID_COMMAND = [0xc1];
const NOT_PRESENT = [0xcb];
/** The firmware of Supermicro X10 boards sends sensor data records in chunks of at most this size. */
const MAX_CHUNK_BYTES = 36;
const MAX_EVENTS = 512;
/** Time of the first log entry, in seconds since the epoch. */
const STARTED_AT = 1_760_000_000;

interface Context {
  readonly board: Board;
  readonly records: readonly Buffer[];
  readonly inventory: Buffer;
  reservation: number;
}

interface CommandHandler {
  readonly privilege: number;
  run(context: Context, data: Buffer): number[];
}

/** Implements the IPMI commands that a monitoring client uses. */
export function createCommands(board: Board): RunCommand {
  const context: Context = {
    board,
    records: buildSensorRecords(board),
    inventory: buildInventory(board),
    reservation: 0,
  };
  return (netFn, command, data, privilege) => {
    const handler = commands[Buffer.from([netFn, command]).toString('hex')];
    if (!handler) return INVALID_COMMAND;
    return privilege < handler.privilege ? INSUFFICIENT_PRIVILEGE : handler.run(context, data);
  };
}

const u16 = (value: number): number[] => [value & 0xff, (value >> 8) & 0xff];
const u32 = (value: number): number[] => [...u16(value & 0xffff), ...u16(value >>> 16)];

/** Keys are the network function and the command number in hexadecimal. */
const commands: Readonly<Record<string, CommandHandler>> = {
  // Get Device ID: firmware, IPMI 2.0, Supermicro (10876), product 0865h.
  '0601': {
    privilege: USER,
    run: ({ board: { firmware } }) => {
      const [major = '', minor = ''] = firmware.split('.');
      // The minor version is in BCD.
      const version = [Number(major), Number.parseInt(minor, 16)];
      return [0, 0x20, 0x01, ...version, 0x02, 0xbf, 0x7c, 0x2a, 0x00, 0x65, 0x08, 0, 0, 0, 0];
    },
  },
  // Set Session Privilege Level.
  '063b': { privilege: USER, run: (_, data) => [0, data[0] ?? 0] },
  // Master Write-Read: a supply's input power (PMBus READ_PIN) on the private I2C bus, in watts in the LINEAR11 format.
  '0652': { privilege: ADMINISTRATOR, run: readPowerSupply },
  // Get Chassis Status.
  '0001': {
    privilege: USER,
    run: ({ board }) => [0, board.powerOn ? 0x61 : 0x60, 0x00, chassisBits(board), 0x70],
  },
  // Get Sensor Thresholds.
  '0427': { privilege: USER, run: readLimits },
  // Get Sensor Reading.
  '042d': { privilege: USER, run: readSensor },
  // Get FRU Inventory Area Info.
  '0a10': { privilege: USER, run: ({ inventory }) => [0, ...u16(inventory.length), 0] },
  // Read FRU Data.
  '0a11': { privilege: USER, run: readInventory },
  // Get SDR Repository Info.
  '0a20': {
    privilege: USER,
    run: ({ records: { length } }) => [
      ...[0, 0x51, ...u16(length), ...u16(0x1000)],
      ...[...u32(STARTED_AT), ...u32(STARTED_AT), 0x02],
    ],
  },
  // Reserve SDR Repository.
  '0a22': { privilege: USER, run: (context) => [0, ...u16(++context.reservation)] },
  // Get SDR.
  '0a23': { privilege: USER, run: readRecord },
  // Get SEL Info.
  '0a40': { privilege: USER, run: readEventLogInfo },
  // Get SEL Entry.
  '0a43': { privilege: USER, run: readEvent },
  // Get SEL Time.
  '0a48': { privilege: USER, run: () => [0, ...u32(Math.floor(Date.now() / 1000))] },
  // DCMI Get Power Reading.
  '2c02': { privilege: USER, run: readPower },
};

/** Miscellaneous chassis state (IPMI 2.0 §28.2): bit 0 intrusion, bit 2 drive fault, bit 3 cooling fault. */
const chassisBits = ({ chassisFaults, intruded }: Board): number =>
  (intruded ? 0x01 : 0) | (chassisFaults.has('drive') ? 0x04 : 0) | (chassisFaults.has('cooling') ? 0x08 : 0);

function readPowerSupply({ board }: Context, data: Buffer): number[] {
  if (data[0] !== 0x07 || data[3] !== 0x97) return [0xcc];
  const name = { 120: 'PS1 Status', 122: 'PS2 Status' }[data[1] as number];
  const supply = board.sensors.find((sensor) => sensor.name === name);
  if (!supply) return [0x83];
  const workingSupplies = board.sensors.filter((sensor) => sensor.type === 8 && sensor.value === 0x01);
  return [0, ...u16(workingSupplies.includes(supply) ? Math.round(board.watts / workingSupplies.length) & 0x3ff : 0)];
}

function readSensor({ board }: Context, data: Buffer): number[] {
  const sensor = board.sensors.find(({ number }) => number === data[0]);
  return sensor ? [0, ...buildReading(sensor)] : NOT_PRESENT;
}

function readLimits({ board }: Context, data: Buffer): number[] {
  const scale = board.sensors.find(({ number }) => number === data[0])?.scale;
  if (!scale) return NOT_PRESENT;
  const [lnr, lc, lnc, unc, uc, unr] = rawLimits(scale);
  return [0, 0x3f, lnc, lc, lnr, unc, uc, unr];
}

function readInventory({ inventory }: Context, data: Buffer): number[] {
  const offset = data.readUInt16LE(1);
  const chunk = inventory.subarray(offset, offset + (data[3] ?? 0));
  return [0, chunk.length, ...chunk];
}

function readRecord({ records, reservation }: Context, data: Buffer): number[] {
  const id = Math.max(1, data.readUInt16LE(2));
  const [offset, count] = [data[4] ?? 0, data[5] ?? 0];
  const record = records[id - 1];
  if (!record) return NOT_PRESENT;
  if (offset > 0 && data.readUInt16LE(0) !== reservation) return [0xc5];
  const chunk = record.subarray(offset, offset + count);
  if (chunk.length > MAX_CHUNK_BYTES) return [0xca];
  return [0, ...u16(id === records.length ? 0xffff : id + 1), ...chunk];
}

function readEventLogInfo({ board: { events, eventsClearedAt } }: Context): number[] {
  const { length } = events;
  const freeBytes = (MAX_EVENTS - length) * 16;
  const times = [...u32(STARTED_AT + length), ...u32(STARTED_AT + eventsClearedAt)];
  return [0, 0x51, ...u16(length), ...u16(freeBytes), ...times, 0x02];
}

function readEvent({ board: { events } }: Context, data: Buffer): number[] {
  const requestedId = data.readUInt16LE(2);
  const id = requestedId === 0xffff ? events.length : Math.max(1, requestedId);
  const event = events[id - 1];
  if (!event) return NOT_PRESENT;
  return [
    0,
    ...u16(id === events.length ? 0xffff : id + 1),
    ...buildEventRecord(event, id, event.loggedAt ?? STARTED_AT + id),
  ];
}

function readPower({ board: { watts } }: Context, data: Buffer): number[] {
  if (data[0] !== 0xdc || data[1] !== 0x01) return [0xcc];
  return [0, 0xdc, ...u16(watts), ...u16(96), ...u16(341), ...u16(208), ...u32(STARTED_AT), ...u32(60_000), 0x40];
}
