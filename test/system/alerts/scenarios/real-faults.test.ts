import { afterAll, beforeAll, expect, test } from 'vitest';
import { defaultLimits } from '../../../../src/checks/framework/limits.ts';
import { type Messengers, startMessengers } from '../../../alerts/messengers.ts';
import { type Fault, firstFaults, MOVING_NETWORK, repairSupplies, secondFaults } from '../../../alerts/real-faults.ts';
import { PAGER_KEY } from '../../../alerts/receivers.ts';
import { shortenDelays } from '../../../alerts/short-delays.ts';
import type { Mail, Page } from '../../../support/labs/inbox.ts';
import { describeLab, until } from '../../../support/labs/lab.ts';
import type { Page as RackPage } from '../../../support/labs/page.ts';
import { rackConfig, startRack, stopRack } from '../../../support/labs/rack.ts';
import { type Rackwatch, startRackwatch } from '../../../support/labs/rackwatch.ts';

/** Factor by which all intervals are shortened. The daemons keep their own intervals. */
const SPEED = 10;

/** Scrapes of five real systems take longer than those of the simulated rack. */
const SCRAPE_MS = 4000;

/** `group_wait` of alertmanager.yml, in seconds. */
const GROUP_WAIT = { mail: 30, pager: 10 } as const;

