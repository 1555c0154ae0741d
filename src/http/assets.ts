import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { FastifyInstance } from 'fastify';
import { icons } from '../ui/icon.ts';
import { sendText } from './send-metrics.ts';

const read = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

const stylesheets = ['base', 'menus', 'layout', 'cards', 'tables', 'drawings', 'rack', 'week', 'moment', 'narrow'];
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

/** `GET /assets/NAME`. Browsers keep the files, and ask whether an upgrade has changed them. */
export function assetRoute(server: FastifyInstance): void {
  const loaded = new Map<string, { readonly text: string; readonly etag: string }>();
  server.get<{ Params: { '*': string } }>('/assets/*', async (request, reply) => {
    const name = request.params['*'];
    const load = assets.get(name);
    if (!load) return reply.callNotFound();
    const text = loaded.get(name)?.text ?? load();
    const etag = loaded.get(name)?.etag ?? `W/"${createHash('sha256').update(text).digest('base64url')}"`;
    loaded.set(name, { text, etag });
    reply.header('etag', etag).header('cache-control', 'no-cache');
    if (request.headers['if-none-match'] === etag) return reply.code(304).send();
    return sendText(request, reply.type(`${types[name.split('.').at(-1) ?? '']}; charset=utf-8`), text);
  });
}
