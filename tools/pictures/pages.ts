import { join } from 'node:path';
import { type Browser, chromium } from 'playwright-core';
import type { VerdictResponse } from '../../src/http/responses/verdict.ts';
import { root } from '../docs/generated-files.ts';
import { findChromium, startProgram, waitUntil } from '../preview/programs.ts';

const WIDTH = 1360;

/** Paths of the pages by the name of their picture. All show the cluster after langara has lost its power. */
const pictures = {
  page: '/',
  rack: '/rack',
  probes: '/probes',
  week: '/week',
  instance: '/instances/web/www1',
};

/** Takes the pictures of the pages from the built demo, and returns their paths. */
export const drawPages = async (): Promise<readonly string[]> => [
  ...(await drawDemo(['--members', '1'], ({ state }) => state === 'ok', { 'one-server': '/' })),
  ...(await drawDemo(['--scenario', 'member-dies'], hasSettled, pictures)),
];

async function drawDemo(
  options: readonly string[],
  isReady: (verdict: VerdictResponse) => boolean,
  paths: Readonly<Record<string, string>>,
): Promise<readonly string[]> {
  const executablePath = findChromium();
  const demo = startProgram(process.execPath, ['dist/main.js', 'demo', '--listen', '127.0.0.1:0', ...options], root);
  const findUrl = () => /Overview +(\S+)\//.exec(demo.output())?.[1];
  const isSettled = async () => isReady((await (await fetch(`${findUrl()}/api/verdict`)).json()) as VerdictResponse);
  await Promise.race([waitUntil('the demo has settled', 300, isSettled), demo.failed]);
  // Chromium's sandbox does not work as root.
  const browser = await chromium.launch({ executablePath, args: ['--no-sandbox'] });
  try {
    const files: string[] = [];
    for (const [name, path] of Object.entries(paths)) files.push(await draw(browser, findUrl() + path, name));
    return files;
  } finally {
    await browser.close();
    await demo.stop();
  }
}

/** The switch is read once a minute, and a timeout only counts when it repeats. */
const SETTLE_MS = 100_000;

const hasSettled = ({ incidents }: VerdictResponse): boolean =>
  incidents.some(({ cause, sinceMs }) => cause.check === 'BmcPoweredOff' && Date.now() - sinceMs > SETTLE_MS);

async function draw(browser: Browser, url: string, name: string): Promise<string> {
  const page = await browser.newPage({ viewport: { width: WIDTH, height: 600 }, locale: 'en-GB', timezoneId: 'UTC' });
  const response = await page.goto(url);
  if (!response?.ok()) throw new Error(`${url}: HTTP ${response?.status()}`);
  const path = join(root, 'docs/pictures', `${name}.png`);
  await page.screenshot({ path, fullPage: true, animations: 'disabled' });
  await page.close();
  return path;
}
