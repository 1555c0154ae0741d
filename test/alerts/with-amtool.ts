import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { run } from '../support/labs/lab.ts';
import { type AlertLab, programOf } from '../support/labs/needs.ts';
import { temporaryFile } from '../support/temporary.ts';
import { alertsFolder, readShipped, uncomment } from './shipped.ts';

const configuration = `--config.file=${alertsFolder}alertmanager.yml`;
/** Data that Alertmanager passes to a template. */
const alert = (status: string, labels: object, annotations: object, generatorURL = '') => ({
  status,
  labels: { cluster: 'rack 1', ...labels },
  annotations,
  generatorURL,
  startsAt: '2026-12-18T10:00:00Z',
  endsAt: '2026-12-18T10:30:00Z',
});
const ofOsd = {
  description: 'Its data is copied.',
  runbook_url: '/runbooks/CephOsdDown.md',
  dashboard_url: '/d/rackwatch-storage',
  dashboard_panel: '4711',
  verdict: 'The cluster is degraded.',
};
const osd = { alertname: 'CephOsdDown', member: 'abydos', severity: 'warning' };
const severalAlerts = {
  receiver: 'mail',
  status: 'firing',
  externalURL: 'http://alertmanager',
  groupLabels: {},
  commonAnnotations: {},
  commonLabels: { cluster: 'rack 1' },
  alerts: [
    alert(
      'firing',
      osd,
      { summary: 'OSD 3 of abydos is down', ...ofOsd },
      'http://prometheus/graph?g0.expr=a+%3D%3D+1',
    ),
    alert('firing', osd, { summary: 'OSD 4 of abydos is down', ...ofOsd }),
    alert(
      'firing',
      { alertname: 'Own', severity: 'critical' },
      { summary: 'An own alert', runbook_url: 'https://wiki.example.net/own' },
    ),
    alert(
      'resolved',
      { alertname: 'BmcPsuFailed' },
      { summary: 'Power supply PS2 of abydos has failed', last_seen: '2026-12-18 10:25', end_reason: 'repaired' },
    ),
  ],
};

export function renderTemplate(
  lab: AlertLab,
  name: string,
  type: 'text' | 'html',
  notification: object,
): Promise<string> {
  const data = temporaryFile('data.json');
  writeFileSync(data, JSON.stringify(notification));
  const source = [`--template.glob=${alertsFolder}templates/*.tmpl`, `--template.data=${data}`];
  const text = `{{ template "rackwatch.${name}" . }}`;
  return run(programOf(lab, 'amtool'), [
    'template',
    'render',
    ...source,
    `--template.type=${type}`,
    `--template.text=${text}`,
  ]);
}

