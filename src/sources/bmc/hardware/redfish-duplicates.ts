import type { Component, ComponentHealth } from './hardware.ts';

/** A component as it appears in one Redfish collection or array. A BMC can list the same component several times. */
export interface ListedComponent extends Component {
  readonly serial?: string | undefined;
  /** Whether it comes from SimpleStorage, which duplicates the newer Storage without serial numbers. */
  readonly isSimpleStorage: boolean;
  /** Path of its resource. */
  readonly path: string;
}

/**
 * Merges duplicates, because BMCs list drives and cards below chassis, system and storage. Keeps the entry with the
 * most fields and gives it the worst health of the group. Within one list, equal serial numbers are not sufficient.
 */
export function mergeDuplicates(components: readonly ListedComponent[]): Component[] {
  const groups: ListedComponent[][] = [];
  for (const component of components) {
    const group = groups.find((entries) => entries.every((entry) => isSameComponent(component, entry)));
    if (group) group.push(component);
    else groups.push([component]);
  }
  // SimpleStorage lists the backplane as a drive. Its healthy entries are dropped if Storage has the same subsystem.
  const isInNewerStorage = (component: ListedComponent) => {
    const storageId = component.kind === 'controller' ? component.id : parentIdOf(component);
    return components.some(
      ({ id, isSimpleStorage, kind }) =>
        !isSimpleStorage && storageKinds.includes(kind) && id.startsWith(`${storageId}.`),
    );
  };
  const isRelevant = (component: ListedComponent) =>
    !component.isSimpleStorage || isUnhealthy(component) || !isInNewerStorage(component);
  return groups.filter((group) => group.some(isRelevant)).map(merge);
}

function isSameComponent(a: ListedComponent, b: ListedComponent): boolean {
  if (a.kind !== b.kind || a.kind === 'firmware' || a.path === b.path) return false;
  if (a.isSimpleStorage !== b.isSimpleStorage) return a.name === b.name;
  const hasSameId = a.id === b.id && a.name === b.name;
  if (a.serial !== undefined && b.serial !== undefined)
    return a.serial === b.serial && (hasSameId || parentIdOf(a) !== parentIdOf(b));
  // A faulty drive can lack its serial number in one of the lists.
  const [slot, otherSlot] = [a.details?.slot, b.details?.slot];
  if (hasSameId) return slot === undefined || otherSlot === undefined || slot === otherSlot;
  const isSameBay =
    slot !== undefined && slot === otherSlot && a.name === b.name && a.details?.model === b.details?.model;
  // Two storage subsystems can use the same bay numbers, so only a chassis entry can duplicate a storage entry.
  return isSameBay && isInChassis(a) !== isInChassis(b);
}

const isInChassis = ({ path }: ListedComponent): boolean => path.includes('/chassis/');

const parentIdOf = ({ id }: ListedComponent): string => id.slice(0, Math.max(0, id.lastIndexOf('.')));

export const isUnhealthy = ({ health }: Component): boolean => health === 'warning' || health === 'critical';

function merge(group: readonly ListedComponent[]): Component {
  const [primary, ...others] = group.toSorted((a, b) => completenessOf(b) - completenessOf(a)) as [
    ListedComponent,
    ...ListedComponent[],
  ];
  const { isSimpleStorage, path, serial, ...component } = primary;
  if (others.length === 0) return component;
  const health = healthsWorstFirst.find((candidate) => group.some((entry) => entry.health === candidate));
  const aliases = others.flatMap(({ id, name }) => (id === primary.id && name === primary.name ? [] : [{ id, name }]));
  return { ...component, ...(health ? { health } : {}), ...(aliases.length > 0 ? { aliases } : {}) };
}

const healthsWorstFirst: readonly ComponentHealth[] = ['critical', 'warning', 'ok', 'absent'];

/** Number of fields, plus 100 unless from SimpleStorage. Ignores `health`, so that a fault does not change the id. */
const completenessOf = ({
  health,
  drive,
  partIds,
  place,
  hasUnlistedNamesakes,
  ...component
}: ListedComponent): number =>
  (component.isSimpleStorage ? 0 : 100) + Object.keys(component).length + Object.keys(component.details ?? {}).length;

/** A fault of a kind can explain those of the later kinds. */
const storageKinds: readonly Component['kind'][] = ['drive', 'volume', 'battery', 'controller'];

/** Whether a fault of `part` explains that of a controller or volume. */
export function isPartOf(whole: Component, part: Pick<Component, 'aliases' | 'id' | 'kind'>): boolean {
  const isSummary = whole.listedFor === 'health' || whole.listedFor === 'rollup';
  const kinds = isSummary ? storageKinds : storageKinds.slice(0, storageKinds.indexOf(whole.kind));
  const isBelow = ({ id }: { readonly id: string }) => whole.partIds?.some((start) => `${id}.`.startsWith(`${start}.`));
  return part !== whole && kinds.includes(part.kind) && [part, ...(part.aliases ?? [])].some(isBelow);
}

export const withoutExplainedRollups = (components: readonly Component[]): Component[] =>
  components.filter(
    (whole) => whole.listedFor !== 'rollup' || !components.some((part) => isUnhealthy(part) && isPartOf(whole, part)),
  );
