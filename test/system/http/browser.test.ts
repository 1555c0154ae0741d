import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { AxeResults } from 'axe-core';
import { type BrowserContext, chromium, type Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { scenarios } from '../../../src/demo/scenarios/index.ts';
import { sources } from '../../../src/sources/index.ts';
import { startRackwatch } from '../../cli/program.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import { contrast, describeFocus, overflows, readRows } from './in-page.ts';

/** Disables the sandbox, which does not work as root, and functions that the test does not need. */
const flags = [
  ...['--no-sandbox', '--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking'],
  ...['--disable-component-update', '--disable-sync'],
];

/** Rules of the Web Content Accessibility Guidelines 2.2, levels A and AA, and best practices of axe. */
const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

interface Focused {
  readonly text: string;
  readonly ring: string;
  readonly marked: boolean;
}

describeLab('chromium', () => {
  const profile = mkdtempSync(join(tmpdir(), 'rackwatch-chromium-'));
  let demo: ReturnType<typeof startRackwatch>;
  let browser: BrowserContext;
  let page: Page;
  let url: string;

  beforeAll(async () => {
    demo = startRackwatch('demo', '--listen', '127.0.0.1:0');
    url = await until(() => /Status page +(\S+)/.exec(demo.output())?.[1], {
      what: 'the demo prints the address of its page',
    });
    const viewport = { width: 1280, height: 900 };
    browser = await chromium.launchPersistentContext(profile, {
      executablePath: '/usr/bin/chromium',
      args: flags,
      viewport,
    });
    page = await browser.newPage();
  });

  afterAll(async () => {
    await browser?.close();
    demo?.child.kill();
    await demo?.ended;
    rmSync(profile, { recursive: true, force: true });
  });

  const rows = (table: string) => page.evaluate<string[][]>(`(${readRows})('${table}')`);
  const scrollsSideways = () => page.evaluate<boolean>(`(${overflows})(document.documentElement)`);
  /** Names of the parts of the picture with their states as text. */
  const partNames = () =>
    page
      .locator('.rack a.item')
      .evaluateAll((links) => links.map((link) => link.querySelector('title')?.textContent ?? ''));
  const openAll = () => page.evaluate("document.querySelectorAll('details').forEach((one) => { one.open = true })");
  /** Accessibility rules that the page violates, with the elements. */
  const accessibilityFaults = async () => {
    const { violations } = await page.evaluate<AxeResults>(`${axe};axe.run()`);
    return violations.map(({ id, nodes }) => [id, nodes.map(({ html }) => html.slice(0, 200)).slice(0, 3)]);
  };

  test('the demo prints four addresses that work', async () => {
    const addresses = demo.output().match(/http:\S+/g) ?? [];
    expect(addresses.map((address) => address.replace(/^http:\/\/[^/]+/, ''))).toEqual([
      ...['/', '/metrics', '/service-discovery/lxd?port=9100', '/-/ready'],
    ]);
    for (const address of addresses) {
      const isThere = async () => (await fetch(address)).status === 200;
      await until(isThere, { what: `${address} answers` });
    }
  });

  test('shows the simulated cluster below the verdict, with redundancy, targets and a button for each scenario', async () => {
    const problems: string[] = [];
    page.on('console', (message) => problems.push(message.text()));
    page.on('pageerror', (error) => problems.push(error.message));
    const isOk = async () => {
      await page.goto(url);
      return (await page.locator('h2.verdict').textContent())?.startsWith('✓');
    };
    await until(isOk, { what: 'the verdict is ok', timeoutMs: 100_000 });
    expect(await page.getByRole('note').textContent()).toBe('Demo: everything shown here is simulated.');
    for (const server of ['abydos', 'langara', 'orilla'])
      await page.getByRole('group', { name: `server ${server}` }).waitFor();
    const names = await partNames();
    for (const part of ['osd.0', 'power supply PS1 of abydos', 'database voter orilla', 'instance web/blog'])
      expect(names.filter((name) => name.startsWith(`${part}:`))).toHaveLength(1);
    await openAll();
    const targets = await rows('targets');
    // Incus has the same rack with other names.
    const read = sources.map(({ name }) => name).filter((name) => name !== 'incus');
    expect(new Set(targets.map(([source]) => source))).toEqual(new Set(read));
    expect((await rows('redundancy')).map(([, component]) => component)).toContain('ceph_mon');
    const buttons = await page.locator('details button').allTextContents();
    expect(buttons).toEqual(scenarios.map(({ name }) => name));
    expect(await scrollsSideways()).toBe(false);
    expect(problems).toEqual([]);
  });

  test('is accessible with all sections open', async () => {
    await openAll();
    expect(await accessibilityFaults()).toEqual([]);
  });

  test('an update keeps the focus, also on elements without an id', async () => {
    await page.goto(url);
    for (const target of [page.locator('#live summary').last(), page.locator('.rack a.item').first()]) {
      await target.focus();
      const before = await page.evaluate<Focused>(`(${describeFocus})()`);
      const changedAt = () => page.evaluate<string | undefined>(`document.getElementById('live').dataset.updatedAt`);
      const at = await changedAt();
      await until(async () => (await changedAt()) !== at, { what: 'the page changes' });
      expect((await page.evaluate<Focused>(`(${describeFocus})()`)).text).toBe(before.text);
    }
  });

  test('a scenario can be started by keyboard, and the page shows the fault without a reload', async () => {
    await page.goto(url);
    const focused = () => page.evaluate<Focused>(`(${describeFocus})()`);
    const reached: string[] = [];
    for (let steps = 0; steps < 300 && (await focused()).text !== 'psu-fails'; steps++) {
      await page.keyboard.press('Tab');
      const { marked, ring, text } = await focused();
      if (text.startsWith('Hardware')) await page.keyboard.press('Enter');
      expect([text, ring, marked]).toEqual([text, 'solid 3px', true]);
      reached.push(text);
    }
    expect(reached.slice(0, 4)).toEqual(['Metrics', 'Verdict as JSON', 'Configuration', 'Kiosk']);
    expect(reached.at(-1)).toBe('psu-fails');
    await Promise.all([page.waitForEvent('load'), page.keyboard.press('Enter')]);
    const current = page.locator('button[aria-current]');
    expect([await current.textContent(), await current.isVisible()]).toEqual(['psu-fails', true]);
    await page.getByRole('link', { name: 'power supply PS2 of abydos: has failed' }).waitFor({ timeout: 60_000 });
    expect(await page.locator('h2.verdict').textContent()).toContain('✗ Broken');
    expect(await page.locator('.findings').textContent()).toContain('power supply PS2 of abydos has failed');
  });

  test('Enter shows the details of a part, also without scripts', async () => {
    await page.getByRole('link', { name: 'power supply PS2 of abydos: has failed' }).press('Enter');
    const panel = page.getByRole('region', { name: 'power supply PS2 of abydos' });
    await panel.waitFor();
    expect(await panel.textContent()).toContain('✗ has failed');
    expect(await accessibilityFaults()).toEqual([]);
    const answer = await (await fetch(page.url())).text();
    expect(answer).toContain('<h2 id="part-name">power supply PS2 of abydos</h2>');
    expect(answer).toContain('<a href="/?follow">Start auto-refresh</a>');
  });

  test('selecting a server shows the effects of its loss', async () => {
    await page.goto(`${url}?without=langara`);
    const panel = page.locator('.panel');
    expect(await panel.textContent()).toContain('Without langara');
    expect(await panel.textContent()).toMatch(/\d+ instances can move/);
  });

  test('a page without a connection to rackwatch shows that it is outdated', async () => {
    await page.route('**/live', (route) => route.abort());
    await page.goto(url);
    await page.waitForSelector('body.disconnected');
    await page.unroute('**/live');
    expect(await page.evaluate('getComputedStyle(document.querySelector("header"), "::after").content')).toContain(
      'this page is out of date',
    );
  });

  test.each([390, 360])('fits a phone of %d pixels, with large buttons', async (width) => {
    await page.setViewportSize({ width, height: 740 });
    await page.goto(url);
    await openAll();
    expect(await scrollsSideways()).toBe(false);
    expect(await page.evaluate(`[...document.querySelectorAll('.scrollable')].filter(${overflows}).length`)).toBe(0);
    const sizes = await Promise.all((await page.getByRole('button').all()).map((button) => button.boundingBox()));
    for (const size of sizes) expect(Math.min(size?.height ?? 0, size?.width ?? 0)).toBeGreaterThanOrEqual(24);
    expect(await page.locator('table.targets tbody tr').first().textContent()).toContain('cluster');
    expect(await accessibilityFaults()).toEqual([]);
  });

  test('a wall display shows the verdict and the cluster without controls', async () => {
    await page.setViewportSize({ width: 1920, height: 1080 });
    await page.goto(`${url}?kiosk`);
    expect(await page.getByRole('button').count()).toBe(0);
    expect(await page.locator('h2.verdict').isVisible()).toBe(true);
    expect(await scrollsSideways()).toBe(false);
  });

  test.each(['light', 'dark'] as const)('has sufficient contrast in %s mode', async (colorScheme) => {
    await page.setViewportSize({ width: 1280, height: 900 });
    await page.emulateMedia({ colorScheme });
    await page.goto(url);
    await openAll();
    for (const selector of ['.good', '.verdict', '.parts td.ok', '.dim', 'button', 'a', '.demo'])
      expect(await page.evaluate(`(${contrast})('${selector}')`), selector).toBeGreaterThanOrEqual(4.5);
    expect(await accessibilityFaults()).toEqual([]);
  });
});