/** Real faults of five real systems, with the shipped files, a mail server and a pager. */
describeLab(['lxd', 'ceph', 'ovn', 'frr', 'bmc', 'alertmanager'], () => {
  let rackwatch: Rackwatch;
  let messengers: Messengers;
  const causedAt = new Map<Fault, number>();
  /** The summary of an alert can change with its value. */
  const summaries = new Map<string, Fault>();

  beforeAll(async () => {
    await startRack();
    await repairSupplies();
    rackwatch = await startRackwatch({ ...rackConfig(), limits: shortenDelays(SPEED) });
    const page = await rackwatch.scrapeUntil(
      'every source answers, and the gateway is where it should be',
      (answer) => {
        const targets = answer.find('rackwatch_target_up');
        return (
          gatewayOf(answer, MOVING_NETWORK) === 'm2' && targets.length > 0 && targets.every(({ value }) => value === 1)
        );
      },
    );
    const targets = page.find('rackwatch_target_up').length;
    const port = Number(new URL(rackwatch.url).port);
    const silent = 'alertname="RackwatchDown"';
    messengers = await startMessengers({
      lab: 'alertmanager',
      port,
      targets,
      silent,
      speed: SPEED,
      scrapeMs: SCRAPE_MS,
    });
    await silenceInitialFaults(messengers);
  }, 420_000);

  afterAll(async () => {
    await messengers?.close();
    await rackwatch?.stop();
    await stopRack();
  }, 300_000);

  const textOf = (message: Mail | Page): string => ('payload' in message ? message.payload.summary : message.text);
  const received = (receiver: Fault['receiver']): readonly (Mail | Page)[] =>
    receiver === 'pager' ? messengers.inbox.pages : messengers.inbox.mails;
  /** Messages that list the fault as firing or as resolved. */
  const messagesAbout = (fault: Fault, state: 'firing' | 'resolved') =>
    received(fault.receiver).filter((message) => {
      const lines = textOf(message)
        .split('\n')
        .filter((line) => line.startsWith('Resolved: ') === (state === 'resolved'));
      return [...summaries].some(([summary, owner]) => owner === fault && lines.some((line) => line.includes(summary)));
    });

  async function noteSummaries(fault: Fault): Promise<void> {
    if (fault.closingTitle) summaries.set(fault.closingTitle, fault);
    const { alert, labels, outage } = fault;
    const sent = await messengers.prometheus.alerts(outage ? { alertname: 'Outage' } : { alertname: alert, ...labels });
    for (const one of sent)
      if (!outage || one.labels['outage']?.startsWith(outage))
        summaries.set(one.annotations['summary'] ?? alert, fault);
  }

  const expectMessages = async (faults: readonly Fault[], state: 'firing' | 'resolved') => {
    const isReported = async () => {
      await Promise.all(faults.map(noteSummaries));
      const missing = faults.filter((fault) => messagesAbout(fault, state).length === 0).map(({ alert }) => alert);
      if (missing.length === 0) return true;
      throw new Error(`not notified: ${missing.join('; ')}. Notified: ${[...notifications(messengers)].join('; ')}`);
    };
    await until(isReported, {
      what: `notifications of all faults as ${state}`,
      timeoutMs: 300_000,
    });
  };
  const cause = (faults: readonly Fault[]) =>
    Promise.all(
      faults.map(async (fault) => {
        causedAt.set(fault, Date.now());
        await fault.cause();
      }),
    );

  test('runs the shipped files with other addresses, secrets and times', () => {
    expect(messengers.differences).toEqual([]);
  });

  test('the first faults are reported', async () => {
    await cause(firstFaults);
    await expectMessages(firstFaults, 'firing');
  });

  test('the gateway has moved to another chassis', async () => {
    expect(gatewayOf(await rackwatch.scrape(), MOVING_NETWORK)).toBe('m1');
  });

  test('the pager reports the second of two faults', async () => {
    await cause(secondFaults);
    await expectMessages(secondFaults, 'firing');
  });

  test('repaired faults are reported as resolved', async () => {
    const faults = [...firstFaults, ...secondFaults];
    // Two faults can have the same repair, which must not run twice at once.
    await Promise.all([...new Set(faults.map(({ repair }) => repair))].map((repair) => repair()));
    await expectMessages(faults, 'resolved');
    for (const fault of faults) process.stdout.write(`${timesOf(fault)}\n`);
  });

  test.each(firstFaults.filter(({ receiver }) => receiver === 'mail'))('$name: mails', (fault) => {
    for (const mail of [messagesAbout(fault, 'firing')[0], messagesAbout(fault, 'resolved')[0]]) {
      expect(mail).toMatchObject({ to: 'operator@example.net', secure: true, user: 'rackwatch@example.net' });
    }
  });

  test.each([...firstFaults, ...secondFaults].filter(({ receiver }) => receiver === 'pager'))(
    '$name: pages',
    (fault) => {
      const [trigger] = messagesAbout(fault, 'firing') as readonly Page[];
      const [resolve] = messagesAbout(fault, 'resolved') as readonly Page[];
      expect(trigger).toMatchObject({
        routing_key: PAGER_KEY,
        event_action: 'trigger',
        payload: {
          summary: expect.stringMatching(/ \[rack1\]$/),
          severity: 'critical',
          class: 'Outage',
        },
      });
      expect(trigger?.at).toBeGreaterThan(causedAt.get(fault) ?? Number.POSITIVE_INFINITY);
      expect(resolve?.dedup_key).toBe(trigger?.dedup_key);
      expect(resolve?.event_action).toBe('resolve');
      expect(resolve?.at).toBeGreaterThan(trigger?.at ?? Number.POSITIVE_INFINITY);
    },
  );

  /** Time until the notification, and the part of it that consists of shortened waits. */
  const timesOf = (fault: Fault): string => {
    const waits = (fault.outage ? 0 : defaultLimits.delayMsOf(fault.alert) / 1000) + GROUP_WAIT[fault.receiver];
    const seconds = ((messagesAbout(fault, 'firing')[0]?.at ?? Number.NaN) - (causedAt.get(fault) ?? 0)) / 1000;
    const shipped = seconds - waits / SPEED + waits;
    return `${fault.name}: ${fault.alert} by ${fault.receiver} after ${seconds.toFixed(1)} s; as shipped about ${shipped.toFixed(0)} s`;
  };
});

/** The member with the gateway of a network. */
const gatewayOf = (page: RackPage, network: string): string | undefined =>
  page.find('ovn_gateway_active', { network }).find(({ value }) => value === 1)?.labels['member'];

/** The labs have known faults from the start, which an operator would silence. */
async function silenceInitialFaults({ alertmanager, prometheus }: Messengers): Promise<void> {
  const initialAlerts = await prometheus.query('max without (instance, job, phase, explained_by) (rackwatch_alert)');
  for (const { metric } of initialAlerts) {
    const { alert: alertname, ...labels } = metric;
    const matchers = Object.entries({ alertname, ...labels }).map(
      ([name, value]) => `${name}=${JSON.stringify(value)}`,
    );
    process.stdout.write(`known from the start: ${matchers.join(' ')}\n`);
    const add = ['silence', 'add', ...matchers, '--author=test', '--comment=known', '--duration=1h'];
    await alertmanager.amtool(...add);
  }
}

function* notifications({ inbox }: Messengers): Iterable<string> {
  for (const { subject } of inbox.mails) yield subject;
  for (const { event_action: action, payload } of inbox.pages) yield `${action} ${payload.summary}`;
}
