import { escapeLabelValue } from './family-text.ts';

/** A parsed sample line. Label values are escaped as in the text format. */
export interface TextSample {
  readonly name: string;
  readonly labels: ReadonlyMap<string, string>;
  readonly value: string;
}

const startOfSample = /^[ \t]*([a-zA-Z_:][a-zA-Z0-9_:]*)[ \t]*(\{?)/;
const labelPairSource = String.raw`[ \t]*([a-zA-Z_][a-zA-Z0-9_]*)[ \t]*=[ \t]*"([^"\\]*(?:\\["\\n][^"\\]*)*)"[ \t]*`;
const labelPair = new RegExp(`${labelPairSource}(,?)`, 'y');
const endOfLabels = /[ \t]*\}/y;
const valueAndTimestamp = /^[ \t]*([^ \t#{}]+)(?:[ \t]+[-+0-9.eE]+)?[ \t]*(#.*)?$/s;
const exemplar = new RegExp(
  String.raw`^#[ \t]*\{(?:${labelPairSource}(?:,|(?=\})))*[ \t]*\}[ \t]*[^ \t]+(?:[ \t]+[^ \t]+)?$`,
);
const decimal = /^[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?$/i;
const infinity = /^([-+]?)inf(?:inity)?$/i;
const notANumber = /^[-+]?nan$/i;

/**
 * Parses a sample line, and drops its timestamp and exemplar. Some releases of LXD do not escape label values, so an
 * invalid line is parsed again as unescaped. A label value then ends at `",name="`, or at the last `"}` of the line.
 * Returns undefined for an invalid line or a duplicate label.
 * https://prometheus.io/docs/instrumenting/exposition_formats/#text-format-details
 * https://prometheus.io/docs/specs/om/open_metrics_spec/#text-format
 */
export function parseSample(line: string): TextSample | undefined {
  const start = startOfSample.exec(line);
  if (!start) return undefined;
  const [{ length }, name, brace] = start as unknown as [string, string, string];
  if (brace === '') {
    const value = /[ \t]$/.test(start[0]) ? parseValue(line.slice(length)) : undefined;
    return value === undefined ? undefined : { name, labels: new Map(), value };
  }
  const parsed = parseEscaped(line, length) ?? parseUnescaped(line, length);
  return parsed && { name, ...parsed };
}

type LabelsAndValue = Omit<TextSample, 'name'>;

function parseEscaped(line: string, from: number): LabelsAndValue | undefined {
  const labels = new Map<string, string>();
  let at = from;
  for (let hasMore = true; hasMore;) {
    labelPair.lastIndex = at;
    const match = labelPair.exec(line) as unknown as [string, string, string, string] | null;
    if (!match) break;
    const [{ length }, name, value, comma] = match;
    if (!addLabel(labels, name, value)) return undefined;
    at += length;
    hasMore = comma !== '';
  }
  endOfLabels.lastIndex = at;
  if (!endOfLabels.test(line)) return undefined;
  const value = parseValue(line.slice(endOfLabels.lastIndex));
  return value === undefined ? undefined : { labels, value };
}

function parseUnescaped(line: string, from: number): LabelsAndValue | undefined {
  const closingBrace = line.lastIndexOf('}');
  const value = closingBrace < from ? undefined : parseValue(line.slice(closingBrace + 1));
  const labelsMatch = /^([a-zA-Z_][a-zA-Z0-9_]*)="(.*)"$/s.exec(line.slice(from, Math.max(from, closingBrace)));
  if (value === undefined || !labelsMatch) return undefined;
  const [firstValue = '', ...namesAndValues] = (labelsMatch[2] as string).split(/",([a-zA-Z_][a-zA-Z0-9_]*)="/);
  const labels = new Map<string, string>();
  let valid = addLabel(labels, labelsMatch[1] as string, escapeLabelValue(firstValue));
  for (let i = 0; i < namesAndValues.length; i += 2) {
    valid &&= addLabel(labels, namesAndValues[i] as string, escapeLabelValue(namesAndValues[i + 1] as string));
  }
  if (!valid) return undefined;
  return { labels, value };
}

function addLabel(labels: Map<string, string>, name: string, value: string): boolean {
  if (labels.has(name) || name === '__name__') return false;
  labels.set(name, value);
  return true;
}

/** @param rest everything after the labels */
function parseValue(rest: string): string | undefined {
  const [, value = '', tail] = valueAndTimestamp.exec(rest) ?? [];
  if (tail !== undefined && !exemplar.test(tail.trimEnd())) return undefined;
  // Prometheus uses Go's ParseFloat, which rejects numbers out of range.
  if (decimal.test(value)) return Number.isFinite(Number(value)) ? value : undefined;
  if (notANumber.test(value)) return 'NaN';
  const sign = infinity.exec(value)?.[1];
  return sign === undefined ? undefined : `${sign || '+'}Inf`;
}
