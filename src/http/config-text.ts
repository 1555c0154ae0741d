import { stringify } from 'yaml';
import type { z } from 'zod';
import type { App } from '../app.ts';
import { durationText } from '../config/duration.ts';
import { stepInto, unwrap } from '../config/schema-paths.ts';
import { prometheusDuration } from '../engine/units.ts';

const durationSchemas = new Set(unwrap(durationText.in));

/** `prometheusDuration` would round up to seconds, and is empty for 0. */
const formatSetting = (ms: number): string => (ms % 1000 === 0 ? prometheusDuration(ms) || '0s' : `${ms}ms`);

/** The loaded configuration has durations in milliseconds, and only its schema tells them from other numbers. */
function withUnits(value: unknown, schemas: readonly z.core.$ZodTypes[]): unknown {
  if (typeof value === 'number')
    return schemas.some((schema) => durationSchemas.has(schema)) ? formatSetting(value) : value;
  if (typeof value !== 'object' || value === null) return value;
  const convert = (child: unknown, key: string) => {
    const childSchemas = schemas.flatMap((schema) => stepInto(schema, key));
    return withUnits(child, childSchemas);
  };
  if (Array.isArray(value)) return value.map((item, index) => convert(item, String(index)));
  return Object.fromEntries(Object.entries(value).map(([key, child]) => [key, convert(child, key)]));
}

/** The configuration in effect, as YAML. */
export function renderConfig({ config, configSchema }: App): string {
  // Converting to JSON and back replaces each Secret with "<secret>".
  const redacted: unknown = JSON.parse(JSON.stringify({ ...config, file: undefined }));
  return stringify(withUnits(redacted, unwrap(configSchema)));
}
