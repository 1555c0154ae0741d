import { sum } from '../../../engine/lists.ts';
import { serialOf } from '../../../protocols/drive.ts';
import { objectIn, objectsIn } from '../../../protocols/json.ts';
import {
  entryKeyOf,
  idOf,
  isAbsent,
  isInactive,
  isOffline,
  linkOf,
  numberOf,
  pathKeyOf,
  pathOf,
  placeOf,
  type Resource,
  textOf,
  unitHealthOf,
} from '../../../protocols/redfish/resource.ts';
import type { ChassisTree, RedfishTree } from '../../../protocols/redfish/walk.ts';
import {
  omitImplausibleAbsence,
  omitUndefined,
  omitZeroWatts,
  type PowerSupply,
  type ServerPower,
} from './hardware.ts';
import { countMembers, providesRedundancy } from './redfish-components.ts';

/** Power of the whole server. Minimum, maximum, limit and energy are omitted unless exactly one chassis has them. */
export function toServerPower({ chassis }: RedfishTree): ServerPower {
  const serverChassis = selectChassis(chassis);
  const singleValue = (read: (tree: ChassisTree) => number | undefined): number | undefined => {
    const values = serverChassis.flatMap((tree) => read(tree) || []);
    return values.length === 1 ? values[0] : undefined;
  };
  return omitZeroWatts({
    watts: totalWatts(serverChassis),
    minimumWatts: singleValue((tree) => numberOf(objectIn(powerControlOf(tree), 'PowerMetrics'), 'MinConsumedWatts')),
    maximumWatts: singleValue((tree) => numberOf(objectIn(powerControlOf(tree), 'PowerMetrics'), 'MaxConsumedWatts')),
    limitWatts: singleValue(limitOf),
    energyJoules: singleValue(joulesOf),
  });
}

/**
 * Returns the outermost chassis, which no other chassis contains. If none of them measures power but exactly one inner
 * chassis does, returns that one. Inner chassis that are cards or other components are ignored.
 */
function selectChassis(all: readonly ChassisTree[]): readonly ChassisTree[] {
  const linksOf = ({ chassis }: ChassisTree) => objectIn(chassis, 'Links');
  const allKeys = new Set(all.map(({ chassis }) => pathKeyOf(pathOf(chassis))));
  const nested = new Set(
    all.flatMap((tree) => objectsIn(linksOf(tree), 'Contains').map((link) => pathKeyOf(pathOf(link)))),
  );
  const outermost = all.filter(
    (tree) =>
      !nested.has(pathKeyOf(pathOf(tree.chassis))) && !allKeys.has(pathKeyOf(linkOf(linksOf(tree), 'ContainedBy'))),
  );
  if (outermost.some((tree) => wattsOf(tree) !== undefined)) return outermost;
  const measuringChassis = all.filter((tree) => wattsOf(tree) !== undefined && !isComponentChassis(tree));
  return measuringChassis.length === 1 ? measuringChassis : outermost;
}

/** Such a chassis, for example a graphics card, measures its own power and not that of the server. */
const isComponentChassis = ({ chassis }: ChassisTree): boolean =>
  /^(component|module|card|expansion|zone)$/i.test(textOf(chassis, 'ChassisType') ?? '');

const powerControlOf = ({ power }: ChassisTree): Resource => objectsIn(power, 'PowerControl')[0] ?? {};

/** iDRAC reports this value if no power limit is set. */
const NO_LIMIT_WATTS = 32_767;

function limitOf(tree: ChassisTree): number | undefined {
  const watts = numberOf(objectIn(powerControlOf(tree), 'PowerLimit'), 'LimitInWatts');
  if (watts === NO_LIMIT_WATTS) return undefined;
  return watts || numberOf(objectIn(tree.environment, 'PowerLimitWatts'), 'SetPoint');
}

const JOULES_PER_KWH = 3_600_000;

function joulesOf({ environment }: ChassisTree): number | undefined {
  const kilowattHours = numberOf(objectIn(environment, 'EnergykWh'), 'Reading');
  return kilowattHours === undefined ? undefined : kilowattHours * JOULES_PER_KWH;
}

function totalWatts(trees: readonly ChassisTree[]): number | undefined {
  const values = trees.flatMap((tree) => wattsOf(tree) ?? []);
  const total = sum(values);
  return values.length > 0 && Number.isFinite(total) ? total : undefined;
}

const wattsOf = (tree: ChassisTree): number | undefined =>
  numberOf(powerControlOf(tree), 'PowerConsumedWatts') ||
  numberOf(objectIn(tree.environment, 'PowerWatts'), 'Reading') ||
  undefined;

/** Power supplies of all chassis, with the vendor's names and ids. */
export function toPowerSupplies({ chassis }: RedfishTree): PowerSupply[] {
  const supplies = chassis.flatMap((tree) => {
    const chassisId = idOf(pathOf(tree.chassis) ?? '') || textOf(tree.chassis, 'Id') || '';
    const prefixId = (id: string) => (chassisId === '' ? id : `${chassisId}.${id}`);
    const oldList = withNamesOfEmptyBays(objectsIn(tree.power, 'PowerSupplies')).map((supply, index) => {
      const id = prefixId(textOf(supply, 'MemberId', 'MemberID', 'Id') ?? String(index));
      return toListedSupply(supply, index, id, {
        inputWatts: numberOf(supply, 'PowerInputWatts'),
        outputWatts: numberOf(supply, 'PowerOutputWatts') ?? numberOf(supply, 'LastPowerOutputWatts'),
        inputVolts: numberOf(supply, 'LineInputVoltage'),
      });
    });
    const newList = tree.powerSupplies.map(({ metrics, supply }, index) => {
      const id = idOf(pathOf(supply) ?? '') || prefixId(textOf(supply, 'Id') ?? String(index));
      return toListedSupply(supply, index, id, {
        inputWatts: numberOf(objectIn(metrics, 'InputPowerWatts'), 'Reading'),
        outputWatts: numberOf(objectIn(metrics, 'OutputPowerWatts'), 'Reading'),
        inputVolts: numberOf(objectIn(metrics, 'InputVoltage'), 'Reading'),
      });
    });
    // Uses the newer schema (PowerSubsystem) unless the older one (Power) lists more supplies.
    const list = omitSharedSerials(newList.length > 0 && newList.length >= oldList.length ? newList : oldList);
    const neededCount = neededCountOf(tree);
    return neededCount ? list.map(({ serial, supply }) => ({ serial, supply: { ...supply, neededCount } })) : list;
  });
  return omitImplausibleAbsence(mergeBySerial(supplies));
}

