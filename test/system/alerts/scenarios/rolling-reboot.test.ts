import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ScenarioRunner } from '../../../../src/demo/scenario-runner.ts';
import { type AlertingStack, startAlertingStack } from '../../../alerts/alerting-stack.ts';
import { shortenIntervals } from '../../../alerts/copies.ts';
import { describeLab, until } from '../../../support/labs/lab.ts';
import { type Prometheus, startPrometheus } from '../../../support/labs/prometheus.ts';
import { slowdown } from '../../../support/labs/slowdown.ts';
import { type Episode, episodesOf } from './episodes.ts';
import { waitForSummary } from './summary.ts';

/**
 * Factor by which all intervals are shortened: 45 minutes of reboots take less than four. With a higher factor, alerts
 * with `for: 1m` would fire after too few scrapes.
 */
const SPEED = 12 / slowdown;

/** Ceph's own rules, from Debian's package ceph-prometheus-alerts. */
const CEPH_RULES = '/etc/prometheus/ceph/ceph_default_alerts.yml';

/** Starts a second Prometheus with Ceph's own rules and without Alertmanager, which scrapes the same rackwatch. */
async function startCephRules(rackwatch: string): Promise<{ prometheus: Prometheus; folder: string }> {
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-ceph-rules-'));
  writeFileSync(join(folder, 'ceph.yml'), shortenIntervals(readFileSync(CEPH_RULES, 'utf8'), SPEED));
  const prometheus = await startPrometheus({
    global: {
      scrape_interval: `${1500 * slowdown}ms`,
      scrape_timeout: `${1500 * slowdown}ms`,
      evaluation_interval: `${1500 * slowdown}ms`,
    },
    rule_files: [join(folder, 'ceph.yml')],
    // The rules select this job name.
    scrape_configs: [{ job_name: 'ceph', static_configs: [{ targets: [rackwatch] }], params: { source: ['ceph'] } }],
  });
  return { prometheus, folder };
}

describeLab('alertmanager', () => {
  let stack: AlertingStack;
  let cephRules: Awaited<ReturnType<typeof startCephRules>>;

  beforeAll(async () => {
    stack = await startAlertingStack(SPEED);
    cephRules = await startCephRules(stack.rackwatch);
    const isQuiet = async () =>
      (await cephRules.prometheus.query('up == 1')).length > 0 &&
      (await cephRules.prometheus.query('ALERTS')).length === 0;
    await until(isQuiet, { what: "Ceph's own rules report no fault" });
  });

  afterAll(async () => {
    await cephRules?.prometheus.stop();
    if (cephRules) rmSync(cephRules.folder, { recursive: true });
    await stack?.close();
  });

  const isInMaintenance = async () =>
    (await stack.prometheus.query('ALERTS{alertname="MemberInMaintenance"}')).length > 0;
  /** Subjects of mails about critical alerts and warnings. Alerts with the severity info are only in the digest. */
  const urgentSubjects = () =>
    stack.inbox.mails.map(({ subject }) => subject).filter((text) => !text.startsWith('[digest]'));

  test('a rolling reboot of three members notifies nobody above info', { timeout: 370_000 * slowdown }, async () => {
    const runner = new ScenarioRunner(stack.state);
    const began = Date.now();
    await runner.play('rolling-reboot').ended;
    await until(async () => !(await isInMaintenance()), { what: 'the last maintenance has ended', timeoutMs: 90_000 });
    // Alertmanager pings the dead man's switch at fixed intervals.
    const pingsBefore = stack.inbox.pings();
    await until(() => stack.inbox.pings() >= pingsBefore + 5, { what: 'muted alerts had enough time to be sent' });
    const ownEpisodes = await episodesOf(stack.prometheus, 'severity=~"critical|warning"', began);
    const cephEpisodes = await episodesOf(cephRules.prometheus, 'severity=~"critical|warning"', began);
    report('muted alerts of rackwatch', ownEpisodes);
    report("alerts of Ceph's own rules", cephEpisodes);
    expect(urgentSubjects()).toEqual([]);
    expect(stack.inbox.pages).toEqual([]);
    const maintenances = await episodesOf(stack.prometheus, 'alertname="MemberInMaintenance"', began);
    expect(maintenances.map(({ count, member }) => [member, count])).toEqual([
      ['abydos', 1],
      ['langara', 1],
      ['orilla', 1],
    ]);
    expect(cephEpisodes.length).toBeGreaterThan(0);
  });

  test('other faults during a reboot are reported', { timeout: 200_000 * slowdown }, async () => {
    const { faults } = stack.state;
    stack.state.evacuate('orilla');
    await until(isInMaintenance, { what: 'orilla is in maintenance' });
    stack.state.hang('orilla');
    const began = Date.now();
    faults.failedSupplies.add('abydos/PS2');
    faults.downOsds.add(5);
    faults.downPeers.add('192.0.2.1');
    const arrivalOf = (text: string) => stack.inbox.mails.find(({ subject }) => subject.includes(text))?.at ?? 0;
    const subjects = [
      await waitForSummary(stack.prometheus, 'BmcPsuFailed', { member: 'abydos', psu: 'PS2' }),
      await waitForSummary(stack.prometheus, 'CephOsdDown', { osd: '5' }),
      '192.0.2.1',
    ];
    await until(() => subjects.every(arrivalOf), { what: `mails about ${subjects.join(', ')}`, timeoutMs: 150_000 });
    expect(await isInMaintenance()).toBe(true);
    for (const subject of subjects) {
      const seconds = ((arrivalOf(subject) - began) * SPEED) / 1000;
      process.stdout.write(`${subject}: notified after ${Math.round(seconds)} s of simulated time\n`);
    }
    expect(urgentSubjects().filter((text) => !subjects.some((subject) => text.includes(subject)))).toEqual([]);
  });
});

function report(title: string, episodes: readonly Episode[]): void {
  const lines = episodes.map(
    ({ alertname, count, member, severity }) => `  ${count} × ${alertname} ${member} ${severity}`,
  );
  process.stdout.write(`${title}:\n${lines.join('\n')}\n`);
}
