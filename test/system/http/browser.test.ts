import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { mainScenarios, scenarios } from '../../../src/demo/scenarios/index.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import { findAccessibilityFaults, findOverflows, startDemoInBrowser, waitForState } from './in-browser.ts';

const paths = [
  ...['', 'servers', 'servers/abydos', 'rack?part=osd.3&without=orilla', 'instances', 'instances/web/blog', 'storage'],
  ...['pools/local', 'ceph-pools/lxd-ssd', 'osds/5?range=day', 'network', 'networks/web/web', 'routers/frr1'],
  ...[
    'switches/sw01',
    'services',
    'probes',
    'disks',
    'history',
    'monitoring',
    'room',
    'search?q=web',
    'runbooks/InstanceDown',
  ],
  ...['week', 'instances?show=uptime', 'instances/infra/mail?range=year', 'instances?range=month', 'servers?at=never'],
];
const pathsWithFaults = ['', 'servers/orilla', 'instances/web/www2', 'rack', 'services', 'history'];

const screens = [
  ['light', 1440],
  ['dark', 390],
  ['dark', 1440],
  ['light', 390],
] as const;

const firstName = (page: Page) => page.locator('tbody td').first().textContent();
const nextUpdate = (page: Page) =>
  page.evaluate(
    () => new Promise((resolve) => document.addEventListener('updated', () => resolve(true), { once: true })),
  );

