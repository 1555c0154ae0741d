import type { SwitchComponentFacts } from '../facts.ts';
import { entityColumns, fanTrayColumns, powerColumns, sensorColumns } from '../mib.ts';

type Kind = SwitchComponentFacts['kind'];
type Health = SwitchComponentFacts['health'];

/** An SNMP table with the states of power supplies, fans or temperatures. */
export interface StateTable {
  readonly columns: {
    readonly state: string;
    readonly name?: string;
    /** Column with the type of the component, if the table has several kinds. */
    readonly type?: string;
    /** Column that shows whether the component is installed: 1 present, 2 empty slot, 3 defective. */
    readonly presence?: string;
  };
  /** One kind for all rows, or patterns that map the `type` column to a kind. Rows that match none are ignored. */
  readonly kind: Kind | readonly (readonly [type: RegExp, kind: Kind])[];
  /** Whether the row index is entPhysicalIndex. ENTITY-MIB then determines the name and kind of each component. */
  readonly isIndexedByEntity?: true;
  /** Maps the `state` column (a number, lower-case text or its first word) to the health. Defaults to `unknown`. */
  readonly states: Readonly<Record<string, Health>>;
}

/** CiscoEnvMonState, which other vendors also use. */
export const environmentStates: Readonly<Record<string, Health>> = {
  1: 'ok',
  2: 'warning',
  3: 'failed', // critical
  4: 'failed', // shutdown
  5: 'absent',
  6: 'failed', // notFunctioning
};

const enterprises = '1.3.6.1.4.1';

type States = StateTable['states'];

const stateColumn = (kind: Kind, column: string, states: States): StateTable => ({
  kind,
  columns: { state: `${enterprises}.${column}` },
  states,
});

const namedTable = (kind: Kind, entry: string, nameCol: number, stateCol: number, states: States): StateTable => ({
  kind,
  columns: { name: `${enterprises}.${entry}.${nameCol}`, state: `${enterprises}.${entry}.${stateCol}` },
  states,
});

const environmentTables = (base: string): readonly StateTable[] => [
  namedTable('fan', `${base}.1.1`, 2, 3, environmentStates),
  namedTable('supply', `${base}.2.1`, 2, 3, environmentStates),
];

/** Tables for a column that contains the states of both power supplies and fans. */
const entityTables = (column: string, states: States): readonly StateTable[] =>
  (['supply', 'fan'] as const).map((kind) => ({ ...stateColumn(kind, column, states), isIndexedByEntity: true }));

/** boxServicesItemState of FASTPATH: 4 is `powering`, 5 `nopower`, 6 `notpowering` and 7 `incompatible`. */
const fastpathStates = { 2: 'ok', 1: 'absent', 3: 'failed', 4: 'ok', 5: 'failed', 6: 'failed', 7: 'failed' } as const;
/**
 * Some agents report the same state for a failed supply, a supply without input power and an empty slot. It is treated
 * as an empty slot. If the slot held a working supply before, that supply is reported as missing.
 */
const FAILED_OR_UNPLUGGED = 'absent';

/** 2 is `existnopower`, 3 `existreadypower` and 5 `powerbutabnormal`. */
const ruijieStates = { 1: 'absent', 2: 'failed', 3: 'warning', 4: 'ok', 5: 'failed' } as const;
/** jnxFruState. */
const juniperStates: StateTable['states'] = {
  2: 'absent',
  3: 'ok', // present
  4: 'ok', // ready
  5: 'ok', // announceOnline
  6: 'ok', // online
  7: 'failed', // anounceOffline
  8: 'failed', // offline
  9: 'warning', // diagnostic
  10: 'ok', // standby
};
const dellStates = { 1: 'ok', 2: 'failed', 3: 'absent' } as const;
/** The values of ifOperStatus, and `failed` (8). */
const os10States = { 1: 'ok', 2: 'failed', 3: 'warning', 5: 'failed', 6: 'absent', 7: 'failed', 8: 'failed' } as const;
/** `unsupport` (4) means that the switch model does not have this slot. */
const comwareStates = { 1: 'ok', 2: 'failed', 3: 'absent', 4: 'absent' } as const;

