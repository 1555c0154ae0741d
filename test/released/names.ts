import { globSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

// These lists are read in the same way from a release and from this checkout.

/** Name, type and labels of each metric in the generated references. */
export function listMetrics(tree: string): readonly (readonly string[])[] {
  const metrics: string[][] = [];
  for (const file of globSync('docs/reference/metrics/*.md', { cwd: tree })) {
    const page = readFileSync(join(tree, file), 'utf8');
    for (const [, name = '', type = '', labels = ''] of page.matchAll(/^\| `(\w+)` \| (\w+) \| ([^|]*) \|/gm))
      metrics.push([name, type, ...(labels.match(/\w+(?=`)/g) ?? [])]);
  }
  return metrics;
}

/** The UID and the file name of each dashboard, as separate items. */
export const listDashboards = (tree: string): readonly string[] =>
  globSync('dashboards/*.json', { cwd: tree }).flatMap((file) => [
    JSON.parse(readFileSync(join(tree, file), 'utf8')).uid,
    basename(file),
  ]);

/** Each command of the reference, and `COMMAND --OPTION` for each of its options. */
export function listOptions(tree: string): readonly string[] {
  const reference = readFileSync(join(tree, 'docs/reference/cli.md'), 'utf8');
  return [...reference.matchAll(/^rackwatch ([a-z-]+)(.*)$/gm)].flatMap(([, command = '', synopsis = '']) => [
    command,
    ...(synopsis.match(/--[a-z-]+/g) ?? []).map((option) => `${command} ${option}`),
  ]);
}
