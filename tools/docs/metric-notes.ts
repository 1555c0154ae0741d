import { readFileSync } from 'node:fs';
import { matchesGlob } from 'node:path';
import { parse } from 'yaml';

/** By the name of a metric, which may have a `*`. */
export const metricNotes: Readonly<Record<string, string>> = parse(
  readFileSync(new URL('metric-notes.yaml', import.meta.url), 'utf8'),
);

const patterns = Object.keys(metricNotes).filter((key) => key.includes('*'));

/** The key in `metricNotes` that can have the note of this metric. */
export const noteKeyOf = (name: string): string =>
  patterns.find((pattern) => matchesGlob(name, pattern)) ?? name.replace(/^incus_/, 'lxd_');
