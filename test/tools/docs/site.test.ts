import { dirname, normalize } from 'node:path';
import { expect, test } from 'vitest';
import { sources } from '../../../src/sources/index.ts';
import { buildSite } from '../../../tools/docs/site.ts';

const site = buildSite();
const pages = [...site].flatMap(([path, content]) => (typeof content === 'string' ? [[path, content] as const] : []));
const idsOf = (html: string) => new Set([...html.matchAll(/ id="([^"]+)"/g)].map(([, id = '']) => id));
const anchors = new Map(pages.map(([path, html]) => [path, idsOf(html)]));

test('all links of the site lead to an existing file and heading', () => {
  const deadLinks: string[] = [];
  let linkCount = 0;
  for (const [path, html] of pages) {
    for (const [, href = ''] of html.matchAll(/ (?:href|src)="([^"]+)"/g)) {
      if (/^[a-z]+:/.test(href)) continue;
      linkCount++;
      const [file = '', anchor] = href.split('#', 2);
      const target = file === '' ? path : normalize(`${dirname(path)}/${file}`);
      const exists =
        site.has(target) && (anchor === undefined || anchors.get(target)?.has(decodeURI(anchor)) !== false);
      if (!exists) deadLinks.push(`${path}: ${href}`);
    }
  }
  expect(deadLinks).toEqual([]);
  expect(linkCount).toBeGreaterThan(1000);
});

test('the metrics of each source link to their alerts and dashboards', () => {
  for (const { name } of sources.filter(({ collectors }) => collectors.some(({ metrics }) => metrics.length > 0))) {
    const html = site.get(`docs/reference/metrics/${name}.html`);
    expect(html, name).toMatch(/<a href="\.\.\/\.\.\/\.\.\/alerts\/runbooks\/\w+\.html">/);
    expect(html, name).toMatch(/with panels that use them: \w+/);
  }
});