/** Tests the shipped configuration of Alertmanager and its templates with amtool of this release. */
export function testAlertmanagerFiles(lab: AlertLab): void {
  const amtool = (...args: readonly string[]) => run(programOf(lab, 'amtool'), args);

  test('prints the release of amtool', async () => {
    const version = await amtool('--version');
    process.stdout.write(`${version.split('\n')[0]}\n`);
    expect(version).toMatch(/, version \d+\.\d+/);
  });

  test('Alertmanager accepts its configuration and templates', async () => {
    const output = await amtool('check-config', `${alertsFolder}alertmanager.yml`);
    expect(output).toContain('SUCCESS');
    expect(output).not.toContain('FAILED');
  });

  test('Alertmanager accepts its configuration with all optional receivers enabled', async () => {
    const file = temporaryFile('alertmanager.yml');
    const text = uncomment(readShipped('alertmanager.yml')).replace('templates/*', `${alertsFolder}templates/*`);
    writeFileSync(file, text);
    const names = (parse(text) as { receivers: { name: string }[] }).receivers.map(({ name }) => name);
    expect(names).toEqual(expect.arrayContaining(['slack', 'telegram', 'discord', 'ntfy', 'pushover']));
    const output = await amtool('check-config', file);
    expect(output).toContain(` - ${names.length} receivers`);
    expect(output).not.toContain('FAILED');
  });

  const render = (name: string, type: 'text' | 'html' = 'text', notification: object = severalAlerts) =>
    renderTemplate(lab, name, type, notification);

  test('several alerts of one kind are a list, with a link to a prefilled silence', async () => {
    expect((await render('mail.text')).trim().split('\n')).toEqual([
      'WARNING: OSD 3 of abydos is down',
      'Its data is copied.',
      'The cluster is degraded.',
      'reported at 2026-12-18 10:00 UTC',
      'runbook: https://git.example.net/rackwatch/alerts/runbooks/CephOsdDown.md',
      `dashboard: https://grafana.example.net/d/rackwatch-storage?from=${Date.UTC(2026, 11, 18, 9)}&to=now&viewPanel=4711&var-cluster=rack+1&var-member=abydos`,
      'query: http://prometheus/graph?g0.expr=a+%3D%3D+1',
      'Also: OSD 4 of abydos is down, reported at 2026-12-18 10:00 UTC',
      '',
      'CRITICAL: An own alert',
      'reported at 2026-12-18 10:00 UTC',
      'runbook: https://wiki.example.net/own',
      '',
      'Resolved: Power supply PS2 of abydos has failed',
      'Reported at 2026-12-18 10:00 UTC, repaired at about 2026-12-18 10:25 UTC',
      '',
      'Silence: http://alertmanager/#/silences/new?filter=%7Bcluster%3D%22rack%201%22%7D',
    ]);
  });

  test('the title names the worst alert, and mail and text have the same links', async () => {
    expect((await render('title')).trim()).toBe('An own alert (+2) [rack 1]');
    const html = await render('mail.html', 'html');
    const links = [...html.matchAll(/href="([^"]+)"/g)].map(([, link = '']) => link.replaceAll('&#43;', '+'));
    const text = await render('mail.text');
    for (const link of links) expect(text).toContain(link.replaceAll('&amp;', '&'));
    expect(links).toHaveLength(5);
  });

  test('a page starts with its alert, and is not valid YAML', async () => {
    const page = await render('page');
    expect(page).toMatch(/^OSD 3 of abydos is down\nIts data is copied.\nThe cluster is degraded.\n/);
    const resolved = await render('page', 'text', { ...severalAlerts, alerts: severalAlerts.alerts.slice(-1) });
    expect(parse(resolved)).toMatch(/^Reported at .* repaired at about 2026-12-18 10:25 UTC/);
    expect(() => parse(page)).toThrow();
  });

  test('an outage says each thing once, also if it has become critical', async () => {
    const annotations = {
      summary: 'web/www is down',
      description: 'Start web/www. Affected: clients of example.net.',
      runbook_url: '/runbooks/InstanceDown.md',
      fault_period: '2026-12-18 09:59 +0000/2026-12-18 10:25 +0000',
      last_seen_local: '2026-12-18 10:25 +0000',
    };
    const commonLabels = { alertname: 'Outage', outage: 'instance.web.www' };
    const textOf = (name: string, status: string) => {
      const alerts = ['critical', 'warning'].map((severity) =>
        alert(status, { ...commonLabels, severity }, { ...annotations, end_reason: 'repaired' }),
      );
      return render(name, 'text', { ...severalAlerts, status, commonLabels, alerts }).then((text) => text.trim());
    };
    expect(await textOf('title', 'firing')).toBe('web/www is down');
    const page = await textOf('page', 'firing');
    expect(page.split('\n')).toEqual([
      annotations.description,
      'Since 09:59 +0000',
      expect.stringMatching(/^Runbook: /),
    ]);
    expect(() => parse(page)).toThrow();
    expect(await textOf('page', 'resolved')).toBe('Began 2026-12-18 09:59, repaired at about 10:25 +0000');
    expect(await textOf('mail.text', 'firing')).toMatch(
      /^CRITICAL: Start web.*\nsince .*\nrunbook: .*\n\nSilence: .*$/,
    );
    for (const status of ['firing', 'resolved'])
      expect((await textOf('mail.html', status)).match(/is down/g)).toHaveLength(1);
  });

  const closed = (...reasons: readonly (string | undefined)[]) => {
    const fault_period = '2026-12-18 09:59 +0100/2026-12-18 10:25 +0100';
    const alerts = reasons.map((end_reason) => alert('resolved', osd, { summary: 'OSD 3', fault_period, end_reason }));
    return { ...severalAlerts, status: 'resolved', alerts };
  };

  test.each([
    ['repaired', 'Resolved', '09:59, repaired at about 10:25 +0100'],
    [
      'accepted until 2026-12-19 08:00 +0100',
      'Accepted',
      '09:59 +0100, and is still there. Accepted until 2026-12-19 08:00 +0100',
    ],
    [
      'planned work until 2026-12-18 12:00 +0100',
      'Planned work',
      '09:59 +0100, and is still there. Planned work until 2026-12-18 12:00 +0100',
    ],
    [
      'no further events',
      'No further events',
      '09:59, no further events as of 10:25 +0100. The cause may still be there',
    ],
    [undefined, 'No longer reported', '09:59, last seen at about 10:25 +0100'],
    ['a reason of a later release', 'No longer reported', '09:59, last seen at about 10:25 +0100'],
  ])('the reason "%s" closes as "%s"', async (reason, title, text) => {
    const notification = closed(reason);
    expect((await render('title', 'text', notification)).trim()).toBe(`${title}: OSD 3 [rack 1]`);
    expect((await render('page', 'text', notification)).trim()).toBe(`Began 2026-12-18 ${text}`);
    expect((await render('mail.text', 'text', notification)).trim()).toBe(`${title}: OSD 3\nBegan 2026-12-18 ${text}`);
    const html = await render('mail.html', 'html', notification);
    const looksRepaired = [/resolved|repaired/i.test(html), html.includes('#37872d')];
    expect(looksRepaired).toEqual([reason === 'repaired', reason === 'repaired']);
    expect((await render('color', 'text', notification)).trim()).toBe(reason === 'repaired' ? 'good' : '#6b7482');
  });

  test('a group is only resolved if each of its alerts was repaired', async () => {
    expect(await render('title', 'text', closed('repaired', 'repaired'))).toMatch(/^Resolved: /);
    const mixed = closed('repaired', 'accepted until 2026-12-19 08:00 +0100');
    expect(await render('title', 'text', mixed)).toMatch(/^No longer reported: /);
    expect((await render('page', 'text', mixed)).match(/^.*: OSD 3$/gm)).toEqual([
      'Resolved: OSD 3',
      'Accepted: OSD 3',
    ]);
  });

  test('a long title ends with a whole word, and fits Pushover', async () => {
    const summary = `${'unavailable '.repeat(15)}(default/web)`;
    const notification = {
      ...closed(),
      commonLabels: { cluster: 'c'.repeat(99) },
      alerts: Array(100).fill(alert('resolved', osd, { summary })),
    };
    const title = (await render('title', 'text', notification)).trim();
    expect(title).toMatch(/^No longer reported: (unavailable )+unavailable… \(\+99\) \[c+\]$/);
    expect(title.length).toBeLessThanOrEqual(250);
  });

  test.each(['http://127.0.0.1:9090/graph', 'http://localhost:9090/graph', 'http://[::1]:9090/graph'])(
    'mails omit the link to %s',
    async (url) => {
      const notification = { ...severalAlerts, alerts: [alert('firing', osd, {}, url)] };
      for (const name of ['mail.text', 'mail.html'])
        expect(await render(name, 'text', notification)).not.toContain('9090');
    },
  );

  test('an alert without a summary and severity is named', async () => {
    const notification = { ...severalAlerts, alerts: [alert('firing', { alertname: 'Own' }, {})] };
    expect((await render('title', 'text', notification)).trim()).toBe('Own [rack 1]');
    expect(await render('mail.text', 'text', notification)).toMatch(/^Own\nreported at /);
    expect(await render('mail.html', 'html', notification)).toMatch(/bold">Own<.*">reported at /s);
    expect(await render('page', 'text', notification)).toMatch(/^Reported at /);
  });

  test.each([
    [['alertname=Watchdog', 'severity=none'], 'deadmansswitch'],
    [['alertname=MemberInMaintenance', 'severity=none', 'member=abydos'], 'nobody'],
    [['alertname=WeeklyReport', 'severity=none'], 'weekly'],
    [['alertname=BgpTransitLost', 'severity=critical'], 'pager,mail'],
    [['alertname=BmcPsuFailed', 'severity=warning', 'component=hardware'], 'mail'],
    [['alertname=Outage', 'severity=critical'], 'pager,mail'],
    [['alertname=Outage', 'severity=warning'], 'mail'],
    [['alertname=InstanceDisplaced', 'severity=info'], 'digest'],
    [['alertname=SomebodyElses'], 'mail'],
    [['alertname=Odd', 'severity=page'], 'mail'],
  ])('%j goes to %s', async (labels, receivers) => {
    const args = ['config', 'routes', 'test', configuration, `--verify.receivers=${receivers}`, ...labels];
    // amtool may also print a warning that it uses no server.
    expect((await amtool(...args)).trim().split('\n')).toContain(receivers);
  });
}