describeLab('chromium', () => {
  let demo: Awaited<ReturnType<typeof startDemoInBrowser>>;
  beforeAll(async () => {
    demo = await startDemoInBrowser();
  });
  afterAll(() => demo?.close());

  async function expectUsable(selected: readonly string[], colorScheme: 'light' | 'dark', width: number) {
    const page = await demo.open('', { colorScheme, viewport: { width, height: 800 } });
    // An update during the test of axe would remove the elements that it examines.
    await page.route('**/live?results', (route) => route.fulfill({ contentType: 'text/event-stream', body: '' }));
    for (const path of selected) {
      // On a busy machine, a list of the demo can time out. Its things then have no page until the next read.
      await until(async () => (await page.goto(demo.url + path))?.ok(), {
        what: `${path} is found`,
        timeoutMs: 200_000,
      });
      await page.$$eval('details:not(.menu)', (all) => all.map((one) => one.setAttribute('open', '')));
      expect.soft(await findOverflows(page), path).toEqual([]);
      expect.soft(await findAccessibilityFaults(page), path).toEqual([]);
    }
  }

  // The other two screens follow with a dead server.
  test.each(screens.slice(0, 2))('every page is accessible and fits in %s mode at %d pixels', (scheme, width) =>
    expectUsable(paths, scheme, width),
  );

  test('the keyboard reaches the search and its results', async () => {
    const page = await demo.open('servers/abydos');
    await page.keyboard.press('/');
    await page.keyboard.type('10.103.0.15');
    await page.locator('#suggestions a').first().filter({ hasText: '10.103.0.15' }).waitFor();
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await page.waitForURL(`${demo.url}instances/web/blog`);
  });

  test('a filter works while typing, and an update keeps it, the focus and what is open', async () => {
    const page = await demo.open('instances?sort=-name');
    await page.getByRole('searchbox', { name: 'Name or address', exact: true }).pressSequentially('redis');
    await until(async () => (await firstName(page)) === 'redis2 db', { what: 'the table is filtered' });
    await nextUpdate(page);
    await page.keyboard.type('1');
    await until(async () => (await firstName(page)) === 'redis1 db', { what: 'the field still has the focus' });
    expect(page.url()).toBe(`${demo.url}instances?q=redis1&sort=-name`);
    // A timeout of the demo would change the answer, and with it the section.
    const staysOpen = async () => {
      await page.goto(`${demo.url}servers/abydos`);
      await page.locator('#conditions summary').press('Enter');
      await nextUpdate(page);
      return (await page.locator('#conditions[open] summary:focus').count()) === 1;
    };
    await until(staysOpen, { what: 'a section stays open and focused', timeoutMs: 200_000 });
  });

  test('filter, order and pages work without JavaScript', async () => {
    const page = await demo.open('instances', { javaScriptEnabled: false });
    await page.getByRole('link', { name: 'Next' }).click();
    await page.waitForURL(/page=2/);
    await page.getByRole('combobox', { name: 'project' }).selectOption('db');
    await page.getByRole('button', { name: 'Filter' }).click();
    await page.waitForURL(/project=db/);
    await page.getByRole('link', { name: 'Name', exact: true }).click();
    await page.waitForURL(/sort=name/);
    expect(await firstName(page)).toBe('mariadb db');
    await page.getByRole('button', { name: 'Reset' }).click();
    await page.waitForURL(demo.url);
  });

  test('times are in the zone of the viewer', async () => {
    const page = await demo.open('history', { timezoneId: 'Asia/Kathmandu' });
    const start = page.locator('tbody [data-time]').first();
    const local = new Date(Number(await start.getAttribute('data-time')) + 345 * 60_000);
    expect((await start.textContent())?.slice(-5)).toBe(local.toISOString().slice(11, 16));
  });

  test('a page without a connection shows that it is outdated, until the connection returns', async () => {
    const page = await demo.open('');
    await waitForState(page, 'ok');
    await page.route(demo.url, (route) => route.abort());
    await page
      .getByRole('alert')
      .getByText(/last known state, from \d\d:\d\d, was: OK/)
      .waitFor();
    expect([await page.textContent('h1'), await page.title()]).toEqual([
      'No connection to rackwatch',
      expect.stringMatching(/^No connection/),
    ]);
    expect(await page.getAttribute('link[rel=icon]', 'href')).toMatch(/^data:/);
    await page.route(demo.url, (route) => route.fulfill({ status: 401 }));
    await page.getByRole('heading', { name: 'rackwatch has refused the login' }).waitFor();
    await page.unroute(demo.url);
    await page.getByRole('alert').waitFor({ state: 'hidden' });
    await waitForState(page, 'ok');
    expect(await page.textContent('h1')).toContain('All is well');
  });

  test('a phone shows the sorted column beside the names, and the others after a swipe', async () => {
    const page = await demo.open('instances?sort=-network', { viewport: { width: 390, height: 844 } });
    const isInView = (name: string) =>
      page.getByRole('columnheader', { name, exact: true }).evaluate((cell) => {
        const { left, right } = cell.getBoundingClientRect();
        return left >= 0 && right <= innerWidth;
      });
    expect([await isInView('Network'), await isInView('Disk latency')]).toEqual([true, false]);
    await page.locator('.scroll').evaluate((table) => table.scrollTo(table.scrollWidth, 0));
    expect([await isInView('Name'), await isInView('Disk latency')]).toEqual([true, true]);
  });

  test('a wall display has no controls', async () => {
    const page = await demo.open('?kiosk', { viewport: { width: 1920, height: 1080 } });
    expect(await page.locator(':is(button, summary, input, nav):visible').count()).toBe(0);
    expect([await page.locator('h1').isVisible(), await findOverflows(page)]).toEqual([true, []]);
  });

  test('the keyboard starts a scenario, and page, title and icon show the fault without a reload', async () => {
    const page = await demo.open('');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    expect(await page.locator('.scenarios button:visible').count()).toBe(mainScenarios.length);
    await page.locator('.scenarios summary').press('Enter');
    expect(await page.locator('.all-scenarios button:visible').allTextContents()).toEqual(
      scenarios.map(({ name }) => name),
    );
    expect(await findAccessibilityFaults(page)).toEqual([]);
    for (const key of ['Tab', 'Tab']) await page.keyboard.press(key);
    const focused = page.locator(':focus-visible');
    expect(await focused.evaluate((one) => [one.textContent, getComputedStyle(one).outlineStyle])).toEqual([
      'member-dies',
      'solid',
    ]);
    await page.keyboard.press('Enter');
    const runbook = page.locator('a[href*="runbooks/BmcPoweredOff"]').first();
    await runbook.waitFor();
    await page.getByRole('heading', { level: 1, name: /langara.*\b19\b/ }).waitFor();
    await waitForState(page, 'broken');
    await page.getByText('Accept…').first().press('Enter');
    expect(await page.locator('.command:visible').textContent()).toContain('BmcPoweredOff server.langara');
    await page.keyboard.press('Escape');
    await runbook.click();
    await page.getByRole('heading', { name: 'Diagnosis' }).waitFor();
    await page.getByRole('link', { name: 'Back to the overview' }).waitFor();
    expect(await page.locator('main').textContent()).toMatch(/^(?!.*MEMBER).*langara/s);
  });

  test.each(screens.slice(2))(
    'with a dead server, pages are accessible and fit in %s mode at %d pixels',
    (scheme, width) => expectUsable(pathsWithFaults, scheme, width),
  );
});
