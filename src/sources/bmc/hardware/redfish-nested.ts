import { lookUp } from '../../../engine/look-up.ts';
import { isObject, objectIn, objectsIn } from '../../../protocols/json.ts';
import { healthOf, healths, idOf, pathOf, type Resource, textOf } from '../../../protocols/redfish/resource.ts';
import type { Component, ComponentHealth, ComponentKind } from './hardware.ts';

/** Arrays that are not searched for faults, because their entries become sensors or components of their own. */
const skippedKeys: ReadonlySet<string> = new Set([
  ...['Temperatures', 'Fans', 'Voltages', 'PowerSupplies', 'Redundancy', 'PowerSupplyRedundancy', 'FanRedundancy'],
  ...['StorageControllers', 'Devices', 'SmartStorageBattery', 'Members'],
]);

/**
 * Finds objects anywhere within a resource whose health is worse than that of the resource itself, such as a memory
 * summary, a trusted module or a port. Vendors put them in different places.
 * @param hasSiblings whether other resources of this kind may contain objects of the same name
 */
export function findNestedFaults(kind: ComponentKind, resource: Resource, hasSiblings = true): Component[] {
  const ownSeverity = healths.indexOf(healthOf(resource) ?? 'ok');
  const parentId = idOf(pathOf(resource) ?? '');
  const find = (value: unknown, keys: readonly string[]): Component[] => {
    if (Array.isArray(value)) return value.flatMap((element, index) => find(element, [...keys, String(index)]));
    if (!isObject(value)) return [];
    const nestedFaults = Object.entries(value).flatMap(([key, property]) =>
      skippedKeys.has(key) ? [] : find(property, [...keys, key]),
    );
    const health = keys.length === 0 ? undefined : healthOf(value);
    if (health === undefined || healths.indexOf(health) <= ownSeverity) return nestedFaults;
    const fallbackName = keys.findLast((key) => !/^\d+$/.test(key)) ?? 'unnamed';
    const name = textOf(value, 'DeviceLocator', 'Name', 'Id') ?? fallbackName;
    const isOneOfList = name === fallbackName && keys.at(-1) !== fallbackName;
    const hasUnlistedNamesakes = isOneOfList || hasSiblings;
    const id = [parentId, ...keys].join('.');
    return [{ kind, name, id, health, listedFor: 'state', hasUnlistedNamesakes }, ...nestedFaults];
  };
  return find(resource, []);
}

const healthByStatus: Readonly<Record<string, ComponentHealth>> = {
  ok: 'ok',
  degraded: 'warning',
  error: 'critical',
  failed: 'critical',
};

/** Batteries of RAID controllers. HPE lists them in the chassis, iLO 4 in the system, and Dell in the controller. */
export function findBatteries(resource: Resource): Component[] {
  const parentId = idOf(pathOf(resource) ?? '');
  const { Dell, Hp, Hpe } = objectIn(resource, 'Oem');
  const hpeBatteries = [Hpe, Hp]
    .filter(isObject)
    .flatMap((oem) => [...objectsIn(oem, 'SmartStorageBattery'), ...objectsIn(oem, 'Battery')]);
  const dellBattery = isObject(Dell) ? objectIn(Dell, 'DellControllerBattery') : {};
  const dellHealth = lookUp(healthByStatus, textOf(dellBattery, 'PrimaryStatus')?.toLowerCase() ?? '');
  const dellName = textOf(dellBattery, 'Name') ?? 'Battery';
  return [
    ...hpeBatteries.flatMap((battery, index): Component[] => {
      const condition =
        textOf(battery, 'Present') === 'No'
          ? 'absent'
          : lookUp(healthByStatus, textOf(battery, 'Condition')?.toLowerCase() ?? '');
      const health = healthOf(battery) ?? condition;
      const name = textOf(battery, 'Name', 'Model', 'ProductName') ?? 'Smart Storage Battery';
      return health ? [{ kind: 'battery', name, id: `${parentId}.${index + 1}`, health }] : [];
    }),
    ...(dellHealth
      ? [{ kind: 'battery', name: dellName, id: textOf(dellBattery, 'Id') ?? parentId, health: dellHealth } as const]
      : []),
  ];
}
