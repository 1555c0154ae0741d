import { isAscii } from 'node:buffer';
import { yieldIfNeeded } from '../../../engine/event-loop.ts';
import { MAX_LINES, requireAtMost } from '../../../engine/size-limits.ts';
import { wantedSections } from './sections.ts';

export interface Sample {
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

/** Samples by the name of their metric family. A family without samples has no entry. */
export type Samples = ReadonlyMap<string, readonly Sample[]>;

/** Yields to the event loop after this many lines: parsing the metrics of a large cluster takes hundreds of ms. */
const LINES_PER_YIELD = 1024;

/** Name, labels and value. Label values can contain braces and spaces. */
const samplePattern = /^([^\s{#][^\s{]*)(?=[\s{])(\{.*\})?\s*(\S+)/s;
const labelPattern = /\s*([^=\s]+)="((?:[^"\\]|\\.)*)",?/gsy;

/**
 * Reads the samples of selected families from the Prometheus text format. Ignores invalid lines. Also ignores HELP and
 * TYPE lines, because managers repeat them with wrong types. The samples of a family need not be adjacent.
 * https://prometheus.io/docs/instrumenting/exposition_formats/#text-format-details
 * @throws SourceError `too_large`
 */
export async function parseSamples(body: Buffer, isWanted: (family: string) => boolean): Promise<Samples> {
  const families = new Map<string, Sample[]>();
  // The text is usually ASCII, and `latin1` decodes twice as fast.
  const encoding = isAscii(body) ? 'latin1' : 'utf8';
  const readLine = createLineReader();
  let lineCount = 0;
  for (const { start, end } of wantedSections(body, isWanted)) {
    const lines = body.toString(encoding, start, end).split('\n', MAX_LINES + 1);
    lineCount += lines.length;
    requireAtMost(lineCount, MAX_LINES, 'lines that rackwatch needs');
    for (const [i, line] of lines.entries()) {
      if (i % LINES_PER_YIELD === 0) await yieldIfNeeded();
      const [family, sample] = readLine(line);
      if (!sample || !isWanted(family)) continue;
      const samples = families.get(family);
      if (samples) samples.push(sample);
      else families.set(family, [sample]);
    }
  }
  return families;
}

/** Many families have the same label sets, so the reader caches the parsed labels. */
function createLineReader(): (line: string) => readonly [family: string, sample?: Sample] {
  const parsedLabels = new Map<string, Sample['labels'] | undefined>();
  return (line) => {
    const [, family = '', labelText = '{}', valueText = ''] = samplePattern.exec(line) ?? [];
    const value = Number(valueText.replace(/Inf$/, 'Infinity'));
    if (family === '' || (Number.isNaN(value) && valueText !== 'NaN')) return [family];
    if (!parsedLabels.has(labelText)) parsedLabels.set(labelText, parseLabels(labelText));
    const labels = parsedLabels.get(labelText);
    return labels ? [family, { labels, value }] : [family];
  };
}

/** Parses `{label="value",…}`; undefined if it is malformed. */
function parseLabels(text: string): Sample['labels'] | undefined {
  const labels: Record<string, string> = {};
  const rest = text.slice(1, -1).replace(labelPattern, (_, name: string, value: string) => {
    labels[name] = value.replace(/\\(.)/gs, (_escape, escaped) => (escaped === 'n' ? '\n' : escaped));
    return '';
  });
  return rest.trim() === '' ? labels : undefined;
}

export function mergeSamples(sampleSets: readonly Samples[]): Samples {
  const merged = new Map<string, readonly Sample[]>();
  for (const sampleSet of sampleSets) {
    for (const [family, samples] of sampleSet) merged.set(family, merged.get(family)?.concat(samples) ?? samples);
  }
  return merged;
}
