import { expect, onTestFinished, test, vi } from 'vitest';
import { startDemoRack } from '../../src/demo/index.ts';
import { findScenario } from '../../src/demo/scenarios/index.ts';
import { openHttpSink } from '../support/labs/http-sink.ts';
import { until } from '../support/labs/lab.ts';
import type { AlertLab } from '../support/labs/needs.ts';
import { startRackwatch } from '../support/labs/rackwatch.ts';
import { slowdown } from '../support/labs/slowdown.ts';
import { startMessengers } from './messengers.ts';

const SPEED = 15 / slowdown;
const SCRAPE_MS = 4000 * slowdown;
/** rackwatch keeps an alert for three real minutes after the repair. */
const WAIT_MS = 300_000 * slowdown;
const ZONE = 'Asia/Kathmandu';

const minuteOf = (atMs: number): string => new Date(atMs).toLocaleString('sv', { timeZone: ZONE }).slice(0, 16);

async function startInTwoZones(lab: AlertLab) {
  const rack = await startDemoRack();
  onTestFinished(() => rack.close());
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('TZ', ZONE);
  const rackwatch = await startRackwatch({ sources: { lxd: { ...rack.sources['lxd'], min_age: '1s' } } });
  onTestFinished(async () => void (await rackwatch.stop()));
  vi.stubEnv('TZ', 'America/Denver');
  const port = Number(new URL(rackwatch.url).port);
  const nodeExporter = await openHttpSink();
  onTestFinished(nodeExporter.close);
  const nodePort = Number(new URL(nodeExporter.url).port);
  const messengers = await startMessengers({ lab, port, nodePort, targets: 1, speed: SPEED, scrapeMs: SCRAPE_MS });
  onTestFinished(messengers.close);
  const awaitMail = (start: string) =>
    until(() => messengers.inbox.mails.find(({ subject }) => subject.startsWith(start)), {
      what: `the mail "${start}"`,
      timeoutMs: WAIT_MS,
    });
  return { awaitMail, rackwatch, state: rack.state };
}

/** Runs rackwatch in another time zone than Prometheus and Alertmanager of this release. */
export function testDeliveredTimes(lab: AlertLab): void {
  test('mails have the times of the page, in the time zone of rackwatch', { timeout: 4 * WAIT_MS }, async () => {
    const { awaitMail, rackwatch, state } = await startInTwoZones(lab);
    const [stop, restart] = findScenario('instance-down').steps;
    stop?.act(state);
    const fault = await awaitMail('infra/mail ');
    const findings = (await rackwatch.verdict()).parts.flatMap((part) => part.findings);
    const start = minuteOf(findings.find(({ check }) => check === 'InstanceDown')?.sinceMs ?? 0);
    expect(fault.text).toContain(`since ${start} +0545`);
    expect(fault.html).toContain(`since ${start} &#43;0545`);

    restart?.act(state);
    const recovery = await awaitMail('Resolved: infra/mail ');
    // The minute of the repair is tested with a simulated clock, in message-times.ts.
    expect(recovery.text).toMatch(new RegExp(`^Began ${start}, repaired at about [-\\d :]+ \\+0545$`, 'm'));

    await rackwatch.stop();
    expect((await awaitMail('rackwatch is down')).text).toMatch(/^reported at [-\d :]+ \+0545$/m);
  });
}