/**
 * The highest minimum of a redundancy group, or 0. A minimum that leaves no spare is ignored: HPE says that it needs
 * two of two supplies, and means that it needs both to be redundant.
 */
function neededCountOf({ power, subsystems }: ChassisTree): number {
  const groups = [
    ...objectsIn(power, 'Redundancy'),
    ...subsystems.flatMap((subsystem) => objectsIn(subsystem, 'PowerSupplyRedundancy')),
  ];
  const minimums = groups.filter(providesRedundancy).map((group) => {
    const minimum = numberOf(group, 'MinNumNeeded') ?? numberOf(group, 'MinNeededInGroup') ?? 0;
    return Number.isInteger(minimum) && minimum < countMembers(group) ? minimum : 0;
  });
  return minimums.reduce((highest, minimum) => Math.max(highest, minimum), 0);
}

/** A numbered bay without a name gets that of the other bays, so that a supply keeps its name when it is pulled. */
function withNamesOfEmptyBays(supplies: readonly Resource[]): readonly Resource[] {
  const Name = supplies.map((supply) => textOf(supply, 'Name')).find((name) => name !== undefined && !/\d/.test(name));
  const isNameless = (supply: Resource) => textOf(supply, 'Name') === undefined && placeOf(supply) !== undefined;
  return supplies.map((supply) => (isNameless(supply) ? { ...supply, Name } : supply));
}

interface ListedSupply {
  readonly supply: PowerSupply;
  readonly serial: string | undefined;
}

type SupplyReadings = Readonly<Record<'inputWatts' | 'outputWatts' | 'inputVolts', number | undefined>>;

function toListedSupply(resource: Resource, index: number, id: string, values: SupplyReadings): ListedSupply {
  const name = textOf(resource, 'Name', 'MemberId', 'MemberID', 'Id') ?? `PSU${index + 1}`;
  const path = pathOf(resource);
  const identity = { name, id, ...omitUndefined({ place: placeOf(resource), entity: path && entryKeyOf(path) }) };
  const supply = { ...identity, ...toSupplyState(resource, values.inputVolts) };
  const serial = serialOf(textOf(resource, 'SerialNumber'));
  if (!supply.isPresent) return { supply, serial };
  const capacityWatts = numberOf(resource, 'PowerCapacityWatts');
  return { supply: { ...supply, ...omitUndefined({ ...values, capacityWatts }) }, serial };
}

/** Clears serial numbers that occur twice in one list, because entries of one list are always different supplies. */
const omitSharedSerials = (supplies: readonly ListedSupply[]): ListedSupply[] =>
  supplies.map((listed) => {
    const isShared = supplies.some((other) => other !== listed && other.serial === listed.serial);
    return isShared ? { ...listed, serial: undefined } : listed;
  });

/** Removes duplicates, because several chassis may list the same supply, and combines their faults. */
function mergeBySerial(all: readonly ListedSupply[]): PowerSupply[] {
  const groups = new Map<unknown, ListedSupply[]>();
  for (const listed of all) {
    const key = listed.serial ?? listed;
    groups.getOrInsert(key, []).push(listed);
  }
  return [...groups.values()].map((group) => {
    const faults = (['hasFailed', 'isInputLost', 'isFailurePredicted'] as const).filter((fault) =>
      group.some(({ supply }) => supply[fault]),
    );
    return { ...(group[0] as ListedSupply).supply, ...Object.fromEntries(faults.map((fault) => [fault, true])) };
  });
}

/** Converts the state of a power supply. LineInputStatus is the state of its input (DSP2046, PowerSupply 1.x). */
function toSupplyState(supply: Resource, inputVolts: number | undefined): Omit<PowerSupply, 'name' | 'id'> {
  if (isAbsent(supply)) return { isPresent: false };
  const health = unitHealthOf(supply);
  const inputStatus = textOf(supply, 'LineInputStatus')?.toLowerCase();
  // Many BMCs lack LineInputStatus and report a supply without input as faulty or off, with 0 V.
  const isFaulty = health === 'critical' || health === 'warning' || isOffline(supply);
  const isUnplugged = inputStatus === undefined ? isFaulty && inputVolts === 0 : inputStatus === 'lossofinput';
  const isOff = isInactive(supply) && health === undefined && !isUnplugged;
  return {
    isPresent: true,
    ...(isOff ? { isOff } : {}),
    ...(health === undefined
      ? {}
      : { hasFailed: health === 'critical' && !isUnplugged, isFailurePredicted: health === 'warning' && !isUnplugged }),
    ...(inputStatus === undefined && !isUnplugged
      ? {}
      : { isInputLost: isUnplugged, isInputOutOfRange: inputStatus === 'outofrange' }),
  };
}
