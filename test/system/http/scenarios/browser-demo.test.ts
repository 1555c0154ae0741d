import { expect, onTestFinished, test } from 'vitest';
import { describeLab } from '../../../support/labs/lab.ts';
import { startDemoInBrowser, waitForState } from '../in-browser.ts';

// Beside four other labs, the reads of the demo time out, and its state is not ok.
describeLab('chromium', () => {
  test('the demo prints a few lines, and its first page has a past', async () => {
    const demo = await startDemoInBrowser();
    onTestFinished(() => demo.close());
    expect(demo.output().split('\n').length).toBeLessThan(12);
    const page = await demo.open('?range=day');
    await waitForState(page, 'ok');
    expect(await page.locator('.tile').count()).toBe(7);
    const values = await page.locator('[data-values]').first().getAttribute('data-values');
    expect(values?.split(',').filter(Boolean)).toHaveLength(144);
    await page.locator('.chart').first().hover();
    expect(await page.locator('.pointed').first().textContent()).toMatch(/\d\d:\d0$/);
  });
});
