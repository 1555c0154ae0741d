import type { Snapshot } from '../engine/snapshot.ts';
import type { TargetView } from '../engine/target.ts';

export type Texts = Pick<Snapshot, 'texts'>;

/** @param labels values of the requested labels, empty if absent. The array is reused for the next sample. */
type Visit = (labels: readonly string[], value: number) => void;

/**
 * Visits the finite samples of one family of a snapshot. Other families are not touched.
 * @param family name of the family, or of a summary with the suffix `_sum` or `_count`
 */
export function forEachSample({ texts }: Texts, family: string, labelNames: readonly string[], visit: Visit): void {
  const labels = labelNames.map(() => '');
  const summary = family.replace(/_(sum|count)$/, '');
  for (const families of texts)
    for (const chunk of (families.get(family) ?? families.get(summary))?.chunks ?? [])
      visitLines(chunk.toString(), family, labelNames, labels, visit);
}

/** Returns `forEachSample` for all targets that are up. */
export function samplesOf(views: readonly TargetView[], select = (snapshot?: Snapshot) => snapshot?.texts ?? []) {
  const texts = views.filter(({ up }) => up).flatMap(({ snapshot }) => select(snapshot));
  return (family: string, labelNames: readonly string[], visit: Visit) =>
    forEachSample({ texts }, family, labelNames, visit);
}

function visitLines(text: string, name: string, labelNames: readonly string[], labels: string[], visit: Visit): void {
  for (let start = 0, end = text.indexOf('\n'); end >= 0; start = end + 1, end = text.indexOf('\n', start)) {
    const afterName = start + name.length;
    if (!text.startsWith(name, start) || (text[afterName] !== '{' && text[afterName] !== ' ')) continue;
    const space = text.lastIndexOf(' ', end);
    const value = Number(text.slice(space + 1, end));
    readLabels(text, afterName + 1, space - 1, labelNames, labels);
    if (Number.isFinite(value)) visit(labels, value);
  }
}

/** Reads `a="1",b="2"` between two positions. The text is rackwatch's own output, so it is well-formed. */
function readLabels(text: string, from: number, to: number, names: readonly string[], values: string[]): void {
  values.fill('');
  for (let at = from; at < to;) {
    const equals = text.indexOf('=', at);
    const quote = findClosingQuote(text, equals + 2);
    if (equals < 0 || quote < 0) return;
    for (let i = 0; i < names.length; i++) {
      const name = names[i] as string;
      if (name.length === equals - at && text.startsWith(name, at))
        values[i] = unescaped(text.slice(equals + 2, quote));
    }
    at = quote + 2;
  }
}

function findClosingQuote(text: string, from: number): number {
  for (let quote = text.indexOf('"', from); quote >= 0; quote = text.indexOf('"', quote + 1)) {
    let backslashes = 0;
    while (text[quote - backslashes - 1] === '\\') backslashes++;
    if (backslashes % 2 === 0) return quote;
  }
  return -1;
}

const unescaped = (value: string): string =>
  value.includes('\\') ? value.replaceAll(/\\(.)/g, (_, next: string) => (next === 'n' ? '\n' : next)) : value;

export interface Sample<L extends string> {
  readonly labels: Readonly<Record<L, string>>;
  readonly value: number;
}

/** For small families. */
export function listSamples<const L extends string>(snapshot: Texts, family: string, names: readonly L[]): Sample<L>[] {
  const samples: Sample<L>[] = [];
  forEachSample(snapshot, family, names, (values, value) => {
    const labels = {} as Record<L, string>;
    for (const [i, name] of names.entries()) labels[name] = values[i] as string;
    samples.push({ labels, value });
  });
  return samples;
}

export interface Sum {
  total: number;
  /** Number of summands. */
  parts: number;
}

/** @param keyOf returns undefined to ignore a sample */
export function sumSamples(
  snapshot: Texts,
  family: string,
  labelNames: readonly string[],
  keyOf: (labels: readonly string[]) => string | undefined,
): ReadonlyMap<string, Sum> {
  const sums = new Map<string, Sum>();
  forEachSample(snapshot, family, labelNames, (labels, value) => {
    const key = keyOf(labels);
    if (key === undefined) return;
    const sum = sums.get(key);
    if (!sum) return void sums.set(key, { total: value, parts: 1 });
    sum.total += value;
    sum.parts++;
  });
  return sums;
}
