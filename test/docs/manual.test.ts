import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { listReceivers } from '../../src/cli/configure/receivers.ts';
import { loadConfig } from '../../src/config/load.ts';
import { receiverKinds } from '../../src/config/notify.ts';
import { insights } from '../../src/insights/index.ts';
import { sources } from '../../src/sources/index.ts';
import { root } from '../../tools/docs/generated-files.ts';
import { readMenu } from '../../tools/docs/menu.ts';
import { configFile } from '../cli/program.ts';
import { block, firstCommands, listBlocks } from './recipes.ts';

const read = (file: string): string => readFileSync(root + file, 'utf8');

test('the README has the commands that the lab of the first steps runs', () => {
  const [, commands = ''] = /^## Watch your cluster$.*?^```sh\n(.*?)^```$/ms.exec(read('README.md')) ?? [];
  expect(commands.replaceAll(/ +#.*/g, '')).toBe(firstCommands);
  for (const pattern of [/^lxc config trust add --name rackwatch$/m, /^incus config trust add rackwatch$/m])
    expect(read('README.md')).toContain(`\`${block('sh', pattern).trim()}\``);
});

test('the index, and so the menu of the site, lists each page of docs/ once', () => {
  const listed = readMenu().flatMap(({ entries }) => entries.map(([, file]) => file));
  // The page about metrics links to the generated lists.
  const pages = readdirSync(`${root}docs`, { recursive: true, encoding: 'utf8' }).filter(
    (name) => name.endsWith('.md') && !name.startsWith('reference/metrics/'),
  );
  expect(listed.filter((file) => file.startsWith('docs/')).toSorted()).toEqual(
    pages.map((name) => `docs/${name}`).toSorted(),
  );
});

/** The page of a source, according to the table of systems. */
function readPageOf(source: string): string {
  const row = new RegExp(`^\\| \\[.+?\\]\\((.+?)\\) \\| [^|]*\`${source}\``, 'm');
  return read(`docs/guides/${row.exec(read('docs/guides/add-sources.md'))?.[1]}`);
}

const findExample = (source: string): string =>
  listBlocks(readPageOf(source), 'yaml').find((text) => text.startsWith(`sources:\n  ${source}:`)) ?? '';

test.each(sources.map(({ name }) => name))('the page of the source %s has a valid example', (name) => {
  const example = findExample(name);
  expect(example, 'a placeholder would pass as the name of a file').not.toContain('…');
  const cluster = name === 'incus' ? {} : parse(findExample('lxd')).sources;
  const file = configFile(stringify({ sources: { ...cluster, ...parse(example).sources } }));
  expect(loadConfig(file, sources, insights).sources).toHaveProperty(name);
  expect(read('docs/reference/metrics.md')).toContain(`(metrics/${name}.md)`);
});

test.each(readdirSync(`${root}docs/systems`))('%s has its setup and its permissions', (page) => {
  expect(read(`docs/systems/${page}`)).toMatch(/^## Set it up$.*^## Permissions$/ms);
});

const guides = ['silencing', 'own-prometheus', 'notifications', 'probes'].map((name) => `docs/guides/${name}.md`);

/** The YAML blocks of a page, except those for Prometheus, Alertmanager and Ansible. */
const readExamples = (file: string) =>
  listBlocks(read(file), 'yaml')
    .map((text) => parse(text) as Record<string, unknown>)
    .filter((example) => !('scrape_configs' in example || 'route' in example || Array.isArray(example)));

/** What `init` writes at least. An example is added to it. */
const baseConfig = { ...parse(findExample('lxd')), expectations: { state_file: 'state.json' } };

const toConfig = (example: { readonly sources?: object }) =>
  loadConfig(
    configFile(stringify({ ...baseConfig, ...example, sources: { ...baseConfig.sources, ...example.sources } })),
    sources,
    insights,
  );

test.each(['README.md', ...guides])('the configuration examples of %s are valid', (file) => {
  const examples = readExamples(file);
  expect(examples).not.toEqual([]);
  for (const example of examples) expect(() => toConfig(example)).not.toThrow();
});

test('the guide to notifications has an example of each kind of receiver', () => {
  const receivers = readExamples('docs/guides/notifications.md').flatMap((example) =>
    listReceivers(toConfig(example).notify),
  );
  expect(new Set(receivers.map(({ kind }) => kind))).toEqual(new Set(receiverKinds));
});
