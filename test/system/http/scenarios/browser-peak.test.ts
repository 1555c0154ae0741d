import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { describeLab } from '../../../support/labs/lab.ts';
import { findAccessibilityFaults, findOverflows, startDemoInBrowser } from '../in-browser.ts';

const phone = { hasTouch: true, isMobile: true, viewport: { width: 390, height: 664 } };
const firstRow = (page: Page) => page.locator('#moment tbody tr').first();
const chosenMs = (page: Page) => Date.parse(new URL(page.url()).searchParams.get('at') ?? '');
const waitForTime = (page: Page, atMs: number) =>
  page.locator(`#moment h2 > [data-time="${atMs}"]:first-child`).waitFor();
const nextUpdate = (page: Page) =>
  page.evaluate(
    () => new Promise((resolve) => document.addEventListener('updated', () => resolve(true), { once: true })),
  );

/** The peak is about 6 pixels wide. */
async function tapBesidePeak(page: Page): Promise<void> {
  const chart = page.locator('#graph-disk .chart');
  await chart.evaluate((one) => one.scrollIntoView({ block: 'end' }));
  const listed = await page.locator('#graph-disk [data-values]').last().getAttribute('data-values');
  const values = listed?.split(',').map(Number) ?? [];
  const { left, top, width } = await chart.evaluate((one) => one.getBoundingClientRect().toJSON());
  await page.touchscreen.tap(left + (width * values.indexOf(Math.max(...values))) / (values.length - 1) + 14, top + 40);
}

describeLab('chromium', () => {
  describe.each([
    { members: '3', path: 'servers/langara?range=day', culprit: 'registry' },
    { members: '1', path: 'servers?range=day', culprit: 'homeassistant' },
  ])('with $members members', ({ culprit, members, path }) => {
    let demo: Awaited<ReturnType<typeof startDemoInBrowser>>;
    beforeAll(async () => {
      demo = await startDemoInBrowser('--members', members);
    });
    afterAll(() => demo?.close());

    test('a tap beside a peak shows its culprit, which an update and a link keep, and Back closes', async () => {
      const page = await demo.open(path, phone);
      await tapBesidePeak(page);
      expect(await firstRow(page).textContent()).toContain(culprit);
      const isInView = (row: Element) =>
        row.getBoundingClientRect().top > 0 && row.getBoundingClientRect().bottom < innerHeight;
      expect(await firstRow(page).evaluate(isInView)).toBe(true);
      await nextUpdate(page);
      await waitForTime(page, chosenMs(page));
      expect(await findOverflows(page)).toEqual([]);
      const shared = await demo.open(page.url().slice(demo.url.length), { ...phone, javaScriptEnabled: false });
      expect(await firstRow(shared).textContent()).toContain(culprit);
      await page.goBack();
      await page.locator('#moment').waitFor({ state: 'detached' });
      expect(await page.locator('#graph-disk .pointed').textContent()).toBe('');
      await page.goForward();
      expect(await firstRow(page).textContent()).toContain(culprit);
    });

    test('a tap on another graph shows its value', async () => {
      const page = await demo.open(path, phone);
      await page.getByRole('img', { name: 'Load, last day' }).tap();
      await nextUpdate(page);
      expect(await page.locator('.aside:has(.pointed:not(:empty))').textContent()).toMatch(/\d\d:\d0 \d/);
      expect(page.url()).toBe(demo.url + path);
    });

    test('the keyboard finds the peak, changes the time, and closes the list', async () => {
      const page = await demo.open(path);
      await page.locator('#graph-disk .chart').focus();
      for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
      expect(await firstRow(page).textContent()).toContain(culprit);
      const peakMs = chosenMs(page);
      for (const key of ['Shift+Tab', 'Shift+ArrowLeft', 'Enter']) await page.keyboard.press(key);
      const earlierMs = chosenMs(page);
      expect(earlierMs).toBeLessThan(peakMs);
      await waitForTime(page, earlierMs);
      for (const key of ['Tab', 'Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
      await waitForTime(page, earlierMs + 600_000);
      for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
      await page.locator('#moment').waitFor({ state: 'detached' });
      expect(await page.locator('#graph-disk .chart:focus').count()).toBe(1);
    });

    test('a click opens a list that is accessible', async () => {
      const page = await demo.open(path);
      // An update during the test of axe would remove the elements that it examines.
      await page.route('**/live?results', (route) => route.fulfill({ contentType: 'text/event-stream', body: '' }));
      await page.reload();
      await page.locator('#graph-cpu .chart').click();
      await waitForTime(page, chosenMs(page));
      expect(await findAccessibilityFaults(page)).toEqual([]);
    });
  });
});
