import {
  idOf,
  isAbsent,
  isInactive,
  isOffline,
  keyOf,
  linkOf,
  listOf,
  numberOf,
  objectOf,
  pathOf,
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
  withUniqueIds,
} from './hardware.ts';
import { serialOf } from './redfish-duplicates.ts';

/** Power of the whole server. Minimum, maximum, limit and energy are omitted unless exactly one chassis has them. */
export function reportPower({ chassis }: RedfishTree): ServerPower {
  const outermost = selectChassis(chassis);
  const singleValue = (read: (tree: ChassisTree) => number | undefined): number | undefined => {
    const values = outermost.flatMap((tree) => read(tree) || []);
    return values.length === 1 ? values[0] : undefined;
  };
  return omitZeroWatts({
    watts: totalWatts(outermost),
    minimumWatts: singleValue((tree) => numberOf(objectOf(controlOf(tree), 'PowerMetrics'), 'MinConsumedWatts')),
    maximumWatts: singleValue((tree) => numberOf(objectOf(controlOf(tree), 'PowerMetrics'), 'MaxConsumedWatts')),
    limitWatts: singleValue(limitOf),
    energyJoules: singleValue(joulesOf),
  });
}

/**
 * Returns the outermost chassis, which no other chassis contains. If none of them measures power but exactly one inner
 * chassis does, returns that one. Cards and other components do not count.
 */
function selectChassis(all: readonly ChassisTree[]): readonly ChassisTree[] {
  const linksOf = ({ chassis }: ChassisTree) => objectOf(chassis, 'Links');
  const keys = new Set(all.map(({ chassis }) => keyOf(pathOf(chassis))));
  const inner = new Set(all.flatMap((tree) => listOf(linksOf(tree), 'Contains').map((link) => keyOf(pathOf(link)))));
  const outermost = all.filter(
    (tree) => !inner.has(keyOf(pathOf(tree.chassis))) && !keys.has(keyOf(linkOf(linksOf(tree), 'ContainedBy'))),
  );
  if (outermost.some((tree) => wattsOf(tree) !== undefined)) return outermost;
  const measured = all.filter((tree) => wattsOf(tree) !== undefined && !isComponent(tree));
  return measured.length === 1 ? measured : outermost;
}

/** A graphics card measures its own power and not that of the server. */
const isComponent = ({ chassis }: ChassisTree): boolean =>
  /^(component|module|card|expansion|zone)$/i.test(textOf(chassis, 'ChassisType') ?? '');

const controlOf = ({ power }: ChassisTree): Resource => listOf(power, 'PowerControl')[0] ?? {};

/** iDRAC reports this value if no power limit is set. */
const NO_LIMIT_WATTS = 32_767;

function limitOf(tree: ChassisTree): number | undefined {
  const watts = numberOf(objectOf(controlOf(tree), 'PowerLimit'), 'LimitInWatts');
  if (watts === NO_LIMIT_WATTS) return undefined;
  return watts || numberOf(objectOf(tree.environment, 'PowerLimitWatts'), 'SetPoint');
}

const JOULES_PER_KWH = 3_600_000;

function joulesOf({ environment }: ChassisTree): number | undefined {
  const energy = numberOf(objectOf(environment, 'EnergykWh'), 'Reading');
  return energy === undefined ? undefined : energy * JOULES_PER_KWH;
}

function totalWatts(trees: readonly ChassisTree[]): number | undefined {
  const values = trees.flatMap((tree) => wattsOf(tree) ?? []);
  const total = values.reduce((sum, watts) => sum + watts, 0);
  return values.length > 0 && Number.isFinite(total) ? total : undefined;
}

const wattsOf = (tree: ChassisTree): number | undefined =>
  numberOf(controlOf(tree), 'PowerConsumedWatts') ||
  numberOf(objectOf(tree.environment, 'PowerWatts'), 'Reading') ||
  undefined;

