import { MAX_NAME_LENGTH } from '../clean-text.ts';
import type { Metric } from '../metric.ts';

const SPACE = 0x20;
const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const OPENING_BRACE = 0x7b;
const CLOSING_BRACE = 0x7d;
const TILDE = 0x7e;

export const viewOf = ({ buffer, byteOffset, length }: Uint8Array): DataView =>
  new DataView(buffer, byteOffset, length);

/** Faster than Buffer.copy for a few bytes. Returns the end of the copy. */
export function copy(from: DataView, start: number, end: number, to: DataView, toStart: number): number {
  let at = toStart;
  let i = start;
  for (; i + 4 <= end; i += 4, at += 4) to.setUint32(at, from.getUint32(i, true), true);
  for (; i < end; i++) to.setUint8(at++, from.getUint8(i));
  return at;
}

/** Returns the end of the text in `to`, or -1 if a character is not printable ASCII or needs escaping. */
export function writePlain(text: string, to: DataView, start: number): number {
  const { length } = text;
  for (let i = 0; i < length; i++) {
    const code = text.charCodeAt(i);
    if (code < SPACE || code > TILDE || code === QUOTE || code === BACKSLASH) return -1;
    to.setUint8(start + i, code);
  }
  return start + length;
}

/** The name of a metric, followed by `,LABEL="` for each of its labels. */
const encodedNames = new WeakMap<Metric, DataView>();

function encodeNames(metric: Metric): DataView {
  const text = metric.name + metric.labels.map((label) => `,${label}="`).join('');
  const names = viewOf(new TextEncoder().encode(text));
  encodedNames.set(metric, names);
  return names;
}

/**
 * Writes what `renderSeries` returns, and returns its end. Returns -1 if `writePlain` rejects a label value, or if the
 * labels do not fit before `limit`. The name must fit.
 */
export function writePlainSeries<L extends string>(
  metric: Metric<L>,
  labels: Readonly<Record<L, string>>,
  to: DataView,
  start: number,
  limit: number,
): number {
  const names = encodedNames.get(metric) ?? encodeNames(metric);
  let namesEnd = metric.name.length;
  const labelsStart = copy(names, 0, namesEnd, to, start);
  let at = labelsStart;
  for (const label of metric.labels) {
    const namesStart = namesEnd;
    namesEnd += label.length + 3;
    const value = labels[label];
    if (!value) continue;
    // A server can send a number where the type promises a string.
    if (typeof value !== 'string' || at + label.length + value.length + 5 > limit) return -1;
    if (value.length > MAX_NAME_LENGTH) return -1;
    at = writePlain(value, to, copy(names, namesStart, namesEnd, to, at));
    if (at < 0) return -1;
    to.setUint8(at++, QUOTE);
  }
  if (at === labelsStart) return at;
  to.setUint8(labelsStart, OPENING_BRACE);
  to.setUint8(at, CLOSING_BRACE);
  return at + 1;
}
