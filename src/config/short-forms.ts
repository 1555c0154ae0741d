import type { z } from 'zod';
import { stepInto, unwrap } from './schema-paths.ts';

/** Booleans of YAML 1.1, which Prometheus and Ansible read. In YAML 1.2 they are text. */
const booleans = new Map(Object.entries({ yes: true, on: true, no: false, off: false }));

/** Reads `yes` as true where the schema allows a boolean, and a single value as a list where it requires one. */
export const expandShortForms = (schema: z.ZodType, value: unknown): unknown =>
  expand(unwrap(schema as unknown as z.core.$ZodTypes), value);

/** @param schemas the alternatives for the value */
function expand(schemas: readonly z.core.$ZodTypes[], value: unknown): unknown {
  if (value === null || value === '' || schemas.length === 0) return value;
  const below = (step: string) => schemas.flatMap((parent) => stepInto(parent, step));
  if (Array.isArray(value)) return value.map((item) => expand(below('0'), item));
  if (typeof value === 'object')
    return Object.fromEntries(Object.entries(value).map(([key, child]) => [key, expand(below(key), child)]));
  const asBoolean = booleans.get(String(value).toLowerCase());
  if (schemas.some(isBoolean)) return asBoolean ?? value;
  const isList = schemas.every(({ _zod: { def } }) => def.type === 'array');
  const hasPlainItems = below('0').some(({ _zod: { def } }) => def.type !== 'object');
  // `exclude_projects: no` does not mean the project "no".
  return isList && hasPlainItems && asBoolean === undefined && typeof value !== 'boolean' ? [value] : value;
}

const isBoolean = ({ _zod: { def } }: z.core.$ZodTypes): boolean =>
  def.type === 'boolean' || (def.type === 'literal' && def.values.some((value) => typeof value === 'boolean'));