const juniperFruColumns = {
  name: `${enterprises}.2636.3.1.15.1.5`,
  type: `${enterprises}.2636.3.1.15.1.6`,
  state: `${enterprises}.2636.3.1.15.1.8`,
};

/** hh3cEntityExtErrorStatus. */
const hh3cErrorStates: States = {
  2: 'ok',
  3: 'failed', // postFailure
  4: 'absent',
  41: 'failed', // fanError
  51: 'failed', // psuError
  61: 'failed', // rpsError
  91: 'failed', // hardwareFaulty
};
const vossFanStates = { 2: 'ok', 3: 'failed', 4: 'absent' } as const;
/** swPowerStatus. */
const dlinkSupplyStates: States = {
  0: 'absent', // other: the model does not have this slot
  1: 'failed', // lowVoltage
  2: 'failed', // overCurrent
  3: 'ok',
  4: 'failed',
  5: FAILED_OR_UNPLUGGED, // connect: connected, but without power
  6: 'absent', // disconnect
};

/** chasEntPhysOperStatus: 5 is `secondary`, 7 `unpowered`, 8 `master`, 9 `idle` and 10 `pwrsave`. */
const alcatelStates = { 1: 'ok', 2: 'failed', 5: 'ok', 6: 'absent', 7: 'failed', 8: 'ok', 9: 'ok', 10: 'ok' } as const;
/** chasTempRange. */
const alcatelTemperatureStates = { 2: 'absent', 3: 'ok', 4: 'warning', 5: 'failed' } as const;

/** entPhysicalDescr, which ends with the type of the sensor, and entPhysicalName. */
const fortinetSensorColumns = { type: entityColumns.description, name: entityColumns.name };

const mikrotikColumns = {
  type: `${enterprises}.14988.1.1.3.100.1.2`,
  name: `${enterprises}.14988.1.1.3.100.1.2`,
  state: `${enterprises}.14988.1.1.3.100.1.3`,
};

