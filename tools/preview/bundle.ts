import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

const folder = fileURLToPath(new URL('.', import.meta.url));

/** Folder of the built page. */
export const builtFolder = `${folder}built`;

/** Bundles the page with Grafana's components. */
export async function buildPage(): Promise<void> {
  await build({
    entryPoints: [`${folder}page/index.tsx`],
    outdir: builtFolder,
    // The alias below is resolved from this folder.
    absWorkingDir: folder,
    bundle: true,
    minify: true,
    format: 'iife',
    platform: 'browser',
    jsx: 'automatic',
    // The packages read these variables at run time.
    define: { 'process.env.NODE_ENV': '"production"', 'process.env.JEST_WORKER_ID': 'undefined', global: 'window' },
    alias: { 'react-router-dom-v5-compat': 'react-router-dom' },
    // Only the query editor of the data source needs it.
    external: ['monaco-editor', 'monaco-editor/*'],
    loader: { '.svg': 'text', '.ttf': 'dataurl', '.woff': 'dataurl', '.woff2': 'dataurl', '.png': 'dataurl' },
    logLevel: 'error',
  });
}
