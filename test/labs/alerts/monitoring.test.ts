import { describe, expect, test } from 'vitest';
import { expose, type Process } from '../../alerts/exposition.ts';
import { rulesOf, toTimeline } from '../../alerts/messages/prometheus.ts';
import type { Series } from '../../alerts/messages/promtool.ts';
import { readRules } from '../../alerts/shipped.ts';
import { INTERFACE, pathOf } from '../../released/releases.ts';
import { describeLab } from '../../support/labs/lab.ts';

/* The alerts about rackwatch itself in other setups than the shipped one. alerts/tests has the simple cases. */

const ABOUT_RACKWATCH = ['Down', 'ReplicaDown', 'ScrapesFailing', 'RulesOutdated'].map((name) => `Rackwatch${name}`);

/** The alerts that fire at any time, even briefly. */
function listAlerts(series: readonly Series[], rules: readonly object[] = rulesOf(ABOUT_RACKWATCH)): string {
  const names = toTimeline(rules, series).flatMap((alerts) => alerts.map(({ alertname }) => alertname));
  return [...new Set(names)].toSorted().join(' ');
}

describeLab('promtool', () => {
  describe.each([15, 60, 120])('with a scrape every %i s', (seconds) => {
    const hour = (stateAt: (minute: number, scrape: number) => string): string =>
      Array.from({ length: 3600 / seconds }, (_, scrape) => stateAt((scrape * seconds) / 60, scrape)).join('');
    const between = (from: number, to: number, state: string) =>
      hour((minute) => (minute >= from && minute < to ? state : '9'));
    const healthy = hour(() => '9');
    const lossy = hour((_, scrape) => (scrape % 4 === 3 ? '_' : '9'));
    const rack2 = { cluster: 'rack2' };
    test.each<[string, readonly Process[], string]>([
      [
        'a restart',
        [{ scrapes: hour((minute) => (minute === 16 ? '_' : minute > 16 && minute < 19 ? 's' : '9')) }],
        '',
      ],
      ['an outage of eight minutes', [{ scrapes: between(16, 24, '_') }], 'RackwatchDown'],
      ['an outage of 20 minutes', [{ scrapes: between(16, 36, '_') }], 'RackwatchDown'],
      ['a start that never ends', [{ scrapes: hour(() => 's') }], 'RackwatchDown'],
      [
        'alerts that are no longer updated',
        [{ scrapes: healthy, clock: (scrape) => Math.min(scrape, 9) }],
        'RackwatchDown',
      ],
      ['a first start', [{ scrapes: between(0, 3, 's') }], ''],
      [
        'a lossy replica',
        [{ scrapes: lossy }, { scrapes: healthy, labels: { instance: 'b' } }],
        'RackwatchScrapesFailing',
      ],
      [
        'a replica that is down',
        [{ scrapes: between(5, 60, '_') }, { scrapes: healthy, labels: { instance: 'b' } }],
        'RackwatchReplicaDown',
      ],
      [
        'lost scrapes, while another cluster is down',
        [{ scrapes: lossy }, { scrapes: between(5, 60, '_'), labels: rack2 }],
        'RackwatchDown RackwatchScrapesFailing',
      ],
      ['a removed cluster', [{ scrapes: between(20, 60, ' ') }, { scrapes: healthy, labels: rack2 }], ''],
      ['a renamed cluster', [{ scrapes: between(20, 60, ' ') }, { scrapes: between(0, 20, ' '), labels: rack2 }], ''],
      ['release 0.9', [{ scrapes: hour(() => 'o') }], 'RackwatchRulesOutdated'],
      ['a release with other rules', [{ scrapes: healthy, digest: 'other' }], 'RackwatchRulesOutdated'],
    ])('%s', (_, processes, expected) => {
      expect(listAlerts(processes.flatMap((process) => expose(process, seconds)))).toBe(expected);
    });
  });

  const healthy = expose({ scrapes: '9'.repeat(30) });

  test('another exporter in the job of rackwatch is not taken for a replica', () => {
    const other = expose({ scrapes: '_'.repeat(30), labels: { instance: 'a:9100' } });
    expect(listAlerts([...healthy, ...other])).toBe('');
  });

  test('rackwatch.yml without faults.yml is not silent', () => {
    const rules = rulesOf(ABOUT_RACKWATCH).filter(({ record }) => !record?.startsWith('rackwatch:'));
    expect(listAlerts(healthy, rules)).toBe('RackwatchRulesOutdated');
  });

  test('the rules of release 0.9 are not silent', () => {
    const released = readRules(pathOf(INTERFACE, 'rules')).filter(({ file }) => file === 'rackwatch.yml');
    const rules = released.filter(({ alert }) => alert !== 'Watchdog').map(({ file: _, ...rule }) => rule);
    expect(listAlerts(healthy, rules)).toBe('RackwatchTooOld');
  });
});
