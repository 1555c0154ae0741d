import { lookUp } from '../../../engine/look-up.ts';
import { describeBay, serialOf } from '../../../protocols/drive.ts';
import { isObject, objectIn, objectsIn } from '../../../protocols/json.ts';
import { isExpanded } from '../../../protocols/redfish/reader.ts';
import {
  type Health,
  healthOf,
  idOf,
  isAbsent,
  linkOf,
  pathOf,
  placeOf,
  type Resource,
  textOf,
  unitHealthOf,
} from '../../../protocols/redfish/resource.ts';
import type { ChassisTree, RedfishTree } from '../../../protocols/redfish/walk.ts';
import { type Component, type ComponentKind, omitUndefined } from './hardware.ts';
import { driveProperties } from './redfish-drives.ts';
import { isUnhealthy } from './redfish-duplicates.ts';
import { findBatteries } from './redfish-nested.ts';

/** A request for a resource with components, or for a collection of such resources. */
export interface ComponentRequest {
  readonly path: string;
  readonly kind: ComponentKind | 'storage' | 'smart_storage' | 'update';
  readonly isCollection?: true;
}

const requestOne = (kind: ComponentRequest['kind'], path: string | undefined): ComponentRequest[] =>
  path === undefined ? [] : [{ kind, path }];
const requestAll = (kind: ComponentRequest['kind'], path: string | undefined): ComponentRequest[] =>
  path === undefined ? [] : [{ kind, path, isCollection: true }];

export const requestsOfTree = ({ chassis, root, systems }: RedfishTree): ComponentRequest[] => [
  ...systems.flatMap(requestsOfSystem),
  ...chassis.flatMap((tree) => [
    ...requestsOfChassis(tree.chassis),
    // Requests only batteries, because every cycle already reads the power supplies and fans of the subsystems.
    ...tree.subsystems.flatMap((subsystem) => requestAll('battery', linkOf(subsystem, 'Batteries'))),
  ]),
  ...requestOne('update', linkOf(root, 'UpdateService')),
];

const requestsOfSystem = (system: Resource): ComponentRequest[] => [
  ...requestAll('memory', linkOf(system, 'Memory')),
  ...requestAll('processor', linkOf(system, 'Processors')),
  ...requestAll('storage', linkOf(system, 'Storage')),
  ...requestAll('storage', linkOf(system, 'SimpleStorage')),
  // HPE's Gen9 and Gen10 list the drives of a Smart Array here, and their `Storage` is empty.
  ...requestOne('smart_storage', hpeLinkOf(system, 'SmartStorage')),
  ...objectsIn(system, 'PCIeDevices').flatMap((link) => requestOne('pcie_device', pathOf(link))),
  ...requestAll('pcie_device', linkOf(system, 'PCIeDevices')),
  ...requestAll('nic', linkOf(system, 'EthernetInterfaces')),
  ...requestAll('network_adapter', hpeLinkOf(system, 'NetworkAdapters')),
];

const hpeLinkOf = (resource: Resource, name: string): string | undefined =>
  ['Hpe', 'Hp']
    .map((vendor) => linkOf(objectIn(objectIn(objectIn(resource, 'Oem'), vendor), 'Links'), name))
    .find((path) => path !== undefined);

/** A chassis can list drives that are missing from the `Storage` of the system. */
const requestsOfChassis = (chassis: Resource): ComponentRequest[] => [
  ...requestAll('drive', linkOf(chassis, 'Drives')),
  ...requestAll('pcie_device', linkOf(chassis, 'PCIeDevices') ?? hpeLinkOf(chassis, 'Devices')),
  ...requestAll('network_adapter', linkOf(chassis, 'NetworkAdapters')),
  ...objectsIn(objectIn(chassis, 'Links'), 'Drives').flatMap((link) => requestOne('drive', pathOf(link))),
];

