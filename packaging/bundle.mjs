// Replaces the dist/main.js of tsc with a bundle, whose parts are in dist/chunks. With a few files instead of a thousand
// modules, rackwatch needs less memory and starts faster. Names are not minified, so stack traces keep them.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, relative } from 'node:path';
import { build } from 'esbuild';

const root = join(import.meta.dirname, '..');
const chunks = join(root, 'dist/chunks');
const { dependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

/** Every command that reads the configuration needs these. As a part of the bundle, they load faster. */
const bundled = ['commander', 'fastest-levenshtein', 'ipaddr.js', 'yaml', 'zod'];

const libraryList = join(root, 'src/cli/libraries.ts');
const deferred = readFileSync(libraryList, 'utf8').match(/(?<=^import ').+(?=';$)/gm);

/**
 * Replaces each of these libraries with a CommonJS module whose getters load it. esbuild reads the export of such a
 * module where it is used, and not where it is imported.
 */
const deferLibraries = {
  name: 'defer-libraries',
  setup({ onLoad, onResolve }) {
    onResolve({ filter: /^[^.]/ }, ({ importer, namespace, path }) =>
      deferred.includes(path) && namespace === 'file' && importer !== libraryList
        ? { path, namespace: 'deferred' }
        : undefined,
    );
    onLoad({ filter: /./, namespace: 'deferred' }, ({ path }) => {
      const names = Object.keys(createRequire(import.meta.url)(path));
      const getters = names.map((name) => `get '${name}'() { return load()['${name}']; }`);
      return {
        contents: `let library; const load = () => (library ??= require('${path}')); module.exports = { ${getters} };`,
      };
    });
  },
};

/** Each module finds the files of the package from the place that tsc gives it. */
const keepUrls = {
  name: 'keep-urls',
  setup: ({ onLoad }) =>
    onLoad({ filter: /\.tsx?$/ }, ({ path }) => {
      const url = `new URL('../${relative(join(root, 'src'), path)}', import.meta.url)`;
      return { contents: readFileSync(path, 'utf8').replaceAll('import.meta.url', url), loader: 'default' };
    }),
};

const { outputFiles } = await build({
  absWorkingDir: root,
  entryPoints: ['src/main.ts'],
  outdir: 'dist',
  chunkNames: 'chunks/[name]-[hash]',
  write: false,
  bundle: true,
  splitting: true,
  format: 'esm',
  platform: 'node',
  // The oldest Node that src/main.ts accepts.
  target: 'node26.15',
  external: Object.keys(dependencies).filter((name) => !bundled.includes(name)),
  // The same code as its default build, but in ES modules, of which esbuild can drop the unused ones.
  alias: { yaml: './node_modules/yaml/browser/index.js' },
  minifyWhitespace: true,
  minifySyntax: true,
  lineLimit: 120,
  sourcemap: true,
  sourcesContent: false,
  // For the deferred libraries, and for bundled ones in CommonJS.
  banner: {
    js: "import { createRequire as requireFrom } from 'node:module'; const require = requireFrom(import.meta.url);",
  },
  plugins: [keepUrls, deferLibraries],
});

/**
 * V8 keeps the source text, with two bytes per character if any is beyond Latin-1. esbuild only leaves such characters
 * in comments and regular expressions, where an escape means the same.
 */
const toLatin1 = (text) =>
  text.replace(/[\u0100-\uffff]/g, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`);

// Unchanged files stay, because a running program loads some of them later.
mkdirSync(chunks, { recursive: true });
for (const { path, text } of outputFiles) {
  const contents = toLatin1(text);
  if (!existsSync(path) || readFileSync(path, 'utf8') !== contents) writeFileSync(path, contents);
}
for (const name of readdirSync(chunks))
  if (!outputFiles.some(({ path }) => path === join(chunks, name))) rmSync(join(chunks, name));
