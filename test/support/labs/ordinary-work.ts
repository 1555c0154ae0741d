import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ReportResponse } from '../../../src/http/responses/report.ts';
import { script } from './lab.ts';
import { install, record } from './ordinary-work/watch.ts';
import type { Rackwatch } from './rackwatch.ts';

const UNKNOWN_REASON = 'warning InstanceStopUnexplained';
/** The only instance that the owner leaves stopped without `may_stop`. */
const UNSEEN_STOP = 'supervised has stopped for an unknown reason';
const slow = { timeout: 600_000 };

/** @param release `lxd`, or that of Incus. Its standalone server must run. */
export function testOrdinaryWork(release: 'lxd' | '6' | '7', { isReadOnly = false } = {}): void {
  const work = (step: string) => script('ordinary-work', 'work.sh', { args: [release, step], timeoutMs: 600_000 });
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-day-'));
  let serve: () => Promise<Rackwatch>;
  let rackwatch: Rackwatch;
  let day: ReturnType<typeof record>;
  const week = async () => (await (await fetch(`${rackwatch.url}/api/report`)).json()) as ReportResponse;

  async function repair(step: string, closingMessage = /^resolved /): Promise<void> {
    await work(step);
    await day.pass(10);
    expect((await rackwatch.verdict()).sentence).toMatch(/^All is well/);
    expect(day.mails()).toEqual([expect.stringMatching(closingMessage)]);
    day = record(() => rackwatch.url);
  }

  beforeAll(async () => {
    await work('morning');
    const access = isReadOnly ? '--read-only' : '--full-access';
    ({ serve } = install(['--yes', access, '--token', (await work('token')).trim()], folder));
    rackwatch = await serve();
    day = record(() => rackwatch.url);
  }, 900_000);

  afterAll(async () => {
    await rackwatch?.stop();
    rmSync(folder, { recursive: true });
  });

  const result = isReadOnly ? 'one warning about a lasting stop' : 'no message, and no outage in the week';

  test(`a day of ordinary work ends with ${result}`, { timeout: 1_200_000 }, async () => {
    await day.pass(66);
    const steps = { begin_work: 3, end_work: 8, reconfigure: 8, back_up: 20, resume: 3, reboot_server: 20 };
    for (const [step, minutes] of Object.entries(steps)) {
      // rackwatch runs on the same server.
      if (step === 'reboot_server') await rackwatch.stop();
      await work(step);
      if (step === 'reboot_server') rackwatch = await serve();
      await day.pass(minutes);
      const { parts } = await rackwatch.verdict();
      const faults = parts.flatMap(({ findings }) => findings).filter(({ state }) => state !== 'info');
      expect(
        faults.map(({ text }) => text).filter((text) => !isReadOnly || !text.endsWith(UNSEEN_STOP)),
        step,
      ).toEqual([]);
    }
    if (isReadOnly) {
      expect(day.mails()).toEqual([UNKNOWN_REASON]);
      // Deleting an instance is not a recovery.
      return repair('delete_supervised', /^ended InstanceStopUnexplained$/);
    }
    const { incidents, outageMs, uptime } = await week();
    expect({ incidents, outageMs, lost: uptime.filter(({ downMs }) => downMs > 0) }).toEqual({
      incidents: [],
      outageMs: 0,
      lost: [],
    });
    expect(day.mails()).toEqual([]);
    day = record(() => rackwatch.url);
  });

  test('the crash of a service is one message, also soon after a reboot', slow, async () => {
    await work('crash');
    // The second round of the probe decides the urgency, so it needs its real interval.
    await day.pass(3, 30);
    await day.pass(6);
    expect(day.mails()).toEqual([isReadOnly ? UNKNOWN_REASON : 'critical instance.default.web']);
    expect((await week()).outageMs).toBeGreaterThan(0);
    await repair('start_web');
  });

  test('a crash while rackwatch restarts is one warning', slow, async () => {
    await rackwatch.stop();
    await work('crash');
    rackwatch = await serve();
    await day.pass(8, 60);
    expect(day.mails()).toEqual([UNKNOWN_REASON]);
    await repair('start_web');
  });

  test('a service that does not come back after a backup is one message', slow, async () => {
    await work('disable_service');
    await work('stop_web');
    await day.pass(3, 60);
    await work('start_web');
    await day.pass(8, 60);
    expect(day.mails()).toEqual([expect.stringMatching(/^critical probe.*:8080$/)]);
    await repair('enable_service');
  });

  test('an instance that only has its private IPv6 address left is an outage', slow, async () => {
    await work('drop_ipv4');
    await day.pass(10, 60);
    expect(day.mails()).toEqual(['warning nic.default.docker.eth0.ipv4']);
    await repair('renew_ipv4');
  });

  test.each([
    ['pool', 'boot_without_pool', 'return_pool', 'the storage pool data'],
    // Only the server's warnings have the error.
    ['network', 'boot_beside_resolver', 'stop_resolver', isReadOnly ? 'is not started' : 'Address already in use'],
  ])('a %s that is missing after a reboot has its own message', slow, async (kind, boot, mend, text) => {
    await work('shut_down');
    await day.pass(4, 30);
    expect(day.mails()).toEqual(['critical server']);
    await work(boot);
    await day.pass(6, 60);
    await day.pass(12);
    expect(day.mails().toSorted()).toEqual([expect.stringMatching(/^critical /), 'resolved server']);
    expect(day.outage('target')).toContain('answers again, but not everything is back yet');
    expect(day.outage(kind === 'pool' ? kind : 'instance')).toContain(text);
    await repair(mend);
  });
}
