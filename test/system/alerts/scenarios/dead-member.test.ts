import { afterAll, beforeAll, expect, test } from 'vitest';
import { type AlertingStack, startAlertingStack } from '../../../alerts/alerting-stack.ts';
import { describeLab, until } from '../../../support/labs/lab.ts';
import { slowdown } from '../../../support/labs/slowdown.ts';
import { waitForSummary } from './summary.ts';

/** Factor by which all intervals are shortened. */
const SPEED = 20 / slowdown;

/** Counts the messages of one incident: a server loses its power, LXD heals it, and it is repaired and restored. */
describeLab('alertmanager', () => {
  let stack: AlertingStack;
  let offline: string;
  let healed: string;

  beforeAll(async () => {
    stack = await startAlertingStack(SPEED);
  });

  afterAll(async () => {
    await stack?.close();
  });

  const subjects = () => stack.inbox.mails.map(({ subject }) => subject);
  const incidents = () => new Set(stack.inbox.pages.map(({ dedup_key }) => dedup_key));
  const firing = async (matchers: string) => stack.prometheus.query(`ALERTS{alertstate="firing", ${matchers}}`);

  /** The dead man's switch is pinged every minute, and mails are sent every five minutes. */
  const waitForMails = () => {
    const expected = stack.inbox.pings() + 6;
    return until(() => stack.inbox.pings() >= expected, { what: 'pending mails had enough time to be sent' });
  };

  test('a dead member causes one page and one mail, which start with the alert', async () => {
    stack.state.kill('langara');
    for (const alertname of ['CephOsdDown', 'OvnDatabaseServerDown', 'BmcPoweredOff'])
      await until(async () => (await firing(`alertname="${alertname}"`)).length > 0, { what: `${alertname} fires` });
    await waitForMails();
    offline = await waitForSummary(stack.prometheus, 'MemberOffline', { member: 'langara' });
    expect(subjects()).toEqual([expect.stringContaining(offline)]);
    expect(stack.inbox.pages).toMatchObject([{ event_action: 'trigger', payload: { class: 'MemberOffline' } }]);
    const { text = '' } = stack.inbox.mails[0] ?? {};
    expect(text.split('\n')[0]).toContain(offline);
    expect(text).toMatch(/\bbroken\b.*\d+.*\blangara\b/);
  });

  test('its healing updates the incident of the pager, and opens no other', async () => {
    stack.state.heal('langara');
    healed = await waitForSummary(stack.prometheus, 'MemberHealedAway', { member: 'langara' });
    const isUpdated = () => stack.inbox.pages.some(({ payload }) => payload.custom_details['alerts']?.includes(healed));
    await until(isUpdated, { what: 'the pager has received the healing' });
    expect(incidents().size).toBe(1);
  });

  test('its repair resolves the incident, and raises no new alarm', async () => {
    stack.state.revive('langara');
    stack.state.restore('langara');
    await until(() => stack.inbox.pages.at(-1)?.event_action === 'resolve', {
      what: 'the incident is resolved',
      timeoutMs: 90_000,
    });
    await waitForMails();
    expect(await firing('severity=~"critical|warning"')).toEqual([]);
    expect(incidents().size).toBe(1);
    const isAboutOthers = (text: string) => !text.includes(offline) && !text.includes(healed);
    expect(subjects().filter(isAboutOthers)).toEqual([]);
    expect(subjects().at(-1)).toMatch(/^Resolved: /);
    const resolved = stack.inbox.mails.flatMap(({ text = '' }) => text.match(/(?<=^Resolved: ).*/gm) ?? []);
    expect(resolved.filter(isAboutOthers)).toEqual([]);
  });
});
