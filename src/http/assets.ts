import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import etag from '@fastify/etag';
import type { FastifyInstance } from 'fastify';
import { icons } from '../ui/icon.ts';
import { sendText } from './send-metrics.ts';

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

const stylesheets = ['base', 'menus', 'layout', 'cards', 'tables', 'drawings', 'rack', 'week', 'moment', 'narrow'];
/** After a refused upgrade, the old process serves the new scripts, so they can only import names that it knows. */
const scripts = [
  'usage/format',
  ...['main', 'charts', 'forms', 'live', 'search', 'times'].map((name) => `browser/${name}`),
];

/** Returns the text of each file. The compiler does not copy the stylesheets, so they are read from `src`. */
const assets = new Map<string, () => string>([
  ['style.css', () => stylesheets.map((name) => read(`src/ui/assets/${name}.css`)).join('\n')],
  [
    'idiomorph.js',
    () => readFileSync(createRequire(import.meta.url).resolve('idiomorph/dist/idiomorph.min.js'), 'utf8'),
  ],
  ...scripts.map(
    (name) => [`${name}.js`, () => read(`dist/${name}.js`).replace(/^\/\/# sourceMappingURL=.*/m, '')] as const,
  ),
  ...[...icons].map(([name, svg]) => [name, () => svg] as const),
]);

const types: Readonly<Record<string, string>> = { css: 'text/css', js: 'text/javascript', svg: 'image/svg+xml' };

/**
 * `GET /assets/NAME`. Browsers keep the files, and ask whether an upgrade has changed them. As a plugin, it limits the
 * hashing for ETags to this route.
 */
export async function assetRoute(server: FastifyInstance): Promise<void> {
  await server.register(etag, { weak: true });
  const loaded = new Map<string, string>();
  server.get<{ Params: { '*': string } }>('/assets/*', async (request, reply) => {
    const name = request.params['*'];
    const load = assets.get(name);
    if (!load) return reply.callNotFound();
    const text = loaded.getOrInsertComputed(name, load);
    reply.header('cache-control', 'no-cache').type(`${types[name.split('.').at(-1) ?? '']}; charset=utf-8`);
    return sendText(request, reply, text);
  });
}
