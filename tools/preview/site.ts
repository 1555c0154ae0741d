import { readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join, normalize } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { builtFolder } from './bundle.ts';
import type { PageOptions } from './page/model.ts';

const packages = fileURLToPath(new URL('node_modules/', import.meta.url));
const FONT = `${packages}@fontsource-variable/inter/files/inter-latin-wght-normal.woff2`;
const ICONS = '/public/build/img/icons/';

const types: Readonly<Record<string, string>> = {
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
};

/** Serves the page, and Prometheus under the same origin. */
export interface Site {
  readonly url: string;
  /** Parameters for the next load of the page. */
  pageOptions: PageOptions;
  close(): Promise<void>;
}

export async function openSite(prometheus: string, first: PageOptions): Promise<Site> {
  const server = createServer(async (request, response) => {
    const path = request.url ?? '/';
    try {
      if (path === '/') send(response, 'text/html; charset=utf-8', html(site.pageOptions));
      else if (path.startsWith('/prometheus/'))
        await forwardToPrometheus(`${prometheus}${path.slice(11)}`, request, response);
      else send(response, types[extname(path)] ?? 'application/octet-stream', await readFile(fileOf(path)));
    } catch (error) {
      response.writeHead(404).end(String(error));
    }
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const site: Site = {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    pageOptions: first,
    close: () => new Promise((resolve) => server.close(() => resolve())),
  };
  return site;
}

/** Serves Grafana's icons and font from packages, and everything else from the build. */
function fileOf(url: string): string {
  const path = normalize(new URL(url, 'http://localhost').pathname);
  if (path.startsWith(ICONS)) return join(packages, '@grafana/ui/dist/public/img/icons', path.slice(ICONS.length));
  if (path.startsWith('/public/fonts/inter/')) return FONT;
  return join(builtFolder, path);
}

async function forwardToPrometheus(url: string, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const form = request.method === 'POST' ? { method: 'POST', body: new URLSearchParams(await text(request)) } : {};
  const answer = await fetch(url, form);
  response.writeHead(answer.status, { 'content-type': 'application/json' }).end(await answer.text());
}

const send = (response: ServerResponse, type: string, body: string | Buffer): void => {
  response.writeHead(200, { 'content-type': type }).end(body);
};

/** Global variables that Grafana's packages expect. */
const boot = {
  settings: {
    featureToggles: {},
    theme: 'dark',
    buildInfo: { version: '13.2.2', env: 'production' },
    datasources: {},
    panels: {},
    apps: {},
  },
  user: { timezone: 'utc', weekStart: 'monday', orgRole: 'Viewer', locale: 'en-US', language: 'en-US' },
  navTree: [],
};

const script = (value: unknown): string => JSON.stringify(value).replaceAll('<', '\\u003c');

const html = (pageOptions: PageOptions): string => `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><title>preview</title><link rel="icon" href="data:,">
<link rel="stylesheet" href="/index.css"></head>
<body><div id="root"></div>
<script>window.__grafana_public_path__="/public/";window.grafanaBootData=${script(boot)};window.pageOptions=${script(pageOptions)}</script>
<script src="/index.js"></script></body></html>
`;
