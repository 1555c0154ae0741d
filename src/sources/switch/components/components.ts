import type { Rows } from '../../../protocols/snmp/client.ts';
import { type SnmpValue, toNumber, toText } from '../../../protocols/snmp/value.ts';
import { fallbackIfRejected, type SwitchDevice } from '../device.ts';
import type { SwitchComponentFacts } from '../facts.ts';
import { findPort, findUnit, uniqueNames, withoutState } from '../labels.ts';
import { environmentColumns } from '../mib.ts';
import { type Entities, kindOf, readEntityStates, uniqueEntityNames, unitOf } from './entities.ts';
import { readSensorLimits, readSensors } from './sensors.ts';
import { environmentStates, type StateTable, stateTables } from './state-tables.ts';

type Component = SwitchComponentFacts;
type Reader = (device: SwitchDevice, signal: AbortSignal) => Promise<readonly Component[]>;

/** Ordered from the most reliable reader to the least. */
const readers: readonly Reader[] = [
  readEntityStates,
  async (device, signal) => parseEnvironment(await device.walkOncePerCycle(environmentColumns, signal)),
  ...stateTables.map(
    (table): Reader =>
      async (device, signal) =>
        parseTable(
          table,
          await device.walkOncePerCycle(table.columns, signal),
          table.isIndexedByEntity ? await device.entities(signal) : new Map(),
        ),
  ),
  readStackUnits,
  readTemperatures,
];

const kinds = ['temperature', 'fan', 'supply'] as const;

/**
 * Reads the components of a switch: its power supplies, fans and temperature sensors. One reader is selected for each kind
 * of component. The selection is repeated every hour, and when hardware is added or removed.
 */
export async function readComponents(device: SwitchDevice, signal: AbortSignal): Promise<readonly Component[]> {
  // Reading the entities invalidates the cached choice of readers if components have changed.
  await fallbackIfRejected(device.entities(signal), undefined);
  const readerByKind = await device.readCached('component readers', () => chooseReaders(device, signal));
  const components: Component[] = [];
  for (const [kind, read] of readerByKind)
    components.push(...(await read(device, signal)).filter((component) => component.kind === kind));
  return components.map((component) => {
    const unit = findUnit(component.name);
    return unit === undefined ? component : { ...component, unit };
  });
}

/** For each kind, selects the reader that returns the highest fraction of known states. The first one wins a tie. */
async function chooseReaders(
  device: SwitchDevice,
  signal: AbortSignal,
): Promise<ReadonlyMap<Component['kind'], Reader>> {
  const results: { readonly read: Reader; readonly components: readonly Component[] }[] = [];
  for (const read of readers) results.push({ read, components: await fallbackIfRejected(read(device, signal), []) });
  return new Map(
    kinds.flatMap((kind) => {
      const [best] = results
        .map(({ components, read }) => ({
          read,
          components: components.filter((component) => component.kind === kind),
        }))
        .filter(({ components }) => components.length > 0)
        .map(({ components, read }) => ({ read, knownFraction: knownFractionOf(components) }))
        .toSorted((a, b) => b.knownFraction - a.knownFraction);
      return best ? [[kind, best.read] as const] : [];
    }),
  );
}

const knownFractionOf = (components: readonly Component[]): number =>
  components.filter(({ health }) => health !== 'unknown').length / components.length;

type Row = Readonly<Partial<Record<keyof StateTable['columns'], SnmpValue>>>;

const [EMPTY_SLOT, DEFECTIVE] = [2, 3];

function parseTable(
  table: StateTable,
  rows: Rows<keyof StateTable['columns']>,
  entities: Entities,
): readonly Component[] {
  const indexes = [...rows.keys()];
  // SONiC violates the MIB: its power table is not indexed by entPhysicalIndex. It lists only power supplies there.
  const isIndexedByEntity = table.isIndexedByEntity && indexes.some((index) => kindOf(entities, index) !== undefined);
  const names = isIndexedByEntity
    ? uniqueEntityNames(entities, indexes)
    : uniqueNames([...rows].map(([index, { name }]) => [index, withoutState(toText(name)) || index]));
  return [...rows].flatMap(([index, row]) => {
    const kind = isIndexedByEntity ? kindOf(entities, index) : kindOfRow(table, row);
    const isIncluded = kind !== undefined && (!isIndexedByEntity || kind === table.kind);
    return isIncluded
      ? [
          {
            kind,
            name: names.get(index) ?? index,
            health: healthOf(table, row),
            ...(isIndexedByEntity && unitOf(entities, index)),
          },
        ]
      : [];
  });
}

const lowerCaseOf = (value: SnmpValue | undefined): string => String(toNumber(value) ?? toText(value)).toLowerCase();

const kindOfRow = ({ kind }: StateTable, { type }: Row): Component['kind'] | undefined =>
  typeof kind === 'string' ? kind : kind.find(([pattern]) => pattern.test(lowerCaseOf(type)))?.[1];

function healthOf({ states }: StateTable, { presence, state }: Row): Component['health'] {
  if (toNumber(presence) === EMPTY_SLOT) return 'absent';
  if (toNumber(presence) === DEFECTIVE) return 'failed';
  const stateText = lowerCaseOf(state);
  return states[stateText] ?? states[stateText.split(/[_ ]/)[0] ?? ''] ?? 'unknown';
}

/** Some agents return 0 or an impossible temperature for a sensor that has no limit. */
const isPlausibleLimit = (celsius: number): boolean => celsius > 0 && celsius < 200;

