import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { ReportResponse } from '../../../src/http/responses/report.ts';
import { describeMessage, messagesOf, sentTo } from '../../alerts/messages/play.ts';
import { evaluate } from '../../alerts/messages/prometheus.ts';
import { type Recording, STEP_SECONDS } from '../../alerts/messages/recording.ts';
import { run, script, until } from './lab.ts';
import { type Rackwatch, startRackwatch } from './rackwatch.ts';
import { applyReadOnlyRecipe } from './read-only.ts';

const program = fileURLToPath(new URL('../../../dist/main.js', import.meta.url));
const UNKNOWN_REASON = 'warning InstanceStopUnexplained';
/** The only instance that the owner leaves stopped without `may_stop`. */
const UNSEEN_STOP = 'supervised has stopped for an unknown reason';
const slow = { timeout: 600_000 };
const clock = new URL('ordinary-work/clock.mjs', import.meta.url);

/** Runs `init` with its defaults, and returns a function that starts `serve` with a clock that can be advanced. */
async function install(token: string, folder: string): Promise<() => Promise<Rackwatch>> {
  const file = join(folder, 'rackwatch.yaml');
  await run(process.execPath, [program, 'init', '--yes', '--token', token, '--config', file]);
  const config = parse(readFileSync(file, 'utf8'));
  // `serve` gets its file in another folder.
  const source = config.sources.lxd ?? config.sources.incus;
  for (const key of ['certificate', 'key_file']) source[key] = join(folder, source[key]);
  config.expectations.state_file = join(folder, 'state.json');
  return () => startRackwatch(config, undefined, ['--import', `${clock}?skips=${join(folder, 'skips.json')}`]);
}

/** Scrapes in simulated time. */
function record(urlOf: () => string) {
  const startMs = Date.now();
  const scrapes: { step: number; text: string }[] = [];
  let steps = 0;
  let mailCount = 0;
  const scrape = async (skipMs: number) =>
    (await fetch(`${urlOf()}/metrics`, { headers: { 'x-skip-ms': `${skipMs}` } })).text();
  return {
    async pass(minutes: number, skipSeconds = 120) {
      for (let seconds = 0; seconds < 60 * minutes; seconds += skipSeconds) {
        await scrape(1000 * skipSeconds);
        // A scrape only starts a round of the probes.
        const hasRound = (text: string) =>
          Number(/^rackwatch_snapshot_age_seconds.*"derived".* (\S+)$/m.exec(text)?.[1] ?? 0) < 30 && text;
        const text = await until(async () => hasRound(await scrape(0)), { what: 'a round of the probes' });
        scrapes.push({ step: steps, text });
        steps += skipSeconds / STEP_SECONDS;
      }
    },
    /** What the shipped rules and routes would have mailed since the last call. */
    mails() {
      const recording = { scrapes, startMs, steps } as unknown as Recording;
      const mails = sentTo('mail', messagesOf(evaluate([recording]))).slice(mailCount);
      mailCount += mails.length;
      return mails.map((mail) => describeMessage(mail).replace(/target\.\w+\.cluster/, 'server'));
    },
    /** The last texts of an outage, which its closing message has too. */
    outage(id: string) {
      const pattern = new RegExp(`^rackwatch_outage_info.*outage="${id}.*`, 'm');
      return scrapes.findLast(({ text }) => pattern.test(text))?.text.match(pattern)?.[0];
    },
  };
}

/** @param release `lxd`, or that of Incus. Its standalone server must run. */
export function testOrdinaryWork(release: 'lxd' | '6' | '7', { isReadOnly = false } = {}): void {
  const work = (step: string) => script('ordinary-work', 'work.sh', { args: [release, step], timeoutMs: 600_000 });
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-day-'));
  let serve: () => Promise<Rackwatch>;
  let rackwatch: Rackwatch;
  let day: ReturnType<typeof record>;
  const week = async () => (await (await fetch(`${rackwatch.url}/api/report`)).json()) as ReportResponse;

  async function repair(step: string): Promise<void> {
    await work(step);
    await day.pass(10);
    expect((await rackwatch.verdict()).sentence).toMatch(/^All is well/);
    expect(day.mails()).toEqual([expect.stringMatching(/^resolved /)]);
    day = record(() => rackwatch.url);
  }

  beforeAll(async () => {
    await work('morning');
    serve = await install((await work('token')).trim(), folder);
    if (isReadOnly && release !== 'lxd') await applyReadOnlyRecipe(release, 's1', join(folder, 'incus.crt'));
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
      return repair('delete_supervised');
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
