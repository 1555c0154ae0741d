import { readFileSync } from 'node:fs';
import { createServer, request } from 'node:http';
import { createRequire } from 'node:module';
import type { AddressInfo } from 'node:net';
import type { AxeResults } from 'axe-core';
import { type Browser, type BrowserContextOptions, chromium, type Page } from 'playwright-core';
import { expect, onTestFinished } from 'vitest';
import { startRackwatch } from '../../cli/program.ts';
import { until } from '../../support/labs/lab.ts';

/** Disables the sandbox, which does not work as root, and functions that the test does not need. */
const flags = [
  ...['--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking'],
  ...['--disable-component-update', '--disable-sync'],
];

const PREFIX = '/tools/rackwatch';

/** A reverse proxy that removes a prefix, and refuses all other paths. */
async function startProxy(target: string) {
  const server = createServer((incoming, response) => {
    const { headers, method, url = '' } = incoming;
    if (!url.startsWith(`${PREFIX}/`)) return void response.writeHead(404).end();
    const forwarded = request(target + url.slice(PREFIX.length), { headers, method }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
    );
    forwarded.on('error', () => response.destroy());
    response.on('close', () => forwarded.destroy());
    incoming.pipe(forwarded);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return { server, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${PREFIX}/` };
}

/** The demo below a path of a reverse proxy, and Chromium. */
export async function startDemoInBrowser(...options: readonly string[]) {
  const demo = startRackwatch('demo', '--listen', '127.0.0.1:0', ...options);
  const address = await until(() => /Overview +(\S+)\//.exec(demo.output())?.[1], {
    what: 'the demo prints the address of its page',
    timeoutMs: 200_000,
  });
  const browser = await startBrowser(address);
  return {
    ...browser,
    output: demo.output,
    async close() {
      await browser.close();
      demo.child.kill();
      await demo.ended;
    },
  };
}

export async function startBrowser(address: string) {
  const { server, url } = await startProxy(address);
  const browser = await chromium.launch({ executablePath: '/usr/bin/chromium', args: flags });
  return {
    url,
    open: (path: string, options: BrowserContextOptions = {}) => openPage(browser, url + path, options),
    async close() {
      await browser.close();
      server.closeAllConnections();
      server.close();
    },
  };
}

/** The test fails if the page reports an error, such as a violation of its content security policy. */
async function openPage(browser: Browser, url: string, options: BrowserContextOptions): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, ...options });
  const problems: string[] = [];
  page.on('console', (message) => {
    // The tests themselves check whether a page is found, and interrupt its updates.
    const isAboutPage = message.text().startsWith('Failed to load') && !message.location().url.includes('/assets/');
    if (!isAboutPage) problems.push(message.text());
  });
  page.on('pageerror', (error) => problems.push(error.message));
  page.setDefaultTimeout(120_000);
  onTestFinished(async () => {
    await page.close();
    expect(problems).toEqual([]);
  });
  await page.goto(url);
  return page;
}

/** Rules of the Web Content Accessibility Guidelines 2.2, levels A and AA, and best practices of axe. */
const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** The accessibility rules that the page violates, with the elements. They include the contrast of all texts. */
export async function findAccessibilityFaults(page: Page) {
  const { violations } = await page.evaluate<AxeResults>(
    `${axe};axe.run({ preload: false, resultTypes: ['violations'] })`,
  );
  return violations.map(({ id, nodes }) => [id, nodes.map(({ html }) => html.slice(0, 200)).slice(0, 3)]);
}

/** The page and the tables that must be scrolled sideways, except to the columns that a phone shows last. */
export const findOverflows = (page: Page): Promise<string[]> =>
  page.$$eval('html, .scroll', (all) =>
    all.flatMap((one) =>
      one.scrollWidth > one.clientWidth && !(one.matches('.scroll:has(.extra)') && innerWidth <= 760)
        ? (one.querySelector('table')?.ariaLabel ?? 'page') + one.localName
        : [],
    ),
  );

/** Waits until icon and title show this state. */
export async function waitForState(page: Page, state: string): Promise<void> {
  await page.locator(`link[rel=icon][href="./assets/${state}.svg"]`).waitFor({ state: 'attached' });
  expect(await page.title()).toMatch(new RegExp(`^${state}`, 'i'));
}
