import { expect, test } from 'vitest';
import { hasAlert, hasFindings } from '../../../src/checks/framework/definition.ts';
import { faults } from '../../../src/checks/index.ts';
import { expose, type Process } from '../../alerts/exposition.ts';
import { rulesOf, toTimeline } from '../../alerts/messages/prometheus.ts';
import { annotate, STEP_SECONDS } from '../../alerts/messages/promtool.ts';
import { testModelOfAlertmanager } from '../../alerts/messages/real-alertmanager.ts';
import { describeLab } from '../../support/labs/lab.ts';

/* The way of rackwatch's alerts through faults.yml. Any replica can fire LinkDown, but only the best one an outage. */

const b = { instance: 'b' };
const ALWAYS = '999999999999';

// biome-ignore format: the scrapes are aligned. The result has the number of firing alerts after each of them.
const cases: readonly (readonly [name: string, ...processes: Process[], firing: string])[] = [
  ['an alert fires for as long as rackwatch says so',
    { scrapes: ALWAYS, alerts: { LinkDown: '__xxxxx_____' } },
    '001111100000'],
  ['a new text is no new alert',
    { scrapes: ALWAYS, alerts: { LinkDown: '_xxyyzz_____' } },
    '011111100000'],
  ['failed scrapes, a long absence and a slow start end nothing',
    { scrapes: '9_9______ss9', alerts: { LinkDown: 'xxxxxxxxxxxx', Outage: 'xxxxxxxxxxxx' } },
    '222222222222'],
  ['an alert that has ended does not return while rackwatch is down',
    { scrapes: '999_______s9', alerts: { LinkDown: 'xx__________' } },
    '110000000000'],
  ['a rollback is no repair',
    { scrapes: '99_ooooooooo', alerts: { Outage: 'xx__________' } },
    '111111111111'],
  ['the target gets another label',
    { scrapes: '999         ', alerts: { LinkDown: 'xxx_________' } },
    { scrapes: '   999___999', alerts: { LinkDown: '___xxxxxxx__' }, labels: { env: 'prod' } },
    '111111111100'],
  ['the process gets other sources',
    { scrapes: '999_________', alerts: { Outage: 'xxx_________' } },
    { scrapes: '999_s9999999', alerts: { Outage: '_____xxx____' }, sources: 'ceph,lxd' },
    '111111110000'],
  ['a pair of Prometheus servers writes to one store, and one of them stops',
    { scrapes: '99999       ', alerts: { LinkDown: 'xxxxx_______', Outage: 'xxxxx_______' }, labels: { replica: '1' } },
    { scrapes: '9999999__999', alerts: { LinkDown: 'xxxxxxxxxx__', Outage: 'xxxxxxxxxx__' }, labels: { replica: '2' } },
    '222222222200'],
  ['two replicas send one alert',
    { scrapes: ALWAYS, alerts: { LinkDown: '_xxxx_______' } },
    { scrapes: '888888888888', alerts: { LinkDown: '__xxxx______' }, labels: b },
    '011111000000'],
  ['the second replica reports a fault of its own',
    { scrapes: ALWAYS },
    { scrapes: '888888888888', alerts: { RackwatchStateNotSaved: '__xxxx______' }, labels: b },
    '001111000000'],
  ['a replica that is cut off reports no outage',
    { scrapes: '991111111999', alerts: { Outage: '___xxxxxx___' } },
    { scrapes: '888888888888', labels: b },
    '000000000000'],
  ['one failed scrape causes no takeover by a replica that is still waiting',
    { scrapes: '999_99_99999', alerts: { LinkDown: '_xxxxxxxx___', Outage: '_xxxxxxxx___' } },
    { scrapes: '888888888888', labels: b },
    '022222222000'],
  ['the other replica takes over after two',
    { scrapes: '999_________', alerts: { Outage: '_xx_________' } },
    { scrapes: '888888888888', alerts: { Outage: '_xxxxxxx____' }, labels: b },
    '011111110000'],
  ['a process with other sources ends nothing',
    { scrapes: '222_________', alerts: { Outage: '_xx_________' } },
    { scrapes: ALWAYS, sources: 'bmc', labels: b },
    '011111111111'],
  ['two clusters have their own alerts and absences',
    { scrapes: '222______222', alerts: { Outage: '_xxxxxxxx___' } },
    { scrapes: ALWAYS, alerts: { Outage: '__xxx_______' }, labels: { cluster: 'rack2' } },
    '012221111000'],
  ['remote write delivers the time before the alert',
    { scrapes: ALWAYS, alerts: { LinkDown: '_xx?xx?xx___' } },
    '011111111000'],
  ['the clock steps back',
    { scrapes: '999999__9999', alerts: { LinkDown: '_xxxxxxxxx__' }, clock: (scrape) => 1e9 + scrape - (scrape > 2 ? 3600 : 0) },
    '011111111100'],
];

