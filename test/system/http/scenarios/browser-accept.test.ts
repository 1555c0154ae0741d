import { writeFileSync } from 'node:fs';
import bcrypt from 'bcryptjs';
import { expect, onTestFinished, test } from 'vitest';
import { loadWebConfig } from '../../../../src/http/web-config.ts';
import { readAcceptances } from '../../../../src/verdict/silences/acceptances/files.ts';
import { cause } from '../../../alerts/messages/play.ts';
import { describeLab } from '../../../support/labs/lab.ts';
import { temporaryFile } from '../../../support/temporary.ts';
import { watchRackWith } from '../../../verdict/watched-rack.ts';
import { findAccessibilityFaults, findOverflows, startBrowser } from '../in-browser.ts';

const phone = {
  hasTouch: true,
  isMobile: true,
  viewport: { width: 390, height: 780 },
  timezoneId: 'Asia/Kolkata',
  httpCredentials: { username: 'owner', password: 'secret' },
};

async function startWithCrash() {
  const webFile = temporaryFile('web.yml');
  writeFileSync(webFile, `basic_auth_users:\n  owner: ${bcrypt.hashSync('secret', 4)}\n`);
  const { app, rack, scrapeUntil, server, stateFile } = await watchRackWith(loadWebConfig(webFile), ['lxd']);
  await scrapeUntil((findings) => expect(findings.filter(({ awaitsFirstRead }) => awaitsFirstRead)).toEqual([]));
  cause('start-fails')(rack.state);
  await scrapeUntil((findings) => expect(findings.map(({ state }) => state)).toContain('broken'));
  Object.assign(app.config, { accept_by_http: true });
  const browser = await startBrowser(await server.listen({ host: '127.0.0.1', port: 0 }));
  onTestFinished(() => browser.close());
  return { app, browser, stateFile };
}

describeLab('chromium', () => {
  test('a phone accepts a fault until its own morning, ends that, and announces work', async () => {
    const { app, browser, stateFile } = await startWithCrash();
    const page = await browser.open('faults/InstanceDown?project=games&name=minecraft', phone);
    const tap = async (text: string) => {
      const target = page.getByText(text, { exact: true }).first();
      await target.waitFor();
      await page.waitForLoadState();
      expect([await findOverflows(page), await findAccessibilityFaults(page)]).toEqual([[], []]);
      await target.tap();
    };
    await tap('Accept…');
    await tap('Until morning (08:00)');
    await page.getByRole('heading', { level: 1, name: /^Accepted outage: / }).waitFor();
    const [acceptance] = readAcceptances(stateFile).values();
    expect(new Date(acceptance?.untilMs ?? 0).toISOString()).toContain('T02:30:00');
    await tap('End acceptance');
    await page.locator('.incident.broken h2 a').tap();
    await page.waitForURL(/minecraft/);
    await tap('Plan work…');
    await tap('For four hours');
    await page.locator('.incident.maintenance').waitFor();
    expect(app.verdict().plannedWork).toMatchObject([{ thing: 'instance.games.minecraft' }]);
    await tap('End now');
    await page.locator('.incident.broken').waitFor();
  });
});
