import { unescape as percentDecode } from 'node:querystring';
import { type JsonObject, objectIn } from '../json.ts';

/** An unvalidated resource: any property can be missing or have another type. */
export type Resource = JsonObject;

/** Also accepts numeric strings. */
export const numberOf = (resource: Resource, key: string): number | undefined => {
  const value = resource[key];
  const number = typeof value === 'string' && /^-?\d+(\.\d+)?$/.test(value.trim()) ? Number(value) : value;
  return typeof number === 'number' && Number.isFinite(number) ? number : undefined;
};

/** Returns the first of these properties that is a non-empty string, trimmed. */
export const textOf = (resource: Resource, ...keys: string[]): string | undefined => {
  for (const key of keys) {
    const value = resource[key];
    if (typeof value === 'string' && value.trim() !== '') return value.trim();
  }
  return undefined;
};

/** Returns the path that the link in property `key` points to (DSP0266 §9.6). */
export const linkOf = (resource: Resource, key: string): string | undefined => pathOf(objectIn(resource, key));

export const pathOf = (resource: Resource): string | undefined => textOf(resource, '@odata.id');

/** Normalizes a path for comparisons, because links to one resource can differ in case and in a trailing slash. */
export const pathKeyOf = (path = ''): string => path.toLowerCase().replace(/\/+$/, '');

/** The label or bay number of a part on the chassis. `LocationOrdinalValue` is not one, because it can count from 0. */
export function placeOf(resource: Resource): string | undefined {
  const location = objectIn(objectIn(resource, 'Location'), 'PartLocation');
  const oem = objectIn(resource, 'Oem');
  const bayNumber = numberOf(objectIn(oem, 'Hpe'), 'BayNumber') ?? numberOf(objectIn(oem, 'Hp'), 'BayNumber');
  return bayNumber?.toString() ?? textOf(location, 'ServiceLabel') ?? textOf(resource, 'Socket');
}

/** Like `pathKeyOf`, for a link to an entry within a resource. HPE omits the slash after `#`. */
export const entryKeyOf = (path: string): string => pathKeyOf(path).replace(/\/?#\/?/, '#');

/** From best to worst (DSP2046, Resource.Health), in lower case. */
export const healths = ['ok', 'warning', 'critical'] as const;
export type Health = (typeof healths)[number];

/**
 * Returns the worse of a resource's `Health` and `HealthRollup`; undefined if the BMC reports neither, or only unknown
 * values.
 */
export function healthOf(resource: Resource): Health | undefined {
  const status = objectIn(resource, 'Status');
  // iLO 4 spells it `HealthRollUp`.
  const indexes = ['Health', 'HealthRollup', 'HealthRollUp'].map((key) =>
    healths.indexOf(textOf(status, key)?.toLowerCase() as Health),
  );
  return healths[Math.max(...indexes)];
}

const stateOf = (resource: Resource): string => textOf(objectIn(resource, 'Status'), 'State')?.toLowerCase() ?? '';

/** Whether the component is missing. Boards return a temperature of 0 °C for missing DIMMs. */
export const isAbsent = (resource: Resource): boolean => stateOf(resource) === 'absent';

/** Whether the component is missing or disabled, so that its readings are invalid. */
export const isInactive = (resource: Resource): boolean =>
  ['absent', 'disabled', 'unavailableoffline', 'standbyoffline'].includes(stateOf(resource));

/** Like `healthOf`, but never `ok` for an inactive drive, fan or power supply, which must not count as working. */
export const unitHealthOf = (unit: Resource): Health | undefined => {
  const health = healthOf(unit);
  return health === 'ok' && isInactive(unit) ? undefined : health;
};

export const isOffline = (resource: Resource): boolean => stateOf(resource) === 'unavailableoffline';

/**
 * Derives a short, stable id from a path by omitting the names of collections: `1.A.0` for
 * /redfish/v1/Systems/1/Storage/A/Drives/0. The fragment and query of the path are ignored.
 */
export function idOf(path: string): string {
  const segments = path
    .replace(/[?#].*$/, '')
    .split('/')
    .filter((segment) => segment !== '')
    .map((segment) => percentDecode(segment));
  const ids: string[] = [];
  for (let index = 2; index < segments.length; index++) {
    if (singletons.includes(segments[index] as string)) continue;
    const id = segments[++index];
    if (id !== undefined) ids.push(id);
  }
  return (ids.length > 0 ? ids : segments).join('.');
}

/** Path segments that are single resources instead of collections. */
const singletons = ['PowerSubsystem', 'SmartStorage', 'ThermalSubsystem', 'UpdateService'];
