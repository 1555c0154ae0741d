import { isExpanded } from '../../../protocols/redfish/reader.ts';
import {
  type Health,
  healthOf,
  idOf,
  isAbsent,
  isResource,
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
import { type Component, type ComponentKind, omitUndefined } from './hardware.ts';
import { isUnhealthy, serialOf } from './redfish-duplicates.ts';

/** A request for a resource with components, or for a collection of such resources. */
export interface ComponentRequest {
  readonly path: string;
  readonly kind: ComponentKind | 'storage' | 'smart_storage' | 'update';
  readonly isCollection?: true;
}

const single = (kind: ComponentRequest['kind'], path: string | undefined): ComponentRequest[] =>
  path === undefined ? [] : [{ kind, path }];
const collection = (kind: ComponentRequest['kind'], path: string | undefined): ComponentRequest[] =>
  path === undefined ? [] : [{ kind, path, isCollection: true }];

export const requestsOfTree = ({ chassis, root, systems }: RedfishTree): ComponentRequest[] => [
  ...systems.flatMap(requestsOfSystem),
  ...chassis.flatMap((tree) => [
    ...requestsOfChassis(tree.chassis),
    // Only batteries, because the power supplies and fans of the subsystems are already read in every cycle.
    ...tree.subsystems.flatMap((subsystem) => collection('battery', linkOf(subsystem, 'Batteries'))),
  ]),
  ...single('update', linkOf(root, 'UpdateService')),
];

const requestsOfSystem = (system: Resource): ComponentRequest[] => [
  ...collection('memory', linkOf(system, 'Memory')),
  ...collection('processor', linkOf(system, 'Processors')),
  ...collection('storage', linkOf(system, 'Storage')),
  ...collection('storage', linkOf(system, 'SimpleStorage')),
  // HPE's Gen9 and Gen10 list the drives of a Smart Array here, and their `Storage` is empty.
  ...single('smart_storage', hpeLinkOf(system, 'SmartStorage')),
  ...listOf(system, 'PCIeDevices').flatMap((link) => single('pcie_device', pathOf(link))),
  ...collection('pcie_device', linkOf(system, 'PCIeDevices')),
  ...collection('nic', linkOf(system, 'EthernetInterfaces')),
  ...collection('network_adapter', hpeLinkOf(system, 'NetworkAdapters')),
];

const hpeLinkOf = (resource: Resource, name: string): string | undefined =>
  ['Hpe', 'Hp']
    .map((vendor) => linkOf(objectOf(objectOf(objectOf(resource, 'Oem'), vendor), 'Links'), name))
    .find((path) => path !== undefined);

/** A chassis can list drives that are missing from the `Storage` of the system. */
const requestsOfChassis = (chassis: Resource): ComponentRequest[] => [
  ...collection('drive', linkOf(chassis, 'Drives')),
  ...collection('pcie_device', linkOf(chassis, 'PCIeDevices') ?? hpeLinkOf(chassis, 'Devices')),
  ...collection('network_adapter', linkOf(chassis, 'NetworkAdapters')),
  ...listOf(objectOf(chassis, 'Links'), 'Drives').flatMap((link) => single('drive', pathOf(link))),
];

/** Further requests for parts of a resource of this kind. */
export function requestsOfResource(kind: ComponentRequest['kind'], resource: Resource): ComponentRequest[] {
  const links = objectOf(resource, 'Links');
  if (kind === 'network_adapter')
    // The older model has `NetworkPorts`.
    return collection('nic', linkOf(resource, 'Ports') ?? linkOf(resource, 'NetworkPorts'));
  if (kind === 'update') return collection('firmware', linkOf(resource, 'FirmwareInventory'));
  if (kind === 'smart_storage')
    return [
      ...collection('storage', linkOf(links, 'ArrayControllers')),
      ...collection('storage', linkOf(links, 'HostBusAdapters')),
    ];
  if (kind !== 'storage') return [];
  // Some BMCs list controllers in both `StorageControllers` and `Controllers`.
  const hasControllers = listOf(resource, 'StorageControllers').some(isExpanded);
  return [
    ...listOf(resource, 'Drives').flatMap((link) => single('drive', pathOf(link))),
    ...collection('drive', linkOf(resource, 'Drives')),
    ...collection('volume', linkOf(resource, 'Volumes')),
    ...(hasControllers ? [] : collection('controller', linkOf(resource, 'Controllers'))),
    // HPE's SmartStorage has different links for array controllers and host bus adapters.
    ...collection('drive', linkOf(links, 'PhysicalDrives')),
    ...collection('drive', linkOf(links, 'Drives')),
    ...collection('volume', linkOf(links, 'LogicalDrives')),
    ...listOf(links, 'Batteries').flatMap((link) => single('battery', pathOf(link))),
  ];
}

/** Converts a storage resource, and the controllers and devices that it includes, to components. */
export function reportStorage(storage: Resource): Component[] {
  const owner = idOf(pathOf(storage) ?? '');
  const reportList = (kind: ComponentKind, key: string) =>
    listOf(storage, key).flatMap((entry, index) => {
      const id = textOf(entry, 'MemberId', 'MemberID', 'Id', 'Name') ?? String(index);
      return isExpanded(entry) ? report(kind, entry, `${owner}.${id}`) : [];
    });
  const controllers = reportList('controller', 'StorageControllers');
  const devices = reportList('drive', 'Devices');
  if (controllers.length === 0) return [...report('controller', storage, owner), ...devices];
  // Without `HealthRollup`, because drives report their own faults.
  const Status = { Health: textOf(objectOf(storage, 'Status'), 'Health') };
  const unhealthy = report('controller', { ...storage, Status }, owner).filter(isUnhealthy);
  return [...controllers, ...unhealthy, ...devices];
}

/** Redundancy groups of power supplies and fans, which are part of the power and thermal resources. */
export const reportRedundancies = ({ chassis, power, subsystems, thermal }: ChassisTree): Component[] => {
  const owner = idOf(pathOf(chassis) ?? '');
  // The id includes the purpose, so that it does not change while another list is unreadable.
  const lists: (readonly [purpose: string, entries: readonly Resource[]])[] = [
    ['power', listOf(power, 'Redundancy')],
    ['cooling', listOf(thermal, 'Redundancy')],
    ...subsystems.flatMap((subsystem) => [
      ['power', listOf(subsystem, 'PowerSupplyRedundancy')] as const,
      ['cooling', listOf(subsystem, 'FanRedundancy')] as const,
    ]),
  ];
  return lists.flatMap(([purpose, entries]) =>
    entries.flatMap((entry, index) =>
      isRedundant(entry)
        ? report('redundancy', entry, `${owner}.${purpose}.${textOf(entry, 'MemberId', 'MemberID') ?? String(index)}`)
        : [],
    ),
  );
};

/**
 * False for a group that is disabled, not redundant, or has only one unit. The BMC of a server with one power supply
 * may report a warning for such a group.
 */
const isRedundant = (group: Resource): boolean =>
  textOf(objectOf(group, 'Status'), 'State') !== 'Disabled' &&
  textOf(group, 'Mode', 'RedundancyType') !== 'NotRedundant' &&
  [...listOf(group, 'RedundancySet'), ...listOf(group, 'RedundancyGroup')].length !== 1;

/** Converts a resource to a component. Returns an empty list if it has no health and no other property to expose. */
export function report(
  kind: ComponentKind,
  resource: Resource,
  id = idOf(pathOf(resource) ?? ''),
): (Component & { readonly serial?: string })[] {
  const health = kind === 'drive' ? unitHealthOf(resource) : (healthOf(resource) ?? moduleHealthOf(resource));
  const properties = { ...healthProperty(resource, health), ...kindProperties(kind, resource) };
  if (Object.keys(properties).length === 0) return [];
  const name = textOf(resource, 'DeviceLocator', 'Name', 'Id', 'Model') ?? 'unnamed';
  return [{ kind, name, id, ...omitUndefined({ serial: serialOf(textOf(resource, 'SerialNumber')) }), ...properties }];
}

/** Health by HPE's `DIMMStatus` (HpeMemoryExt). `MapOut` means that the server does not use the module. */
const moduleHealths: Readonly<Record<string, Health>> = {
  Degraded: 'warning',
  ConfigurationError: 'warning',
  DoesNotMatch: 'warning',
  NotSupported: 'warning',
  ExpectedButMissing: 'critical',
  MapOutConfiguration: 'critical',
  MapOutError: 'critical',
};

/** Health of a memory module in an HPE server, where a failed module has no `Status`. */
function moduleHealthOf(module: Resource): Health | undefined {
  const { Hp, Hpe } = objectOf(module, 'Oem');
  const oem = [Hpe, Hp].find(isResource) ?? {};
  return moduleHealths[textOf(oem, 'DIMMStatus') ?? ''];
}

function healthProperty(resource: Resource, health: Health | undefined): Pick<Component, 'health'> {
  if (isAbsent(resource)) return { health: 'absent' };
  if (!health) return {};
  const isPredicted = resource['FailurePredicted'] === true && health === 'ok';
  return { health: isPredicted ? 'warning' : health };
}

/** Additional properties of components of this kind. */
function kindProperties(kind: ComponentKind, resource: Resource): Partial<Component> {
  if (kind === 'nic') return omitUndefined({ isLinkUp: linkStateOf(resource) });
  if (kind === 'firmware') return isInstalled(resource) ? omitUndefined({ version: textOf(resource, 'Version') }) : {};
  if (kind !== 'drive' || isAbsent(resource)) return {};
  const part = describeDrive(resource);
  return omitUndefined({
    lifeLeftRatio: lifeLeftOf(resource),
    part: Object.keys(part).length === 0 ? undefined : part,
  });
}

/** Maximum of "Percentage Used" in NVMe. It is above 100 because drives can be used beyond their rated life. */
const MAX_USED_PERCENT = 255;

/** Returns the remaining life as a ratio; undefined for hard disks and drives whose wear the BMC cannot read. */
function lifeLeftOf(drive: Resource): number | undefined {
  const used = numberOf(drive, 'SSDEnduranceUtilizationPercentage') ?? Number.POSITIVE_INFINITY;
  // iLO 4 returns values above the maximum for some drives.
  const leftFromUsed = used > MAX_USED_PERCENT ? -1 : Math.max(0, 100 - used);
  const left = numberOf(drive, 'PredictedMediaLifeLeftPercent') ?? leftFromUsed;
  // Cisco's BMCs return 0 for hard disks, and Dell's for drives of other manufacturers.
  const dellDisk = objectOf(objectOf(objectOf(drive, 'Oem'), 'Dell'), 'DellPhysicalDisk');
  const isInvalid = left < 0 || (left === 0 && textOf(dellDisk, 'Certified') === 'No');
  return isInvalid || textOf(drive, 'MediaType') === 'HDD' ? undefined : left / 100;
}

/** Dell's list also contains previous and available versions. */
const isInstalled = (firmware: Resource): boolean => !/^(previous|available)-/i.test(textOf(firmware, 'Id') ?? '');

function linkStateOf(port: Resource): boolean | undefined {
  const state = textOf(port, 'LinkStatus')?.toLowerCase().replace(/^link/, '');
  return state === 'up' ? true : state === 'down' || state === 'nolink' ? false : undefined;
}

function describeDrive(drive: Resource): NonNullable<Component['part']> {
  const location = objectOf(objectOf(drive, 'PhysicalLocation'), 'PartLocation');
  const ordinal = numberOf(location, 'LocationOrdinalValue');
  // In the older model, `Location` is a list.
  const olderLocation = textOf(drive, 'Location') ?? textOf(listOf(drive, 'Location')[0] ?? {}, 'Info');
  return omitUndefined({
    slot: textOf(location, 'ServiceLabel') ?? (ordinal === undefined ? olderLocation : String(ordinal)),
    model: textOf(drive, 'Model'),
    serial: textOf(drive, 'SerialNumber'),
    media: textOf(drive, 'MediaType'),
  });
}
