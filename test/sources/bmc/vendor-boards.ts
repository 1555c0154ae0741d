import { encodeRecords, SensorBoard, type SensorRecord, types } from '../../support/fakes/bmc/sensor-board.ts';

/*
 * Small boards that name and number their sensors like real ones. The structure of the Dell, Intel and Quanta boards is
 * that of the records in InfraSIM/infrasim-compute on GitHub. The others follow public listings of `ipmitool sdr elist`.
 */
const { current, drive, fan, memory, other, processor, supply, temperature, voltage } = types;

const reading = (name: string, type: number, entity: string): SensorRecord => ({ name, type, entity, readingType: 1 });
const each = (numbers: readonly number[], make: (n: number) => SensorRecord | SensorRecord[]) => numbers.flatMap(make);
const createBoard = (...records: readonly (SensorRecord | SensorRecord[])[]) =>
  new SensorBoard(encodeRecords(records.flat()));

/** PowerEdge R630 to R740xd: shared records, and "Status" for supplies and processors. */
export const dell = createBoard(
  each([1, 2, 3], (n) => reading(`Fan${n}`, fan, '7.1')),
  each([1, 2], (n) => [
    reading('Temp', temperature, `3.${n}`),
    { name: 'Status', type: processor, entity: `3.${n}`, readableMask: 0x04a3 },
    { name: 'Status', type: supply, entity: `10.${n}`, readableMask: 0x7f },
    reading(`Current ${n}`, current, `10.${n}`),
    reading(`Voltage ${n}`, voltage, `10.${n}`),
  ]),
  { name: 'PS Redundancy', type: supply, entity: '7.1', readingType: 0x0b },
  { name: 'Drive 0', type: drive, entity: '7.1', shares: [15, 0] },
  { name: 'Drive 15', type: drive, entity: '7.1', shares: [4, 0] },
  { name: 'A', type: memory, entity: '32.1', readableMask: 0xc3, shares: [3, 1] },
  { name: 'B', type: memory, entity: '32.1', readableMask: 0xc3, shares: [3, 1] },
);

/** PowerEdge C6320: entities of the chassis, one of which two bays share. */
export const dellSled = createBoard(
  each([1, 2, 3], (n) => reading(`FAN_${n}`, fan, `29.${95 + n}`)),
  each([1, 2], (n) => ({ name: `PSU ${n} Status`, type: supply, entity: `144.${95 + n}` })),
  { name: 'PSU Mismatch', type: supply, entity: '144.96', readableMask: 0x41 },
  { name: 'HDD 14 Status', type: drive, entity: '144.109' },
  each([15, 16], (n) => ({ name: `HDD ${n} Status`, type: drive, entity: '144.110' })),
);

/** S2600: instances that are not the bays, and several sensors for each processor. */
export const intel = createBoard(
  each([1, 2, 3], (n) => reading(`System Fan ${n}`, fan, `29.${n}`)),
  each([1, 2], (n) => [
    { name: `PS${n} Status`, type: supply, entity: `10.${n}` },
    reading(`PS${n} Temperature`, temperature, `10.${3 - n}`),
    { name: `P${n} Status`, type: processor, entity: `3.${n}`, readableMask: 0x83 },
    { name: `HDD ${n - 1} Status`, type: drive, entity: `4.${n}` },
  ]),
  { name: 'CATERR', type: processor, entity: '3.1', readingType: 3 },
);

export const quanta = createBoard(
  each([0, 1, 2], (n) => [reading(`Fan_SYS${n}`, fan, '29.1'), { name: `HDD${n}`, type: drive, entity: `26.${n}` }]),
  each([1, 2], (n) => [
    { name: `PSU${n} Status`, type: supply, entity: `10.${n}` },
    reading(`PSU${n} Input`, other, `10.${n}`),
  ]),
);

/** Several sensors and two fans for each supply, and the input power of the whole server. */
export const asus = createBoard(
  each([1, 2, 3], (n) => reading(`FAN${n}`, fan, `29.${n}`)),
  each([1, 2], (n) => [
    { name: `PSU${n} AC Lost`, type: supply, entity: '0.0', readableMask: 0x09 },
    { name: `PSU${n} PWR Detect`, type: supply, entity: '0.0', readableMask: 0x03 },
    reading(`PSU${n} FAN1`, fan, '0.0'),
    reading(`PSU${n} FAN2`, fan, '0.0'),
  ]),
  reading('PMBPower', other, '0.0'),
);

/** No real board: nothing but the sensor numbers tells its parts apart. */
export const unhelpful = createBoard(
  each([1, 2, 3], () => reading('Fan', fan, '29.0')),
  each([1, 2], (n) => [
    { name: `PS${n} Status`, type: supply, entity: '0.0' },
    { name: 'Drive', type: drive, entity: `4.${n}` },
    { name: 'DIMM', type: memory, entity: '32.0', readableMask: 0x43 },
    { name: 'CPU', type: processor, entity: `3.${n - 1}`, readableMask: 0x83 },
  ]),
);

export const vendorBoards = { dell, dellSled, intel, quanta, asus, unhelpful };