/** Requests for the resources that this resource links to, such as the drives of a storage subsystem. */
export function requestsOfResource(kind: ComponentRequest['kind'], resource: Resource): ComponentRequest[] {
  const links = objectIn(resource, 'Links');
  if (kind === 'network_adapter')
    // Older Redfish schemas have `NetworkPorts` instead of `Ports`.
    return requestAll('nic', linkOf(resource, 'Ports') ?? linkOf(resource, 'NetworkPorts'));
  if (kind === 'update') return requestAll('firmware', linkOf(resource, 'FirmwareInventory'));
  if (kind === 'smart_storage')
    return [
      ...requestAll('storage', linkOf(links, 'ArrayControllers')),
      ...requestAll('storage', linkOf(links, 'HostBusAdapters')),
    ];
  if (kind !== 'storage') return [];
  // Some BMCs list controllers in both `StorageControllers` and `Controllers`.
  const hasInlineControllers = objectsIn(resource, 'StorageControllers').some(isExpanded);
  return [
    ...objectsIn(resource, 'Drives').flatMap((link) => requestOne('drive', pathOf(link))),
    ...requestAll('drive', linkOf(resource, 'Drives')),
    ...requestAll('volume', linkOf(resource, 'Volumes')),
    ...(hasInlineControllers ? [] : requestAll('controller', linkOf(resource, 'Controllers'))),
    // HPE's SmartStorage has different links for array controllers and host bus adapters.
    ...requestAll('drive', linkOf(links, 'PhysicalDrives')),
    ...requestAll('drive', linkOf(links, 'Drives')),
    ...requestAll('volume', linkOf(links, 'LogicalDrives')),
    ...objectsIn(links, 'Batteries').flatMap((link) => requestOne('battery', pathOf(link))),
  ];
}

/** Converts a storage resource, and the controllers and devices that it includes, to components. */
export function storageToComponents(storage: Resource): Component[] {
  const parentId = idOf(pathOf(storage) ?? '');
  const convertList = (kind: ComponentKind, key: string) =>
    objectsIn(storage, key).flatMap((entry, index) => {
      const id = textOf(entry, 'MemberId', 'MemberID', 'Id', 'Name') ?? String(index);
      return isExpanded(entry) ? toComponents(kind, entry, `${parentId}.${id}`) : [];
    });
  const controllers = convertList('controller', 'StorageControllers');
  const devices = convertList('drive', 'Devices');
  const own = controllers.length === 0 ? toComponents('controller', storage, parentId) : toSummaries(storage, parentId);
  const partIds = [parentId, ...linkedDriveIds(storage), ...findBatteries(storage).map(({ id }) => id)];
  return [...withParts([...controllers, ...own], partIds), ...devices];
}

/** The health of a resource that only groups other components. */
export function toSummaries(resource: Resource, id: string): Component[] {
  const ownHealth = healthOf({ Status: { Health: objectIn(resource, 'Status')['Health'] } }) ?? 'ok';
  const listedFor = ownHealth === 'ok' ? 'rollup' : 'health';
  return toComponents('controller', resource, id).map((summary) => ({ ...summary, listedFor }));
}

/** The names of the dropped summaries still count: HPE has one "NVMe Storage System" for each drive. */
export function withoutHealthySummaries<T extends Component>(components: readonly T[]): T[] {
  const isDropped = (component: T) => component.listedFor !== undefined && !isUnhealthy(component);
  const droppedNames = new Set(components.filter(isDropped).map(({ name }) => name));
  return components
    .filter((component) => !isDropped(component))
    .map((component) =>
      component.listedFor && droppedNames.has(component.name)
        ? { ...component, hasUnlistedNamesakes: true }
        : component,
    );
}

export const linkedDriveIds = (resource: Resource): readonly string[] =>
  objectsIn(resource, 'Drives').map((link) => idOf(pathOf(link) ?? ''));

export const withParts = (components: readonly Component[], partIds: readonly string[]): Component[] =>
  components.map((component) => (isUnhealthy(component) ? { ...component, partIds } : component));

