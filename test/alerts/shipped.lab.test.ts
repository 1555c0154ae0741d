import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { rackwatch } from '../cli/program.ts';
import { endedClusters } from '../dashboards/ended-clusters.ts';
import { failedSupplies } from '../dashboards/failed-supplies.ts';
import { silentBmc } from '../dashboards/silent-bmc.ts';
import { describeLab, run } from '../support/labs/lab.ts';
import { alertLabs, programOf } from '../support/labs/needs.ts';
import { runLast } from '../support/labs/priority.ts';
import { runPromtool } from '../support/labs/prometheus.ts';
import { temporaryFile, temporaryFolder } from '../temporary.ts';
import { endedSeries, singleReading } from './ended-series.ts';
import { firing, upgradeOfForty } from './forty-members.ts';
import { changes, installations } from './installations.ts';
import { isolateTests } from './isolated-tests.ts';
import { outages } from './outage.ts';
import { replay } from './replays.ts';
import { atAllIntervals } from './scrape-intervals.ts';
import { alertsFolder, isMuted, listShipped, readShipped, uncomment } from './shipped.ts';
import { smallClusters } from './small-clusters.ts';

runLast();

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
  verdict: 'State of the cluster: storage degraded',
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
    alert('resolved', { alertname: 'BmcPsuFailed' }, { summary: 'Power supply PS2 of abydos has failed' }),
  ],
};

const ruleFiles = listShipped('rules', '.yml').map((file) => `${alertsFolder}rules/${file}`);

