import { join } from 'node:path';
import { type Browser, chromium, type Page } from 'playwright-core';
import type { Dashboard, PageOptions } from './page/model.ts';
import { openSite } from './site.ts';

/** Size of a laptop screen. */
const WIDTH = 1440;
/** Long, because Grafana's components are large. */
const TIMEOUT_MS = 180_000;

export interface RenderOptions {
  readonly chromium: string;
  readonly dashboards: readonly (readonly [name: string, dashboard: object])[];
  readonly out: string;
  readonly history: { readonly prometheus: string; readonly minutes: number | undefined; readonly endMs?: number };
  readonly expand: boolean;
  readonly url: string;
  readonly log: (line: string) => void;
}

/** Saves a picture of each dashboard as `<out>/<name>.png`; returns errors by dashboard. */
export async function renderAll(options: RenderOptions): Promise<readonly string[]> {
  const { dashboards, expand, history, log, out, url } = options;
  const from = history.minutes === undefined ? undefined : `now-${Math.ceil(history.minutes)}m`;
  const pages = dashboards.map(([name, dashboard]) => {
    const parameters = {
      ...(name === 'instance' ? BUSY_INSTANCE : {}),
      ...Object.fromEntries(new URLSearchParams(url)),
    };
    const pageOptions: PageOptions = { dashboard: dashboard as Dashboard, expand, parameters, from };
    return [name, pageOptions] as const;
  });
  const [first] = pages;
  if (!first) return [];
  const site = await openSite(history.prometheus, first[1]);
  // Chromium's sandbox does not work as root.
  const browser = await chromium.launch({ executablePath: options.chromium, args: ['--no-sandbox'] });
  const errors: string[] = [];
  try {
    for (const [name, pageOptions] of pages) {
      site.pageOptions = pageOptions;
      const path = join(out, `${name}.png`);
      errors.push(...(await draw(browser, site.url, path, history.endMs)).map((text) => `${name}: ${text}`));
      log(path);
    }
  } finally {
    await browser.close();
    await site.close();
  }
  return errors;
}

/** The first instance of the simulated rack has little data. */
const BUSY_INSTANCE = { 'var-project': 'infra', 'var-name': 'frr1' };

async function draw(browser: Browser, url: string, path: string, nowMs?: number): Promise<readonly string[]> {
  const page = await browser.newPage({ viewport: { width: WIDTH, height: 900 } });
  page.setDefaultTimeout(TIMEOUT_MS);
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  try {
    if (nowMs !== undefined) await page.clock.setSystemTime(nowMs);
    await page.goto(url);
    await page.waitForFunction(() => window.progress?.isDone());
    // As high as the dashboard, because tables only render visible rows.
    const height = await page.evaluate(() => document.documentElement.scrollHeight);
    await page.setViewportSize({ width: WIDTH, height });
    await settle(page);
    await page.screenshot({ path, animations: 'disabled' });
    errors.push(...(await page.evaluate(() => window.progress.errors())));
  } catch (error) {
    errors.push(String(error), ...(await page.evaluate(() => window.progress?.errors() ?? [])));
  } finally {
    await page.close();
  }
  return errors;
}

/** Waits until everything is loaded and ten frames are identical. */
async function settle(page: Page): Promise<void> {
  await page.waitForLoadState('networkidle');
  await page.evaluate(async () => {
    await document.fonts.ready;
    let before = -1;
    for (let still = 0; still < 10;) {
      await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
      const now = document.body.innerHTML.length;
      still = now === before ? still + 1 : 0;
      before = now;
    }
  });
}
