import type { z } from 'zod';

/** The keys that a schema allows at a path of the file. Empty if it allows any key or expects no mapping. */
export function keysAt(schema: unknown, path: readonly string[]): readonly string[] {
  let schemas = unwrap(schema as z.core.$ZodTypes);
  for (const step of path) schemas = schemas.flatMap((parent) => stepInto(parent, step));
  return schemas.flatMap(({ _zod: { def } }) => (def.type === 'object' ? Object.keys(def.shape) : []));
}

/** Removes wrappers such as `optional` and `default`, and splits a union into its options. */
export function unwrap(schema: z.core.$ZodTypes): readonly z.core.$ZodTypes[] {
  const { def } = schema._zod;
  if (def.type === 'lazy') return unwrap((schema as z.core.$ZodLazy)._zod.innerType as z.core.$ZodTypes);
  if ('innerType' in def) return unwrap(def.innerType as z.core.$ZodTypes);
  if (def.type === 'pipe') return unwrap(def.in as z.core.$ZodTypes);
  if (def.type === 'union') return def.options.flatMap((option) => unwrap(option as z.core.$ZodTypes));
  return [schema];
}

export function stepInto(schema: z.core.$ZodTypes, step: string): readonly z.core.$ZodTypes[] {
  const { def } = schema._zod;
  if (def.type === 'array') return unwrap(def.element as z.core.$ZodTypes);
  if (def.type === 'record') return unwrap(def.valueType as z.core.$ZodTypes);
  if (def.type !== 'object' || !Object.hasOwn(def.shape, step)) return [];
  return unwrap(def.shape[step] as z.core.$ZodTypes);
}
