import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { ipmitool, simAddress, simPort, startSims, stopSims } from '../../support/labs/bmc.ts';
import { describeLab, run, until } from '../../support/labs/lab.ts';
import { type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';
import { temporaryFolder } from '../../support/temporary.ts';

const golden = fileURLToPath(new URL('../../sources/bmc/golden/demo.prom', import.meta.url));

describeLab(['bmc', 'promtool'], () => {
  const folder = temporaryFolder();
  let rackwatch: Rackwatch;

  beforeAll(async () => {
    const password = join(folder, 'password');
    writeFileSync(password, 's3cret-mon\n');
    await startSims(2);
    const targets = [1, 2].map((number) => ({ member: `sim${number}`, address: simAddress(number) }));
    const dead = { member: 'dead', address: '127.0.62.99' };
    rackwatch = await startRackwatch({
      sources: {
        bmc: {
          min_age: '1s',
          timeout: '60s',
          defaults: { user: 'monitor', password_file: password, port: simPort },
          targets: [...targets, dead],
          collectors: { power: false },
        },
      },
    });
  });
  afterAll(async () => {
    await rackwatch?.stop();
    await stopSims();
    rmSync(folder, { recursive: true });
  });

  test('two boards and a missing one, exposed over HTTP', async () => {
    const page = await rackwatch.scrapeUntil('both boards answer', (seen) =>
      ['sim1', 'sim2'].every((member) => seen.value('bmc_up', { member }) === 1),
    );
    expect(page.value('bmc_up', { member: 'dead' })).toBe(0);
    expect(page.find('bmc_sensor_state', { member: 'sim1', state: 'ok' })).toHaveLength(43);
    expect(page.value('bmc_psu_input_lost', { member: 'sim2', psu: 'PS2' })).toBe(1);
    expect(page.value('bmc_temperature_celsius', { member: 'sim1', sensor: 'CPU2 Temp' })).toBe(91);
    expect(`${page.text}${rackwatch.log()}`).not.toContain('s3cret-mon');
    expect(rackwatch.log()).not.toContain('MaxListenersExceeded');
    const file = join(folder, 'page.prom');
    writeFileSync(file, page.text.replaceAll(/^.*\bnodejs_.*\n/gm, ''));
    await run('sh', ['-c', `promtool check metrics < ${file}`]);
  });

  test('sessions are reused by the next scrape', async () => {
    const sent = async () => (await rackwatch.scrape()).value('bmc_requests_total', { member: 'sim1' }) ?? 0;
    const before = await sent();
    const page = await rackwatch.scrapeUntil(
      'the next cycle',
      (seen) => (seen.value('bmc_requests_total', { member: 'sim1' }) ?? 0) > before,
    );
    expect(page.value('bmc_sessions_total', { member: 'sim1' })).toBe(1);
  });

  test('a BMC that rejects the password says so, and a reload tries again', async () => {
    const password = join(folder, 'new-password');
    writeFileSync(password, 'new-secret\n');
    const target = { member: 'sim2', address: simAddress(2), port: simPort, user: 'monitor', password_file: password };
    const watcher = await startRackwatch({ sources: { bmc: { min_age: '0s', timeout: '60s', targets: [target] } } });
    onTestFinished(async () => void (await watcher.stop()));
    const findPaused = async () => {
      await watcher.scrape();
      const findings = (await watcher.verdict()).parts.flatMap((part) => part.findings);
      return findings.find((one) => one.check === 'BmcSilent' && JSON.stringify(one).includes('after a reload'));
    };
    const finding = await until(findPaused, { what: 'the logins are paused' });
    expect(finding.text).toContain('BMC sim2 rejects the login');
    expect(JSON.stringify(finding)).not.toContain('new-secret');

    const [id = ''] =
      (await ipmitool(2, 'user', 'list', '1'))
        .flat()
        .join('\n')
        .match(/^\d+(?= +monitor)/m) ?? [];
    await ipmitool(2, 'user', 'set', 'password', id, 'new-secret');
    expect((await watcher.reload()).status).toBe(200);
    await watcher.scrapeUntil('the BMC accepts the login', (page) => page.value('bmc_up', { member: 'sim2' }) === 1);
  });

  test('the expected page is valid Prometheus text', async () => {
    await run('sh', ['-c', `promtool check metrics < ${golden}`]);
  });
});