const NAMES = ['LinkDown', 'Outage', 'RackwatchStateNotSaved'];

/** A `?` means that the number has changed between two scrapes. */
function countFiring(processes: readonly Process[], scrapeSeconds: number): string {
  const series = processes.flatMap((process) => expose(process, scrapeSeconds));
  const unique = [...new Map(series.map((one) => [JSON.stringify([one.name, one.labels]), one])).values()];
  const counts = toTimeline(rulesOf(NAMES), unique).map(({ length }) => length);
  const periods = counts.join('').match(new RegExp(`.{${scrapeSeconds / STEP_SECONDS}}`, 'g')) ?? [];
  return periods.map((period) => (new Set(period).size === 1 ? period[0] : '?')).join('');
}

const summariesOf = (...processes: readonly Process[]) =>
  annotate(
    'LinkDown',
    rulesOf(NAMES),
    processes.flatMap((process) => expose(process)),
  ).map(({ summary }) => summary);

describeLab('promtool', () => {
  test.each(cases)('%s', (_, ...rest) => {
    for (const scrapeSeconds of [15, 120])
      expect(countFiring(rest.slice(0, -1) as Process[], scrapeSeconds), `every ${scrapeSeconds} s`).toBe(rest.at(-1));
  });

  test('the alerts of a cluster end five minutes after it is removed from Prometheus', () => {
    expect(countFiring([{ scrapes: '999         ', alerts: { LinkDown: 'xxx' } }], 60)).toMatch(/^1{7}\??0+$/);
  });

  test('an alert has the latest text, also while rackwatch is down, and after a step of its clock', () => {
    expect(summariesOf({ scrapes: '9999___', alerts: { LinkDown: 'xxyy' } })).toEqual(['y']);
    expect(summariesOf({ scrapes: '9999', alerts: { LinkDown: 'xxyy' }, clock: (scrape) => 1e9 - scrape })).toEqual([
      'y',
    ]);
  });

  test('an alert has the text of its own cluster, and not that of a replica that is down', () => {
    const other = { scrapes: '9999', alerts: { LinkDown: 'zzzz' }, labels: { cluster: 'rack2' } };
    const down = { scrapes: '99__', alerts: { LinkDown: 'xx' }, clock: () => 2e9, labels: b };
    expect(summariesOf({ scrapes: '8888', alerts: { LinkDown: 'yyyy' } }, down, other).toSorted()).toEqual(['y', 'z']);
  });

  test('each alert of rackwatch has a rule with its severity and component', () => {
    const passed = faults.filter((fault) => hasFindings(fault) && hasAlert(fault));
    const series = expose({ scrapes: '9', alerts: Object.fromEntries(passed.map(({ name }) => [name, 'x'])) });
    const [firing = []] = toTimeline(rulesOf(passed.map(({ name }) => name)), series);
    expect(
      firing.map(({ alertname, component, severity }) => `${alertname} ${severity} ${component}`).toSorted(),
    ).toEqual(passed.map(({ alert, name }) => `${name} ${alert.severity} ${alert.component}`).toSorted());
  });
});

describeLab('alertmanager', () => testModelOfAlertmanager('alertmanager'));
