// Replaces the dist/main.js of tsc with a bundle, whose parts are in dist/chunks. With a few files instead of a thousand
// modules, rackwatch needs less memory and starts faster. It is not minified, so stack traces keep their names.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { build } from 'esbuild';

const root = join(import.meta.dirname, '..');
const chunks = join(root, 'dist/chunks');
const { dependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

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
  // Most of zod is unused.
  external: Object.keys(dependencies).filter((name) => name !== 'zod'),
  sourcemap: true,
  sourcesContent: false,
  plugins: [keepUrls],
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