/** Reads temperatures from (CISCO-)ENTITY-SENSOR-MIB. Skips transceivers and sensors that have no limit. */
async function readTemperatures(device: SwitchDevice, signal: AbortSignal): Promise<readonly Component[]> {
  const sensors = await readSensors(device, signal);
  const limits = await readSensorLimits(device, signal);
  const names = uniqueEntityNames(await device.entities(signal), [...sensors.keys()]);
  const ports = new Set((await device.interfaces(signal)).all.map(({ ifName }) => ifName));
  return [...sensors].flatMap(([index, { scale, unit, value }]) => {
    const name = names.get(index) ?? index;
    const maxima = (limits.get(index)?.highest ?? []).map((raw) => scale(raw) ?? 0).filter(isPlausibleLimit);
    if (unit !== 'celsius' || value === undefined || maxima.length === 0 || findPort(name, ports)) return [];
    const exceededCount = maxima.filter((limit) => value >= limit).length;
    const health =
      exceededCount === 0 ? 'ok' : exceededCount > 1 && exceededCount === maxima.length ? 'failed' : 'warning';
    return [{ kind: 'temperature', name, health, reading: value }];
  });
}

/** CISCOSB-Physicaldescription-MIB, rlPhdUnitEnvParamTable: one row for each unit (switch of a stack). */
const unitEntry = '1.3.6.1.4.1.9.6.1.101.53.15.1';
const unitTemperature = {
  celsius: `${unitEntry}.10`,
  warning: `${unitEntry}.12`,
  critical: `${unitEntry}.13`,
} as const;
const unitComponents = [
  { kind: 'supply', name: 'main', column: `${unitEntry}.2` },
  { kind: 'supply', name: 'redundant', column: `${unitEntry}.3` },
  ...[1, 2, 3, 4, 5, 6].map((fan) => ({ kind: 'fan', name: fan, column: `${unitEntry}.${fan + 3}` }) as const),
] as const;
const unitColumns = {
  sensorStatus: `${unitEntry}.11`,
  ...unitTemperature,
  ...Object.fromEntries(unitComponents.map(({ column }) => [column, column])),
};

/**
 * The table of the SG300 and SF300 has five fans, so its later columns have other meanings. Its column 11 is the uptime,
 * and not an EntitySensorStatus. These switches also have CISCOSB-HWENVIROMENT.
 */
const hasKnownLayout = (sensorStatus: SnmpValue | undefined): boolean =>
  [1, 2, 3].includes(toNumber(sensorStatus) ?? 0);

/** RlEnvMonState has two more states than CiscoEnvMonState: notAvailable, and a supply that backs up another one. */
const unitStates: typeof environmentStates = { ...environmentStates, 7: 'absent', 8: 'ok' };

/** Reads the components of Cisco's small business switches (CBS), which have one row with all components per stack unit. */
async function readStackUnits(device: SwitchDevice, signal: AbortSignal): Promise<readonly Component[]> {
  return [...(await device.walkOncePerCycle<string>(unitColumns, signal))].flatMap(([unit, row]): Component[] => {
    if (!hasKnownLayout(row['sensorStatus'])) return [];
    const [reading = 0, warning = 0, critical = 0] = Object.keys(unitTemperature).map((name) => toNumber(row[name]));
    const health = critical > 0 && reading >= critical ? 'failed' : reading >= warning ? 'warning' : 'ok';
    const components = unitComponents.flatMap(({ column, kind, name }): Component[] => {
      const state = row[column];
      if (state === undefined) return [];
      return [{ kind, name: `${name} of unit ${unit}`, health: unitStates[toNumber(state) ?? ''] ?? 'unknown' }];
    });
    const hasTemperature = reading > 0 && warning > 0;
    return hasTemperature
      ? [{ kind: 'temperature', name: `unit ${unit}`, health, reading }, ...components]
      : components;
  });
}

type EnvironmentColumn = keyof typeof environmentColumns;

const columnsByKind = {
  temperature: { name: 'temperatureName', state: 'ciscoEnvMonTemperatureState' },
  fan: { name: 'fanName', state: 'ciscoEnvMonFanState' },
  supply: { name: 'supplyName', state: 'ciscoEnvMonSupplyState' },
} as const satisfies Record<Component['kind'], Record<string, EnvironmentColumn>>;

/** Returns the CISCO-ENVMON-MIB names of the components of one kind, keyed by row index. */
export const environmentComponentNames = (
  rows: Rows<EnvironmentColumn>,
  kind: Component['kind'],
): ReadonlyMap<string, string> =>
  uniqueNames(
    [...rows].flatMap(([index, row]) => {
      const name = row[columnsByKind[kind].name];
      return name === undefined ? [] : [[index, withoutState(toText(name))]];
    }),
  );

const parseEnvironment = (rows: Rows<EnvironmentColumn>): readonly Component[] =>
  kinds.flatMap((kind) =>
    [...environmentComponentNames(rows, kind)].map(([index, name]) => {
      const row = rows.get(index);
      const health = environmentStates[toNumber(row?.[columnsByKind[kind].state]) ?? ''] ?? 'unknown';
      const reading = kind === 'temperature' ? toNumber(row?.ciscoEnvMonTemperatureStatusValue) : undefined;
      return { kind, name, health, ...(reading === undefined ? {} : { reading }) };
    }),
  );