/** Power supplies of all chassis, with unique ids. */
export function reportPowerSupplies({ chassis }: RedfishTree): PowerSupply[] {
  const supplies = chassis.flatMap((tree) => {
    const owner = idOf(pathOf(tree.chassis) ?? '') || textOf(tree.chassis, 'Id') || '';
    const joinId = (id: string) => (owner === '' ? id : `${owner}.${id}`);
    const older = listOf(tree.power, 'PowerSupplies').map((supply, index) => {
      const id = joinId(textOf(supply, 'MemberId', 'MemberID', 'Id') ?? String(index));
      return reportSupply(supply, index, id, {
        inputWatts: numberOf(supply, 'PowerInputWatts'),
        outputWatts: numberOf(supply, 'PowerOutputWatts') ?? numberOf(supply, 'LastPowerOutputWatts'),
        inputVolts: numberOf(supply, 'LineInputVoltage'),
      });
    });
    const newer = tree.powerSupplies.map(({ metrics, supply }, index) => {
      const id = idOf(pathOf(supply) ?? '') || joinId(textOf(supply, 'Id') ?? String(index));
      return reportSupply(supply, index, id, {
        inputWatts: numberOf(objectOf(metrics, 'InputPowerWatts'), 'Reading'),
        outputWatts: numberOf(objectOf(metrics, 'OutputPowerWatts'), 'Reading'),
        inputVolts: numberOf(objectOf(metrics, 'InputVoltage'), 'Reading'),
      });
    });
    // Uses the newer schema (PowerSubsystem) unless the older one (Power) lists more supplies.
    return omitSharedSerials(newer.length > 0 && newer.length >= older.length ? newer : older);
  });
  return omitImplausibleAbsence(withUniqueIds(mergeBySerial(supplies), () => ''));
}

interface ListedSupply {
  readonly supply: PowerSupply;
  readonly serial: string | undefined;
}

type InputAndOutput = Readonly<Record<'inputWatts' | 'outputWatts' | 'inputVolts', number | undefined>>;

function reportSupply(resource: Resource, index: number, id: string, values: InputAndOutput): ListedSupply {
  const supply = reportState(resource, index, id, values.inputVolts);
  const serial = serialOf(textOf(resource, 'SerialNumber'));
  if (!supply.isPresent) return { supply, serial };
  const capacityWatts = numberOf(resource, 'PowerCapacityWatts');
  return { supply: { ...supply, ...omitUndefined({ ...values, capacityWatts }) }, serial };
}

/** Two entries of one list are always two supplies, so a serial number that they share does not identify them. */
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
    groups.set(key, [...(groups.get(key) ?? []), listed]);
  }
  return [...groups.values()].map((group) => {
    const faults = (['hasFailed', 'isInputLost', 'isFailurePredicted'] as const).filter((fault) =>
      group.some(({ supply }) => supply[fault]),
    );
    return { ...(group[0] as ListedSupply).supply, ...Object.fromEntries(faults.map((fault) => [fault, true])) };
  });
}

/** Converts the state of a power supply. LineInputStatus is the state of its input (DSP2046, PowerSupply 1.x). */
function reportState(supply: Resource, index: number, id: string, inputVolts: number | undefined): PowerSupply {
  const name = textOf(supply, 'Name', 'MemberId', 'MemberID', 'Id') ?? `PSU${index + 1}`;
  if (isAbsent(supply)) return { name, id, isPresent: false };
  const health = unitHealthOf(supply);
  const input = textOf(supply, 'LineInputStatus')?.toLowerCase();
  // Many BMCs lack LineInputStatus and report a supply without input as faulty or off, with 0 V.
  const isFaulty = health === 'critical' || health === 'warning' || isOffline(supply);
  const isUnplugged = input === undefined ? isFaulty && inputVolts === 0 : input === 'lossofinput';
  const isOff = isInactive(supply) && health === undefined && !isUnplugged;
  return {
    name,
    id,
    isPresent: true,
    ...(isOff ? { isOff } : {}),
    ...(health === undefined
      ? {}
      : { hasFailed: health === 'critical' && !isUnplugged, isFailurePredicted: health === 'warning' && !isUnplugged }),
    ...(input === undefined && !isUnplugged
      ? {}
      : { isInputLost: isUnplugged, isInputOutOfRange: input === 'outofrange' }),
  };
}
