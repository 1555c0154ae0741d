import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';

const root = fileURLToPath(new URL('..', import.meta.url));
const read = (file: string): string => readFileSync(join(root, file), 'utf8');
const filesBelow = (folder: string, ending: string): string[] =>
  (readdirSync(join(root, folder), { recursive: true }) as string[])
    .filter((file) => file.endsWith(ending))
    .map((file) => `${folder}/${file.replaceAll('\\', '/')}`);

const sources = filesBelow('src', '.ts');
const importsIn = (file: string, pattern: RegExp): string[] =>
  [...read(file).matchAll(pattern)].map(([, path = '']) => normalize(join(dirname(file), path)));
/** Imports of each file, including types, because files that import each other's types are hard to understand. */
const imports = new Map(
  sources.map((file) => [
    file,
    importsIn(file, /^(?:import|export|\})[^'\n]*?from '(\.[^']+)';$|^import '(\.[^']+)';$/gm),
  ]),
);
const dynamic = new Map(sources.map((file) => [file, importsIn(file, /\bimport\('(\.[^']+)'\)/g)]));

describe('imports', () => {
  test('every import resolves', () => {
    const count = sources.flatMap((file) => [...read(file).matchAll(/from '\.{1,2}\//g)]).length;
    expect([...imports.values()].flat()).toHaveLength(count);
    for (const path of [...imports.values(), ...dynamic.values()].flat()) expect(imports.has(path), path).toBe(true);
  });

  test('there are no circular imports', () => {
    const done = new Set<string>();
    const visit = (file: string, path: readonly string[]): void => {
      if (path.includes(file)) throw new Error(`a circle: ${[...path.slice(path.indexOf(file)), file].join(' → ')}`);
      if (done.has(file)) return;
      for (const next of imports.get(file) ?? []) visit(next, [...path, file]);
      done.add(file);
    };
    for (const file of sources) visit(file, []);
    expect(done.size).toBe(sources.length);
  });

  test('only the command demo imports the demo, when it is called', () => {
    const fromOutside = sources.filter(
      (file) => !file.startsWith('src/demo/') && imports.get(file)?.some((path) => path.startsWith('src/demo/')),
    );
    expect(fromOutside).toEqual(['src/cli/demo.ts']);
    expect(sources.filter((file) => imports.get(file)?.includes('src/cli/demo.ts'))).toEqual([]);
    expect(sources.filter((file) => dynamic.get(file)?.includes('src/cli/demo.ts'))).toEqual(['src/cli/run.ts']);
  });

  test('a command loads its code when it is called', () => {
    const { length } = dynamic.get('src/cli/run.ts') ?? [];
    expect(length).toBeGreaterThan(5);
    expect(
      imports.get('src/cli/run.ts')?.filter((path) => !/\/(commands|help|options|errors|sighup)\.ts$/.test(path)),
    ).toEqual([]);
  });

  const ofEngine = /^src\/engine\/(abort|clock|errors|event-loop)\.ts$/;
  const rules: readonly [name: string, files: RegExp, mayImport: (folder: string) => RegExp][] = [
    ['the engine', /^src\/engine\/()/, () => /^src\/(engine\/|foreign-errors\.ts$)/],
    [
      'a protocol',
      /^src\/protocols\/([^/]+)\//,
      (folder) =>
        new RegExp(`^src/protocols/(${folder}|http|tls|websocket)/|^src/protocols/[\\w-]+.ts$|${ofEngine.source}`),
    ],
    [
      'a source',
      /^src\/sources\/([^/]+)\//,
      (folder) => new RegExp(`^src/(engine|protocols|config)/|^src/sources/${folder}/`),
    ],
    ['the model', /^src\/model\/()/, () => /^src\/(engine|model|config)\/|^src\/sources\/[^/]+\/facts\.ts$/],
    [
      'an insight',
      /^src\/insights\/()/,
      () => /^src\/(engine|model|insights|config)\/|^src\/sources\/[^/]+\/facts\.ts$/,
    ],
    ['a check', /^src\/checks\/()/, () => /^src\/(engine|checks|model|config)\/|^src\/sources\/[^/]+\/facts\.ts$/],
    ['the demo', /^src\/demo\/()/, () => /^src\/(engine|demo)\//],
  ];
  test.each(rules)('the imports of %s are allowed', (_, files, mayImport) => {
    const wrong = sources.flatMap((file) => {
      const folder = files.exec(file)?.[1];
      if (folder === undefined) return [];
      const allowed = mayImport(folder);
      return (imports.get(file) ?? []).filter((path) => !allowed.test(path)).map((path) => `${file}: ${path}`);
    });
    expect(wrong).toEqual([]);
  });
});

const pages = [
  'README.md',
  'CONTRIBUTING.md',
  ...filesBelow('docs', '.md'),
  'alerts/README.md',
  'dashboards/README.md',
];
pages.push(...filesBelow('src', 'README.md'));

describe('pages', () => {
  test('docs/architecture.md names files and folders that exist', () => {
    const named = [...read('docs/architecture.md').matchAll(/`((?:src|test)\/[\w/.-]+)`/g)].map(
      ([, path = '']) => path,
    );
    expect(named.length).toBeGreaterThan(40);
    expect(named.filter((path) => !existsSync(join(root, path)))).toEqual([]);
  });

  test.each(pages)('the links of %s work', (page) => {
    const links = [...read(page).matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)\s]+))?\)/g)];
    for (const [, path = '', anchor] of links) {
      const file = path === '' ? page : join(dirname(page), path);
      expect(existsSync(join(root, file)), `${page}: ${file}`).toBe(true);
      if (anchor) expect(anchorsOf(read(file)), `${page}: ${file}#${anchor}`).toContain(anchor);
    }
  });
});

/** Anchors that GitHub generates for headings. */
const anchorsOf = (text: string): string[] =>
  [...text.matchAll(/^#+ (.+)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
      .replaceAll(' ', '-'),
  );
