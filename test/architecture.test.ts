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

const sources = [...filesBelow('src', '.ts'), ...filesBelow('src', '.tsx')];
const importsIn = (file: string, pattern: RegExp): string[] =>
  [...read(file).matchAll(pattern)].map(([, path = '']) => normalize(join(dirname(file), path)));
/** Imports of each file, including types, because files that import each other's types are hard to understand. */
const imports = new Map(
  sources.map((file) => [file, importsIn(file, /^(?:(?:import|export|\})[^'\n]*?from|import) '(\.[^']+)';$/gm)]),
);
const dynamic = new Map(sources.map((file) => [file, importsIn(file, /\bimport\('(\.[^']+)'\)/g)]));

describe('imports', () => {
  test('every import resolves', () => {
    const count = sources.flatMap((file) => [...read(file).matchAll(/(from|import) '\.{1,2}\//g)]).length;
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
      imports
        .get('src/cli/run.ts')
        ?.filter((path) => !/\/(command-line|commands|default-config|help|options|errors|sighup)\.ts$/.test(path)),
    ).toEqual([]);
  });
});

const FACTS = 'sources/*/facts.ts';

/**
 * The folders and files of `src/` in the order of their imports, with the earlier ones that each may import. `*` is one
 * name. Besides, the files of a folder may import each other, but one protocol or source may not import another.
 */
const layers: Readonly<Record<string, readonly string[] | 'all earlier'>> = {
  'version.ts': [],
  'foreign-errors.ts': [],
  'self-signed.ts': [],
  engine: ['foreign-errors.ts'],
  demo: ['self-signed.ts', 'engine'],
  protocols: [
    'abort',
    'brackets',
    'clock',
    'errors',
    'event-loop',
    'limited-file',
    'memory',
    'look-up',
    'merge',
    'plain-text',
    'size-limits',
    'steady-counter',
    'text/read-family',
    'units',
  ].map((name) => `engine/${name}.ts`),
  config: ['foreign-errors.ts', 'engine', 'protocols'],
  sources: ['engine', 'protocols', 'config'],
  model: ['engine', 'config', FACTS, 'sources/frr/outdated-roles.ts'],
  insights: ['engine', 'config', FACTS, 'model'],
  checks: ['engine', 'config', FACTS, 'model'],
  rules: ['engine/units.ts', 'model/timing.ts', 'checks'],
  usage: ['engine', FACTS, 'model'],
  archive: ['engine', 'usage'],
  preflight: ['engine', FACTS, 'model', 'checks'],
  verdict: ['engine', 'config', FACTS, 'model', 'insights', 'checks', 'preflight', 'usage', 'archive'],
  report: ['engine', FACTS, 'model', 'checks', 'usage', 'archive', 'verdict'],
  telemetry: ['version.ts', 'engine', 'model/watching', 'insights', 'checks', 'rules', 'preflight', 'verdict'],
  delivery: ['engine', 'protocols/prometheus', 'config', 'model'],
  'app.ts': ['engine', 'config', 'model', 'delivery', 'insights', 'checks', 'preflight', 'verdict', 'telemetry'],
  ui: [
    'version.ts',
    'engine',
    'config',
    FACTS,
    'model',
    'checks',
    'usage',
    'archive',
    'preflight',
    'verdict',
    'report',
    'app.ts',
  ],
  browser: ['usage/measures.ts', 'usage/format.ts'],
  http: ['engine', 'protocols', 'config', 'checks', 'archive', 'preflight', 'verdict', 'report', 'app.ts', 'ui'],
  cli: 'all earlier',
  'main.ts': ['cli'],
  'can-serve.ts': ['cli'],
  'healthy.ts': [],
  // Last, so that nothing can import the only code that changes a cluster. It gets no credentials of rackwatch.
  reboot: [
    'engine/clock.ts',
    'engine/plain-text.ts',
    'engine/units.ts',
    'model/things.ts',
    'protocols/lxd/migration.ts',
    'http/responses/preflight.ts',
  ],
};

/**
 * The keys of `limits:` are the names of the faults. The past of the demo simulates rackwatch, and no monitored system.
 */
const isAgainstOrder = (file: string, path: string): boolean =>
  (file === 'src/config/limits.ts' && path.startsWith('src/checks/')) || file.startsWith('src/demo/past/');

/** Protocols that others are built on. */
const baseProtocols = ['protocols/*.ts', 'protocols/http', 'protocols/tls', 'protocols/websocket'];

const layerNames = Object.keys(layers);
const layerOf = (file: string): string => file.split('/')[1] ?? '';
const isIn = (path: string, pattern: string): boolean =>
  new RegExp(`^src/${pattern.replaceAll('.', '[.]').replaceAll('*', '[^/]+')}(/|$)`).test(path);

function allowedImportsOf(file: string): readonly string[] {
  const layer = layerOf(file);
  const listed = layers[layer] ?? [];
  const earlier = listed === 'all earlier' ? layerNames.slice(0, layerNames.indexOf(layer)) : listed;
  const own = /^src\/((?:protocols|sources)\/[^/]+)\//.exec(file)?.[1] ?? layer;
  return [...earlier, own, ...(layer === 'protocols' ? baseProtocols : [])];
}

describe('layers', () => {
  test('every folder is a layer', () => {
    expect(layerNames.toSorted()).toEqual([...new Set(sources.map(layerOf))].toSorted());
  });

  test.each(Object.entries(layers))('%s may only import earlier layers', (layer, listed) => {
    const earlier = layerNames.slice(0, layerNames.indexOf(layer));
    const named = listed === 'all earlier' ? [] : listed.map((pattern) => layerOf(`src/${pattern}`));
    expect(earlier).toEqual(expect.arrayContaining(named));
  });

  test.each(layerNames)('the imports of %s are allowed', (layer) => {
    const wrong = sources
      .filter((file) => layerOf(file) === layer)
      .flatMap((file) =>
        [...(imports.get(file) ?? []), ...(dynamic.get(file) ?? [])]
          .filter(
            (path) => !isAgainstOrder(file, path) && !allowedImportsOf(file).some((allowed) => isIn(path, allowed)),
          )
          .map((path) => `${file}: ${path}`),
      );
    expect(wrong).toEqual([]);
  });

  const findLines = (folders: readonly string[], pattern: RegExp): string[] =>
    sources
      .filter((file) => folders.includes(layerOf(file)))
      .flatMap((file) =>
        read(file)
          .split('\n')
          .flatMap((line) => (pattern.test(line) ? `${file}: ${line}` : [])),
      );
  const pure = ['model', 'insights', 'checks', 'rules', 'report'];

  // A WeakMap is allowed, because it can only memoize a result for one view of the facts.
  test.each([
    ['classes', /^(export )?class /],
    ['variables of a module', /^(export )?(let |const \w+(: .+)? = (new (Map|Set)(<.+>)?\(\)|\[\]|\{\});)/],
    ['files or timers', /'node:fs|\bset(Interval|Timeout)\(/],
  ])('the model, insights, checks, rules and pages keep no state in %s', (_, pattern) => {
    expect(findLines([...pure, 'ui'], pattern)).toEqual([]);
  });

  test('the model, insights, checks and rules get the time as an argument', () => {
    expect(findLines(pure, /\bDate\.now\(|new Date\(\)/)).toEqual([]);
  });

  test('the model and the checks declare no metrics', () => {
    expect(findLines(['model', 'checks'], /engine\/metric\.ts'/)).toEqual([]);
  });
});

/** Each entry is a special case in the life of a finding. Use `lacksInput`, `delays` or a counter instead of adding one. */
describe('what may only shrink', () => {
  test('the files of checks that read the previous findings', () => {
    const readers = sources.filter((file) => layerOf(file) === 'checks' && read(file).includes('previousFindings'));
    expect(readers.toSorted()).toEqual(
      [
        'framework/check',
        'framework/confirmation',
        'hardware/event-log',
        'index',
        'instances/addresses',
        'instances/port-faults',
        'instances/stopped',
        'members/cpu',
        'members/earlier-faults',
        'network/forwards',
        'network/links',
        'network/ovn-controllers',
        'network/ovn-northd',
        'probes/causes',
        'probes/faults',
        'routing/sessions',
        'routing/withdrawn-prefixes',
        'storage/daemons',
        'storage/evictions',
        'storage/flags',
        'storage/freshness',
        'storage/osd-work',
        'storage/stalled',
        'watching/silent-servers',
      ].map((name) => `src/checks/${name}.ts`),
    );
  });

  test('the fields of a fault', () => {
    const [fault] = /^export interface Fault \{.*?^\}/ms.exec(read('src/checks/framework/finding.ts')) ?? [];
    expect(fault?.match(/^ {2}readonly /gm)).toHaveLength(38);
  });
});

test('each property is awaited, because its test would otherwise pass without it', () => {
  const hasIgnoredProperty = (file: string) => /(?<!(?:await|return|=>)\s+|expect\()\bfc\.assert\(/.test(read(file));
  expect(filesBelow('test', '.ts').filter(hasIgnoredProperty)).toEqual([]);
});

const pages = [
  'README.md',
  'CONTRIBUTING.md',
  'CHANGELOG.md',
  'SECURITY.md',
  'alerts/README.md',
  ...filesBelow('docs', '.md'),
];
pages.push(...filesBelow('src', 'README.md'));

describe('pages', () => {
  test('docs/development/architecture.md names files and folders that exist', () => {
    const named = [...read('docs/development/architecture.md').matchAll(/`((?:src|test|tools)\/[\w/.-]+)`/g)].map(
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