/** Tables of all vendors. If several tables return the same fraction of known states, the first one is used. */
export const stateTables: readonly StateTable[] = [
  // CISCO-ENTITY-FRU-CONTROL-MIB: power supplies and fan trays. SONiC also implements the power supply table.
  {
    kind: 'supply',
    isIndexedByEntity: true,
    columns: { state: powerColumns.cefcFRUPowerOperStatus },
    states: {
      1: FAILED_OR_UNPLUGGED, // offEnvOther, also for an empty slot
      3: 'absent', // offAdmin
      2: 'ok',
      4: 'failed', // offDenied
      5: 'failed', // offEnvPower
      6: 'failed', // offEnvTemp
      7: 'failed', // offEnvFan
      8: 'failed',
      9: 'warning', // onButFanFail
      10: 'failed', // offCooling
      11: 'failed', // offConnectorRating
      12: 'warning', // onButInlinePowerFail
    },
  },
  {
    kind: 'fan',
    isIndexedByEntity: true,
    columns: { state: fanTrayColumns.cefcFanTrayOperStatus },
    states: { 2: 'ok', 3: 'failed', 4: 'warning' },
  },
  // JUNIPER-MIB, jnxFruTable. A supply with the state `present` (3) has no input power.
  { columns: juniperFruColumns, kind: [[/^(7|18)$/, 'supply']], states: { ...juniperStates, 3: 'failed' } },
  { columns: juniperFruColumns, kind: [[/^13$/, 'fan']], states: juniperStates },
  // ARUBAWIRED-POWERSUPPLY-MIB and ARUBAWIRED-FAN-MIB, which report states as text.
  namedTable('supply', '47196.4.1.1.3.11.2.1.1', 3, 4, {
    ok: 'ok',
    absent: 'absent',
    fault_absent: 'absent',
    empty: 'absent',
    warning: 'warning',
    alert: 'failed',
    fault: 'failed',
    over: 'failed',
    under: 'failed',
  }),
  namedTable('fan', '47196.4.1.1.3.11.5.1.1', 4, 5, { ok: 'ok', empty: 'absent', fault: 'failed' }),
  namedTable('temperature', '47196.4.1.1.3.11.3.1.1', 5, 6, {
    normal: 'ok',
    min: 'ok',
    max: 'warning',
    low: 'warning',
    critical: 'failed',
    emergency: 'failed',
    fault: 'failed',
  }),
  // HP-ICF-CHASSIS: ProCurve and ArubaOS-Switch.
  {
    columns: {
      type: `${enterprises}.11.2.14.11.1.2.6.1.2`,
      state: `${enterprises}.11.2.14.11.1.2.6.1.4`,
      name: `${enterprises}.11.2.14.11.1.2.6.1.7`,
    },
    kind: [
      [/\.7\.8\.3\.1$/, 'supply'],
      [/\.7\.8\.3\.2$/, 'fan'],
      [/\.7\.8\.3\.3$/, 'temperature'],
    ],
    states: { 2: 'failed', 3: 'warning', 4: 'ok', 5: 'absent' },
  },
  // DELLEMC-OS10-CHASSIS-MIB, DELL-NETWORKING-CHASSIS-MIB (OS9) and Dell-Vendor-MIB (N series, PowerConnect).
  stateColumn('supply', '674.11000.5000.100.4.1.2.1.1.4', os10States),
  stateColumn('fan', '674.11000.5000.100.4.1.2.3.1.7', os10States),
  stateColumn('fan', '674.11000.5000.100.4.1.2.2.1.4', os10States),
  stateColumn('supply', '6027.3.26.1.4.6.1.4', dellStates),
  stateColumn('fan', '6027.3.26.1.4.7.1.4', dellStates),
  ...environmentTables('674.10895.3000.1.2.110.7'),
  // CISCOSB-HWENVIROMENT (CBS and SG), and the same MIB on switches of other vendors that run the same software.
  ...environmentTables('9.6.1.101.83.1'),
  ...environmentTables('89.83.1'),
  // FASTPATH-BOXSERVICES-PRIVATE-MIB: UniFi and EdgeSwitch, Netgear.
  ...['4413.1.1', '4526.10', '4526.11'].flatMap((vendor) => [
    stateColumn('fan', `${vendor}.43.1.6.1.3`, fastpathStates),
    stateColumn('supply', `${vendor}.43.1.7.1.3`, fastpathStates),
  ]),
  // FOUNDRY-SN-AGENT-MIB: Ruckus and Brocade ICX.
  stateColumn('supply', '1991.1.1.1.2.1.1.3', { 2: 'ok', 3: FAILED_OR_UNPLUGGED }),
  stateColumn('fan', '1991.1.1.1.3.1.1.3', { 2: 'ok', 3: 'failed' }),
  // RAPID-CITY: Extreme VOSS, whose newer models have other tables for fans and temperatures.
  stateColumn('supply', '2272.1.4.8.1.1.2', { 2: 'absent', 3: 'ok', 4: 'failed' }),
  stateColumn('fan', '2272.1.4.7.1.1.2', vossFanStates),
  namedTable('fan', '2272.1.101.1.1.4.1', 3, 4, vossFanStates),
  namedTable('temperature', '2272.1.101.1.1.2.1', 2, 6, { 1: 'ok', 2: 'warning', 3: 'failed' }),
  // EXTREME-SYSTEM-MIB: Extreme EXOS.
  stateColumn('supply', '1916.1.1.1.27.1.2', { 1: 'absent', 2: 'ok', 3: 'failed', 4: 'failed' }),
  stateColumn('fan', '1916.1.1.1.9.1.2', { 1: 'ok', 2: 'failed' }),
  // ALCATEL-IND1-CHASSIS-MIB: OmniSwitch with AOS 6, and with AOS 7 and 8.
  ...['6486.800', '6486.801'].flatMap((release): readonly StateTable[] => [
    { ...stateColumn('supply', `${release}.1.1.1.1.1.1.1.2`, alcatelStates), isIndexedByEntity: true },
    stateColumn('fan', `${release}.1.1.1.3.1.1.11.1.2`, { 0: 'absent', 1: 'failed', 2: 'ok' }),
  ]),
  stateColumn('temperature', '6486.800.1.1.1.3.1.1.3.1.6', alcatelTemperatureStates),
  stateColumn('temperature', '6486.801.1.1.1.3.1.1.3.1.4', alcatelTemperatureStates),
  // DLINKSW-ENTITY-EXT-MIB with two enterprise numbers, and the older EQUIPMENT-MIB.
  ...['171.14', '171.17'].flatMap((vendor) => [
    namedTable('temperature', `${vendor}.5.1.1.1.1`, 3, 7, { 1: 'ok', 2: 'failed' }),
    namedTable('fan', `${vendor}.5.1.1.2.1`, 3, 4, { 1: 'ok', 2: 'failed' }),
    namedTable('supply', `${vendor}.5.1.1.3.1`, 3, 6, { 1: 'ok', 2: 'failed', 3: 'absent' }),
  ]),
  stateColumn('supply', '171.12.11.1.6.1.3', dlinkSupplyStates),
  stateColumn('fan', '171.12.11.1.7.1.3', { 0: 'absent', 1: 'ok', 2: 'failed', 3: 'ok', 4: 'ok', 5: 'ok', 6: 'ok' }),
  // FS-SYSTEM-MIB, and RUIJIE-SYSTEM-MIB, from which it is derived.
  ...['52642', '4881'].flatMap((vendor) => [
    stateColumn('supply', `${vendor}.1.1.10.2.1.1.41.1.3`, ruijieStates),
    stateColumn('fan', `${vendor}.1.1.10.2.1.1.43.1.4`, ruijieStates),
  ]),
  // FS-MIB.
  stateColumn('supply', '52642.2.1.45.1.1.6.1.3', { 1: 'absent', 2: 'ok', 3: 'failed' }),
  // HH3C-LswDEVM-MIB: Comware.
  stateColumn('supply', '25506.8.35.9.1.2.1.2', comwareStates),
  stateColumn('fan', '25506.8.35.9.1.1.1.2', comwareStates),
  // HH3C-ENTITY-EXT-MIB: newer Comware, and older releases with another enterprise number. This MIB can also report an
  // error for an empty slot, so the tables above take precedence.
  ...entityTables('25506.2.6.1.1.1.1.19', hh3cErrorStates),
  ...entityTables('2011.10.2.6.1.1.1.1.19', hh3cErrorStates),
  // HUAWEI-ENTITY-EXTENT-MIB.
  {
    kind: 'supply',
    columns: { presence: `${enterprises}.2011.5.25.31.1.1.18.1.5`, state: `${enterprises}.2011.5.25.31.1.1.18.1.6` },
    states: { 1: 'ok', 2: 'failed', 3: 'ok' },
  },
  {
    kind: 'fan',
    columns: { presence: `${enterprises}.2011.5.25.31.1.1.10.1.6`, state: `${enterprises}.2011.5.25.31.1.1.10.1.7` },
    states: { 1: 'ok', 2: 'failed' },
  },
  ...entityTables('2011.5.25.31.1.1.1.1.2', { 2: 'failed', 3: 'ok', 4: 'absent' }),
  // MIKROTIK-MIB: the gauge table has rows such as `psu1-state` and `fan-state`.
  { columns: mikrotikColumns, kind: [[/^psu\d*-state$/, 'supply']], states: { 0: 'ok', 1: FAILED_OR_UNPLUGGED } },
  { columns: mikrotikColumns, kind: [[/^fan\d*-state$/, 'fan']], states: { 0: 'ok', 1: 'failed' } },
  // ENTITY-SENSOR-MIB of a FortiSwitch. The sensor of a supply is `unavailable` (2) without input power, which looks
  // like an empty slot.
  {
    columns: { ...fortinetSensorColumns, presence: sensorColumns.status, state: sensorColumns.value },
    kind: [[/type: power supply$/, 'supply']],
    states: { 1: 'ok', 2: 'failed' },
  },
  {
    columns: { ...fortinetSensorColumns, state: sensorColumns.status },
    kind: [[/type: fan$/, 'fan']],
    states: { 1: 'ok', 3: 'failed' },
  },
];
