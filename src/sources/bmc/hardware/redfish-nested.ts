import {
  healthOf,
  healths,
  idOf,
  isResource,
  listOf,
  objectOf,
  pathOf,
  type Resource,
  textOf,
} from '../../../protocols/redfish/resource.ts';
import type { Component, ComponentHealth, ComponentKind } from './hardware.ts';

/** Lists whose entries are reported separately. */
const reportedSeparately: ReadonlySet<string> = new Set([
  ...['Temperatures', 'Fans', 'Voltages', 'PowerSupplies', 'Redundancy', 'PowerSupplyRedundancy', 'FanRedundancy'],
  ...['StorageControllers', 'Devices', 'SmartStorageBattery', 'Members'],
]);

/**
 * Finds objects anywhere within a resource whose health is worse than that of the resource itself, such as a memory
 * summary, a trusted module or a port. Vendors put them in different places.
 */
export function reportNestedFaults(kind: ComponentKind, resource: Resource): Component[] {
  const ownSeverity = healths.indexOf(healthOf(resource) ?? 'ok');
  const owner = idOf(pathOf(resource) ?? '');
  const find = (value: unknown, keys: readonly string[]): Component[] => {
    if (Array.isArray(value)) return value.flatMap((element, index) => find(element, [...keys, String(index)]));
    if (!isResource(value)) return [];
    const inner = Object.entries(value).flatMap(([key, property]) =>
      reportedSeparately.has(key) ? [] : find(property, [...keys, key]),
    );
    const health = keys.length === 0 ? undefined : healthOf(value);
    if (health === undefined || healths.indexOf(health) <= ownSeverity) return inner;
    const fallbackName = keys.findLast((key) => !/^\d+$/.test(key)) ?? 'unnamed';
    const name = textOf(value, 'DeviceLocator', 'Name', 'Id') ?? fallbackName;
    return [{ kind, name, id: [owner, ...keys].join('.'), health }, ...inner];
  };
  return find(resource, []);
}

const dellStatuses: Readonly<Record<string, ComponentHealth>> = { ok: 'ok', degraded: 'warning', error: 'critical' };

/** Batteries of RAID controllers. HPE lists them in the chassis, and Dell in the controller. */
export function reportBatteries(resource: Resource): Component[] {
  const owner = idOf(pathOf(resource) ?? '');
  const { Dell, Hp, Hpe } = objectOf(resource, 'Oem');
  const hpe = [Hpe, Hp].filter(isResource).flatMap((oem) => listOf(oem, 'SmartStorageBattery'));
  const dell = isResource(Dell) ? objectOf(Dell, 'DellControllerBattery') : {};
  const dellHealth = dellStatuses[textOf(dell, 'PrimaryStatus')?.toLowerCase() ?? ''];
  const dellName = textOf(dell, 'Name') ?? 'Battery';
  return [
    ...hpe.flatMap((battery, index): Component[] => {
      const health = healthOf(battery);
      const name = textOf(battery, 'Name', 'Model') ?? 'Smart Storage Battery';
      return health ? [{ kind: 'battery', name, id: `${owner}.${index + 1}`, health }] : [];
    }),
    ...(dellHealth
      ? [{ kind: 'battery', name: dellName, id: textOf(dell, 'Id') ?? owner, health: dellHealth } as const]
      : []),
  ];
}
