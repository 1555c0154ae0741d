import { parseSample } from './regroup-sample.ts';

export interface Sample {
  readonly labels: ReadonlyMap<string, string>;
  readonly value: number;
}

/**
 * Returns the samples between the `# TYPE` line of the family and the next comment. A guest can inject
 * lines through names that it controls, such as disk names. If there are two `# TYPE` lines, one of them is injected,
 * and the family is ignored.
 */
export function readFamily(text: Buffer, family: string): readonly Sample[] {
  const samples: Sample[] = [];
  const typeLine = `# TYPE ${family} `;
  const typeLineIndex = text.indexOf(typeLine);
  if (typeLineIndex < 0 || text.includes(typeLine, typeLineIndex + 1)) return samples;
  let position = text.indexOf('\n', typeLineIndex) + 1 || text.length;
  while (position < text.length) {
    const lineFeed = text.indexOf('\n', position);
    const end = lineFeed < 0 ? text.length : lineFeed;
    const line = text.toString('utf8', position, end);
    position = end + 1;
    if (line.startsWith('#')) break;
    const sample = line.startsWith(family) ? parseSample(line.trimEnd()) : undefined;
    const value = Number(sample?.value);
    // Negative values can appear as unsigned numbers above 2^63.
    if (sample?.name === family && value >= 0 && value < 2 ** 63) samples.push({ labels: sample.labels, value });
  }
  return samples;
}
