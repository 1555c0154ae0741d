import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, normalize, relative } from 'node:path';
import { Marked, type Tokens } from 'marked';
import type { MetricNames } from '../../src/checks/framework/metric-names.ts';
import { readShippedAlerts } from '../../src/cli/alerts/shipped-alerts.ts';
import { readShippedPanels } from '../../src/cli/alerts/shipped-panels.ts';
import { sources } from '../../src/sources/index.ts';
import { anchorOf } from '../../src/ui/markdown.ts';
import { root } from './generated-files.ts';
import { type MenuEntry, readMenu } from './menu.ts';

const menu = readMenu();

/** Files of the site by path: all pages that are linked from the menu, directly or indirectly, and all linked files. */
export function buildSite(): ReadonlyMap<string, string | Buffer> {
  const site = new Map<string, string | Buffer>();
  const pending = menu.flatMap(({ entries }) => entries.map(([, file]) => file));
  for (let file = pending.pop(); file !== undefined; file = pending.pop()) {
    if (site.has(pathOf(file))) continue;
    const content = readFileSync(join(root, file));
    site.set(pathOf(file), file.endsWith('.md') ? renderPage(file, content.toString(), pending) : content);
  }
  return site;
}

/** Path of a repository file on the site. */
const pathOf = (file: string): string => file.replace(/(^|\/)README\.md$/, '$1index.html').replace(/\.md$/, '.html');

/** @param linkedFiles receives the files to which the page links */
function renderPage(file: string, text: string, linkedFiles: string[]): string {
  const convertLink = (href: string): string => {
    const [path = '', anchor] = href.split('#', 2);
    if (path === '' || /^[a-z]+:/.test(path)) return href;
    const target = fileAt(normalize(join(dirname(file), path)));
    if (target === undefined) return href;
    linkedFiles.push(target);
    return linkTo(file, target) + (anchor === undefined ? '' : `#${anchor}`);
  };
  const source = /^docs\/reference\/metrics\/([\w-]+)\.md$/.exec(file)?.[1];
  const markdown = source === undefined ? text : `${text}\n${summarizeSource(source)}`;
  const body = createMarkdown(convertLink).parse(markdown);
  const [, title = 'rackwatch'] = /^# (.+)$/m.exec(text) ?? [];
  const renderEntry = ([name, target]: MenuEntry) =>
    `<li><a href="${linkTo(file, target)}"${target === file ? ' aria-current="page"' : ''}>${name}</a></li>`;
  const groups = menu.map(({ entries, title }) => `<b>${title}</b><ul>${entries.map(renderEntry).join('')}</ul>`);
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width,initial-scale=1">
<title>${title.replaceAll(/[`<&]/g, '')}</title><link rel="icon" href="data:,"><style>${style}</style></head>
<body><nav aria-label="Pages">${groups.join('')}</nav>
<main>${body}</main></body></html>
`;
}

/** Links below a source's metrics, to the alerts and dashboards that use them. */
function summarizeSource(name: string): string {
  const collectors = sources.find((source) => source.name === name)?.collectors ?? [];
  const metrics = new Set(collectors.flatMap((collector) => collector.metrics.map((metric) => metric.name)));
  if (metrics.size === 0) return '';
  const usesSource = (reader: { readonly metrics: MetricNames }) =>
    [...metrics].some((metric) => reader.metrics.has(metric));
  const alerts = readShippedAlerts().filter(usesSource);
  const panelCounts = new Map<string, number>();
  for (const { dashboard } of readShippedPanels().filter(usesSource))
    panelCounts.set(dashboard, (panelCounts.get(dashboard) ?? 0) + 1);
  return [
    '## Alerts and dashboards',
    '',
    `- ${alerts.length} alerts read these metrics: ${alerts.map((alert) => `[${alert.name}](../../../alerts/runbooks/${alert.name}.md)`).join(', ')}`,
    `- [Dashboards](../../guides/dashboards.md) with panels that use them: ${[...panelCounts].map(([dashboard, count]) => `${dashboard} (${count})`).join(', ')}`,
    '',
  ].join('\n');
}

/** Resolves a folder to its README; undefined if the file does not exist. */
function fileAt(path: string): string | undefined {
  const fullPath = join(root, path);
  if (!existsSync(fullPath)) return undefined;
  if (!statSync(fullPath).isDirectory()) return path;
  return existsSync(join(fullPath, 'README.md')) ? join(path, 'README.md') : undefined;
}

const linkTo = (from: string, to: string): string => relative(dirname(pathOf(from)), pathOf(to));

const createMarkdown = (convertLink: (href: string) => string) =>
  new Marked({
    async: false,
    renderer: {
      heading({ depth, text, tokens }: Tokens.Heading) {
        return `<h${depth} id="${anchorOf(text)}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
      },
    },
    walkTokens(token) {
      if (token.type === 'link' || token.type === 'image') token['href'] = convertLink(String(token['href']));
    },
  });

const style = `:root{color-scheme:light dark}body{font:16px/1.55 system-ui,sans-serif;margin:0;display:grid;grid-template-columns:13rem minmax(0,56rem);gap:2rem}
nav{padding:1rem;border-right:1px solid #8884}nav ul{list-style:none;padding:0;margin:.2rem 0 1rem}nav a[aria-current]{font-weight:700}main{padding:1rem}
table{border-collapse:collapse;display:block;overflow-x:auto}th,td{border:1px solid #8884;padding:.3rem .6rem;text-align:left;vertical-align:top}
pre{overflow-x:auto;background:#8881;padding:.8rem}code{font:14px ui-monospace,monospace}img{max-width:100%}
@media (max-width:50rem){body{display:block}nav{border:0}nav li{display:inline-block;margin-right:.8rem}}`;