for (const lab of alertLabs) {
  describeLab(lab, () => {
    const promtool = (...args: readonly string[]) => runPromtool(args, lab);
    const amtool = (...args: readonly string[]) => run(programOf(lab, 'amtool'), args);
    const testRules = async (path: string) =>
      expect(await promtool('test', 'rules', ...isolateTests(path))).toContain('SUCCESS');

    test('prints the releases', async () => {
      for (const version of [await promtool('--version'), await amtool('--version')]) {
        process.stdout.write(`${lab}: ${version.split('\n')[0]}\n`);
        expect(version).toMatch(/, version \d+\.\d+/);
      }
    });

    test('Prometheus accepts its configuration with all rules', async () => {
      expect(await promtool('check', 'config', `${alertsFolder}prometheus.yml`)).toContain(
        `${ruleFiles.length - 1} rule files found`,
      );
    });

    test('promtool finds no duplicate or suspicious rules', async () => {
      const output = await promtool('check', 'rules', '--lint=all', '--lint-fatal', ...ruleFiles);
      expect(output.match(/SUCCESS/g)).toHaveLength(ruleFiles.length);
    });

    test.each(listShipped('tests', '.yml'))('the tests of promtool pass for %s', async (file) => {
      await testRules(`${alertsFolder}tests/${file}`);
    });

    // These tests only run with one release of promtool, because their result does not depend on it.
    const once = lab === alertLabs[0] ? test : undefined;
    once?.each(['lxd.yml', 'ovn.yml', 'days.yml'])('the tests for LXD also pass for Incus: %s', async (file) => {
      const folder = temporaryFolder();
      const text = readShipped(`tests/${file}`)
        .replaceAll("'lxd_", "'incus_")
        .replaceAll('../rules/', `${alertsFolder}rules/`);
      writeFileSync(`${folder}/${file}`, text);
      expect(text).toContain("- series: 'incus_");
      await testRules(`${folder}/${file}`);
    });

    once?.each(listShipped('tests', '.yml'))(
      '%s pass with several clusters, lost scrapes, a restart, and things that differ in one label',
      async (file) => {
        const path = temporaryFile(file);
        writeFileSync(path, replay(file));
        await testRules(path);
      },
    );

    once?.each(
      listShipped('tests', '.yml')
        .flatMap((file) => [[file, atAllIntervals(file)] as const])
        .filter(([, text]) => text),
    )('critical alerts of %s fire at any scrape interval up to two minutes', async (file, text = '') => {
      const path = temporaryFile(file);
      writeFileSync(path, text);
      await testRules(path);
    });

    const ruleNames = listShipped('rules', '.yml').filter((file) => !/^(compat|recording)/.test(file));
    once?.each(ruleNames.flatMap((file) => [[file, false] as const, [file, true] as const]))(
      'no alert of %s fires for a series that ended after two scrapes, even if later scrapes fail: %s',
      async (file, thenLost) => {
        const path = temporaryFile(file);
        writeFileSync(path, endedSeries(file, thenLost));
        await testRules(path);
      },
    );

    once?.each(ruleNames)('no alert of %s fires for a single reading if scraped every two minutes', async (file) => {
      const path = temporaryFile(file);
      writeFileSync(path, singleReading(file));
      await testRules(path);
    });

    once?.each(ruleNames.flatMap((file) => [[file, false] as const, [file, true] as const]))(
      'alerts of %s fire while rackwatch is down, and end if their cluster is renamed: %s',
      async (file, isRenamed) => {
        const path = temporaryFile(file);
        writeFileSync(path, outages(file, isRenamed));
        await testRules(path);
      },
    );

    once?.('of forty members one is upgraded: that mutes what it explains, and no fault of another', async () => {
      const path = temporaryFile('forty.yml');
      writeFileSync(path, upgradeOfForty());
      expect(await promtool('test', 'rules', path)).toContain('SUCCESS');
      const muted = [...firing.explained, ...firing.faults].filter((one) => isMuted(one, firing.maintenance));
      expect(muted).toEqual(firing.explained);
    });

    once?.each([
      ['thresholds fit small clusters', smallClusters],
      ['dashboards list removed clusters for an hour, and dark ones while they are scraped', endedClusters],
      ['dashboards count unplugged power supplies as failed', failedSupplies],
      ['dashboards do not show a silent BMC as healthy', silentBmc],
      ['alerts work with other labels, jobs and histories than those of the shipped files', installations],
      ['repairs and intended changes cause no false alerts', changes],
    ])('%s', async (_, write) => {
      const path = temporaryFile('cases.yml');
      writeFileSync(path, write());
      await testRules(path);
    });

    once?.(
      'promtool accepts the rules that rackwatch prints with another cluster label and another limit',
      async () => {
        const { stdout } = await rackwatch('rules', '--cluster-label', 'site', '--set', 'CephOsdNearlyFull=0.75');
        const path = temporaryFile('printed.yml');
        writeFileSync(path, stdout);
        expect(await promtool('check', 'rules', '--lint=all', '--lint-fatal', path)).toContain('SUCCESS');
      },
    );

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
      expect(names).toEqual(expect.arrayContaining(['slack', 'telegram', 'discord', 'ntfy', 'matrix', 'pushover']));
      const output = await amtool('check-config', file);
      expect(output).toContain(` - ${names.length} receivers`);
      expect(output).not.toContain('FAILED');
    });

    const render = async (name: string, type: 'text' | 'html' = 'text', notification: object = severalAlerts) => {
      const data = temporaryFile('data.json');
      writeFileSync(data, JSON.stringify(notification));
      const source = [`--template.glob=${alertsFolder}templates/*.tmpl`, `--template.data=${data}`];
      const text = `{{ template "rackwatch.${name}" . }}`;
      return amtool('template', 'render', ...source, `--template.type=${type}`, `--template.text=${text}`);
    };

    test('several alerts of one kind are a list, with a link to a prefilled silence', async () => {
      expect((await render('mail.text')).trim().split('\n')).toEqual([
        'State of the cluster: storage degraded',
        '',
        'WARNING: OSD 3 of abydos is down',
        'Its data is copied.',
        'since 2026-12-18 10:00 UTC',
        'runbook: https://git.example.net/rackwatch/alerts/runbooks/CephOsdDown.md',
        `dashboard: https://grafana.example.net/d/rackwatch-storage?from=${Date.UTC(2026, 11, 18, 9)}&to=now&viewPanel=4711&var-cluster=rack+1&var-member=abydos`,
        'query: http://prometheus/graph?g0.expr=a+%3D%3D+1',
        'Also: OSD 4 of abydos is down, since 10:00 UTC',
        '',
        'CRITICAL: An own alert',
        'since 2026-12-18 10:00 UTC',
        'runbook: https://wiki.example.net/own',
        '',
        'Resolved: Power supply PS2 of abydos has failed',
        '2026-12-18 10:00 to 10:30 UTC',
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

    test('an alert without a summary and severity is named', async () => {
      const notification = { ...severalAlerts, alerts: [alert('firing', { alertname: 'Own' }, {})] };
      expect((await render('title', 'text', notification)).trim()).toBe('Own [rack 1]');
      expect(await render('mail.text', 'text', notification)).toMatch(/^Own\nsince /);
      expect(await render('mail.html', 'html', notification)).toMatch(/bold">Own<.*">since /s);
      expect(await render('page', 'text', notification)).toMatch(/^Own$/m);
    });

    test.each([
      [['alertname=Watchdog', 'severity=none'], 'deadmansswitch'],
      [['alertname=MemberInMaintenance', 'severity=none', 'member=abydos'], 'nobody'],
      [['alertname=BgpTransitLost', 'severity=critical'], 'pager,mail'],
      [['alertname=BmcPsuFailed', 'severity=warning', 'component=hardware'], 'mail'],
      [['alertname=InstanceDisplaced', 'severity=info'], 'digest'],
      [['alertname=SomebodyElses'], 'mail'],
      [['alertname=Odd', 'severity=page'], 'mail'],
    ])('%j goes to %s', async (labels, receivers) => {
      const args = ['config', 'routes', 'test', configuration, `--verify.receivers=${receivers}`, ...labels];
      // amtool may also print a warning that it uses no server.
      expect((await amtool(...args)).trim().split('\n')).toContain(receivers);
    });
  });
}
