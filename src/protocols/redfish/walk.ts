import { codeOf } from '../../engine/errors.ts';
import { objectIn, objectsIn } from '../json.ts';
import { type RedfishReader, type ReportError, ROOT } from './reader.ts';
import { healthOf, isAbsent, linkOf, pathOf, type Resource } from './resource.ts';

export type Area = 'chassis' | 'sensors' | 'power' | 'systems' | 'managers';

export type RedfishTree = Awaited<ReturnType<typeof walk>>;

/** Reads the resources that change often. Follows links from the root, which is the only fixed path (DSP0266 §6.5). */
export async function walk(reader: RedfishReader, signal: AbortSignal) {
  const unreadable: { readonly area: Area; readonly path: string; readonly error: unknown }[] = [];
  const errorReporterFor =
    (area: Area): ReportError =>
    (path, error) =>
      void unreadable.push({ area, path, error });
  const root = (await reader.get(ROOT, signal, { required: true })) as Resource;
  const features = objectIn(objectIn(root, 'ProtocolFeaturesSupported'), 'ExpandQuery');
  reader.updateExpansion(features['Levels'] === true);
  const chassisPath = linkOf(root, 'Chassis') ?? `${ROOT}Chassis`;
  await requireReadable(reader, [chassisPath, linkOf(root, 'Systems'), linkOf(root, 'Managers')], signal);
  // Systems come first, because they contain the model and power state of the server, and later requests can be slow.
  const systems = await reader.readCollection(linkOf(root, 'Systems'), signal, errorReporterFor('systems'));
  const managers = await reader.readCollection(linkOf(root, 'Managers'), signal, errorReporterFor('managers'));
  const allChassis = await reader.readCollection(chassisPath, signal, errorReporterFor('chassis'));
  const paths = [...allChassis.flatMap((resource) => pathOf(resource) ?? []), ...unreadable.map(({ path }) => path)];
  const chassis: ChassisTree[] = [];
  for (const resource of allChassis)
    chassis.push(await readChassis(reader, withoutForeignLinks(resource, paths), signal, errorReporterFor));
  return { root, chassis, systems, managers, unreadable };
}

/** Fails if no collection is readable, to detect missing permissions. */
async function requireReadable(
  reader: RedfishReader,
  paths: readonly (string | undefined)[],
  signal: AbortSignal,
): Promise<void> {
  let firstError: unknown;
  for (const path of paths) {
    try {
      if (path === undefined) continue;
      await reader.get(path, signal, { required: true });
      return;
    } catch (error) {
      if (['auth', 'forbidden', 'closed', 'connect'].includes(codeOf(error)) || signal.aborted) throw error;
      firstError ??= error;
    }
  }
  throw firstError;
}

/** Linked resources that are read for each chassis. */
const relatedResources = ['Thermal', 'Power', 'Sensors', 'ThermalSubsystem', 'PowerSubsystem', 'EnvironmentMetrics'];

/**
 * Removes links to resources of another chassis, so that its power supplies and fans are not reported twice.
 * @param paths paths of all chassis
 */
function withoutForeignLinks(chassis: Resource, paths: readonly string[]): Resource {
  const isWithin = (path: string, owner: string) =>
    path.toLowerCase().startsWith(`${owner.toLowerCase().replace(/\/+$/, '')}/`);
  const isForeign = (path = '') =>
    !isWithin(path, pathOf(chassis) ?? '') && paths.some((other) => isWithin(path, other));
  return Object.fromEntries(
    Object.entries(chassis).filter(([key]) => !relatedResources.includes(key) || !isForeign(linkOf(chassis, key))),
  );
}

/** Whether a list in Thermal or Power is not empty and reports the health of every installed component. */
const allReportHealth = (entries: readonly Resource[]): boolean =>
  entries.length > 0 && entries.every((entry) => isAbsent(entry) || healthOf(entry) !== undefined);

/** A chassis with its related resources. A missing resource is an empty object or list. */
export type ChassisTree = Awaited<ReturnType<typeof readChassis>>;

/**
 * Reads Thermal and Power (the older model). Reads Sensors, ThermalSubsystem and PowerSubsystem (the newer model,
 * DSP2046 2020.4) if the older lists are incomplete. A BMC with both models can have some lists in only one of them.
 */
async function readChassis(
  reader: RedfishReader,
  chassis: Resource,
  signal: AbortSignal,
  errorReporterFor: (area: Area) => ReportError,
) {
  const [reportSensorError, reportPowerError] = [errorReporterFor('sensors'), errorReporterFor('power')];
  const thermal = (await reader.read(linkOf(chassis, 'Thermal'), signal, reportSensorError)) ?? {};
  const power = (await reader.read(linkOf(chassis, 'Power'), signal, reportPowerError)) ?? {};
  const readSubsystem = async (legacy: Resource, key: string, list: string, reportError: ReportError) => {
    const path = linkOf(chassis, key);
    const entries = objectsIn(legacy, list);
    const isComplete = allReportHealth(entries) && !(await reader.hasMoreItems(path, list, entries.length, signal));
    return isComplete ? undefined : reader.read(path, signal, reportError);
  };
  const temperatureCount = objectsIn(thermal, 'Temperatures').length;
  const knownSensorCount = temperatureCount + objectsIn(thermal, 'Fans').length;
  const sensorsPath = linkOf(chassis, 'Sensors');
  const sensors =
    temperatureCount > 0
      ? await reader.readCollectionIfLonger(sensorsPath, knownSensorCount, signal, reportSensorError)
      : await reader.readCollection(sensorsPath, signal, reportSensorError);
  const thermalSubsystem = await readSubsystem(thermal, 'ThermalSubsystem', 'Fans', reportSensorError);
  const powerSubsystem = await readSubsystem(power, 'PowerSubsystem', 'PowerSupplies', reportPowerError);
  const powerSupplies: { readonly supply: Resource; readonly metrics: Resource }[] = [];
  const suppliesPath = linkOf(powerSubsystem ?? {}, 'PowerSupplies');
  for (const supply of await reader.readCollection(suppliesPath, signal, reportPowerError)) {
    const metrics = await reader.read(linkOf(supply, 'Metrics'), signal, reportPowerError);
    powerSupplies.push({ supply, metrics: metrics ?? {} });
  }
  const fans = await reader.readCollection(linkOf(thermalSubsystem ?? {}, 'Fans'), signal, reportSensorError);
  const environmentPath =
    objectsIn(power, 'PowerControl').length > 0 ? undefined : linkOf(chassis, 'EnvironmentMetrics');
  const environment = (await reader.read(environmentPath, signal, reportPowerError)) ?? {};
  const subsystems = [thermalSubsystem, powerSubsystem].filter((subsystem) => subsystem !== undefined);
  return { chassis, thermal, power, sensors, fans, subsystems, powerSupplies, environment };
}
