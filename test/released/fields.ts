import { INTERFACE, linesOf } from './releases.ts';
import { isAnnounced } from './upgrade-steps.ts';

/** Objects whose keys are data, such as titles of dashboards. */
const MAPS = /\.panels$/;

/** Lists each field of a JSON value with its type, such as `.parts[].findings[].sinceMs: number`. */
export function listFields(value: unknown, path = '', fields = new Set<string>()): ReadonlySet<string> {
  fields.add(path);
  // Null means unknown, which says nothing about the type.
  if (value !== null) fields.add(`${path}: ${Array.isArray(value) ? 'array' : typeof value}`);
  if (Array.isArray(value)) for (const item of value) listFields(item, `${path}[]`, fields);
  else if (typeof value === 'object' && value !== null)
    for (const [key, item] of Object.entries(value)) listFields(item, `${path}.${MAPS.test(path) ? '*' : key}`, fields);
  return fields;
}

/** The fields of a recording in `interface/fields/` that are gone or have another type, although no upgrade step names them. */
export const listLostFields = (recording: string, current: ReadonlySet<string>): readonly string[] =>
  linesOf(INTERFACE, `fields/${recording}.txt`).filter(
    (field) =>
      !current.has(field) && !isAnnounced(field.replace(/: .*/, '')) && !isAnnounced(field.replace(/\[\].*/, '')),
  );
