import type { Component, ComponentHealth } from './hardware.ts';

/** A component in one of the BMC's lists. */
export interface ListedComponent extends Component {
  readonly serial?: string | undefined;
  /** Whether it comes from SimpleStorage, which duplicates the newer Storage without serial numbers. */
  readonly isSimpleStorage: boolean;
  /** Path of its resource. */
  readonly path: string;
}

/**
 * Merges duplicates, because BMCs list drives and cards below chassis, system and storage. Keeps the entry with the
 * most fields, and gives it the worst health of all. Two entries of one list are never merged just for equal serials.
 */
export function mergeDuplicates(all: readonly ListedComponent[]): Component[] {
  const groups: ListedComponent[][] = [];
  for (const component of all) {
    const group = groups.find((entries) => entries.every((entry) => isSamePart(component, entry)));
    if (group) group.push(component);
    else groups.push([component]);
  }
  // SimpleStorage also lists the backplane as a drive, so its healthy entries are dropped if Storage covers them.
  const isInNewerStorage = (component: ListedComponent) => {
    const storage = component.kind === 'controller' ? component.id : listIdOf(component);
    return all.some(({ id, isSimpleStorage }) => !isSimpleStorage && id.startsWith(`${storage}.`));
  };
  const isRelevant = (component: ListedComponent) =>
    !component.isSimpleStorage || isUnhealthy(component) || !isInNewerStorage(component);
  return groups.filter((group) => group.some(isRelevant)).map(merge);
}

function isSamePart(a: ListedComponent, b: ListedComponent): boolean {
  if (a.kind !== b.kind || a.kind === 'firmware' || a.path === b.path) return false;
  if (a.isSimpleStorage !== b.isSimpleStorage) return a.name === b.name;
  const hasSameId = a.id === b.id && a.name === b.name;
  if (a.serial !== undefined && b.serial !== undefined)
    return a.serial === b.serial && (hasSameId || listIdOf(a) !== listIdOf(b));
  // A faulty drive can lack its serial number in one of the lists.
  const [slot, otherSlot] = [a.part?.slot, b.part?.slot];
  if (hasSameId) return slot === undefined || otherSlot === undefined || slot === otherSlot;
  const isSameBay = slot !== undefined && slot === otherSlot && a.name === b.name && a.part?.model === b.part?.model;
  // Two storage subsystems can use the same bay numbers, so only a chassis entry can duplicate a storage entry.
  return isSameBay && isInChassis(a) !== isInChassis(b);
}

const isInChassis = ({ path }: ListedComponent): boolean => path.includes('/chassis/');

const listIdOf = ({ id }: ListedComponent): string => id.slice(0, Math.max(0, id.lastIndexOf('.')));

export const isUnhealthy = ({ health }: Component): boolean => health === 'warning' || health === 'critical';

function merge(group: readonly ListedComponent[]): Component {
  const [best, ...others] = group.toSorted((a, b) => completenessOf(b) - completenessOf(a)) as [
    ListedComponent,
    ...ListedComponent[],
  ];
  const { isSimpleStorage, path, serial, ...component } = best;
  if (others.length === 0) return component;
  const health = healthsWorstFirst.find((candidate) => group.some((entry) => entry.health === candidate));
  const aliases = others.flatMap(({ id, name }) => (id === best.id && name === best.name ? [] : [{ id, name }]));
  return { ...component, ...(health ? { health } : {}), ...(aliases.length > 0 ? { aliases } : {}) };
}

const healthsWorstFirst: readonly ComponentHealth[] = ['critical', 'warning', 'ok', 'absent'];

/** Counts the fields and prefers the newer Storage. Ignores the health, so that a fault does not change the result. */
const completenessOf = ({ health: _, ...component }: ListedComponent): number =>
  (component.isSimpleStorage ? 0 : 100) + Object.keys(component).length + Object.keys(component.part ?? {}).length;

/** Returns the serial number, or undefined for placeholders such as `N/A`. */
export const serialOf = (text: string | undefined): string | undefined =>
  text === undefined || /^(n\/?a|none|unknown|not (available|specified)|to be filled.*|[0\W]*)$/i.test(text.trim())
    ? undefined
    : text.trim();