/** Redundancy groups of power supplies and fans, which are part of the power and thermal resources. */
export const redundancyComponents = ({ chassis, power, subsystems, thermal }: ChassisTree): Component[] => {
  const parentId = idOf(pathOf(chassis) ?? '');
  // The id includes `power` or `cooling`, so that it stays the same while the other list is unreadable.
  const lists: (readonly [purpose: string, entries: readonly Resource[]])[] = [
    ['power', objectsIn(power, 'Redundancy')],
    ['cooling', objectsIn(thermal, 'Redundancy')],
    ...subsystems.flatMap((subsystem) => [
      ['power', objectsIn(subsystem, 'PowerSupplyRedundancy')] as const,
      ['cooling', objectsIn(subsystem, 'FanRedundancy')] as const,
    ]),
  ];
  return lists.flatMap(([purpose, entries]) =>
    entries.flatMap((entry, index) => {
      const id = textOf(entry, 'MemberId', 'MemberID') ?? String(index);
      return providesRedundancy(entry) ? toComponents('redundancy', entry, `${parentId}.${purpose}.${id}`) : [];
    }),
  );
};

/**
 * False for a group that is disabled, not redundant, or has only one unit. The BMC of a server with one power supply
 * may report a warning for such a group.
 */
export const providesRedundancy = (group: Resource): boolean =>
  textOf(objectIn(group, 'Status'), 'State') !== 'Disabled' &&
  textOf(group, 'Mode', 'RedundancyType') !== 'NotRedundant' &&
  countMembers(group) !== 1;

export const countMembers = (group: Resource): number =>
  objectsIn(group, 'RedundancySet').length + objectsIn(group, 'RedundancyGroup').length;

/** Converts a resource to a component. Returns an empty list if it has no health and no other property to expose. */
export function toComponents(
  kind: ComponentKind,
  resource: Resource,
  id = idOf(pathOf(resource) ?? ''),
): (Component & { readonly serial?: string })[] {
  const health = kind === 'drive' ? unitHealthOf(resource) : (healthOf(resource) ?? dimmHealthOf(resource));
  const properties = { ...healthProperty(resource, health), ...kindSpecificProperties(kind, resource) };
  if (Object.keys(properties).length === 0) return [];
  const name = textOf(resource, 'DeviceLocator', 'Name', 'Id', 'Model') ?? 'unnamed';
  const serial = serialOf(textOf(resource, 'SerialNumber'));
  const slot = properties.details?.slot;
  const place = slot === undefined ? placeOf(resource) : describeBay(slot);
  return [{ kind, name, id, ...omitUndefined({ serial, place }), ...properties }];
}

/** Health by HPE's `DIMMStatus` (HpeMemoryExt). `MapOut` means that the server does not use the module. */
const healthByDimmStatus: Readonly<Record<string, Health>> = {
  Degraded: 'warning',
  ConfigurationError: 'warning',
  DoesNotMatch: 'warning',
  NotSupported: 'warning',
  ExpectedButMissing: 'critical',
  MapOutConfiguration: 'critical',
  MapOutError: 'critical',
};

/** Health of a memory module in an HPE server, where a failed module has no `Status`. */
function dimmHealthOf(module: Resource): Health | undefined {
  const { Hp, Hpe } = objectIn(module, 'Oem');
  const oem = [Hpe, Hp].find(isObject) ?? {};
  return lookUp(healthByDimmStatus, textOf(oem, 'DIMMStatus') ?? '');
}

function healthProperty(resource: Resource, health: Health | undefined): Pick<Component, 'health'> {
  if (isAbsent(resource)) return { health: 'absent' };
  if (resource['FailurePredicted'] === true && health !== 'critical') return { health: 'warning' };
  return health ? { health } : {};
}

function kindSpecificProperties(kind: ComponentKind, resource: Resource): Partial<Component> {
  if (kind === 'nic') return omitUndefined({ isLinkUp: linkStateOf(resource) });
  if (kind === 'firmware') return isInstalled(resource) ? omitUndefined({ version: textOf(resource, 'Version') }) : {};
  return kind === 'drive' && !isAbsent(resource) ? driveProperties(resource) : {};
}

/** Dell's firmware inventory also contains previous and available versions. */
const isInstalled = (firmware: Resource): boolean => !/^(previous|available)-/i.test(textOf(firmware, 'Id') ?? '');

function linkStateOf(port: Resource): boolean | undefined {
  const state = textOf(port, 'LinkStatus')?.toLowerCase().replace(/^link/, '');
  return state === 'up' ? true : state === 'down' || state === 'nolink' ? false : undefined;
}
