import { readFileSync } from 'node:fs';
import { root } from './generated-files.ts';

/** The first YAML block in a source's README. @throws if there is none before the first section */
export function readExample(source: string): string {
  const file = `docs/systems/${source}.md`;
  const [introduction = ''] = readFileSync(root + file, 'utf8').split(/^## /m);
  const [, example] = /^```yaml\n(.*?)^```$/ms.exec(introduction) ?? [];
  if (example === undefined) throw new Error(`${file} must start with a YAML example`);
  return example;
}

/** Replaces each YAML block that configures a source with the example from that source's README. */
export const withExamples = (page: string): string =>
  page.replaceAll(/(?<=^```yaml\n)sources:\n {2}(\w+):\n.*?(?=^```$)/gms, (_block, source: string) =>
    readExample(source),
  );
