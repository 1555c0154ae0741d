import { expect, test } from 'vitest';
import { listIntegrations } from '../../../src/cli/rehearse/integrations.ts';
import { createProofs } from '../../../src/cli/rehearse/proof.ts';

/** Started and lost notifications, requests and failed requests of the phone, from the second 10 on. */
const phones = {
  accepts: [1, 0, 1, 0],
  refuses: [1, 1, 1, 1],
  hangs: [1, 0, 0, 0],
  recovers: [1, 0, 3, 2],
  'gets nothing': [0, 0, 0, 0],
};
const names = ['notifications', 'notifications_failed', 'notification_requests', 'notification_requests_failed'];

/** The last line about a phone, beside a heartbeat that succeeds every five seconds. */
function rehearse(phone: keyof typeof phones, { hasPeers = false, isPerReceiver = false, route = {} }) {
  const config = {
    route: {
      receiver: 'heartbeat',
      group_wait: '10s',
      group_interval: '1m',
      routes: [{ receiver: 'phone', ...route }],
    },
    receivers: ['phone', 'heartbeat'].map((name) => ({ name, webhook_configs: [{}] })),
  };
  const countersOf = (receiver: string, values: readonly number[], factor: number) =>
    names.map((name, index) => ({
      name,
      type: 'webhook',
      receiver: isPerReceiver ? receiver : undefined,
      value: (values[index] ?? 0) * factor,
    }));
  const readAt = (second: number) => ({
    counters: [
      ...countersOf('phone', phones[phone], Number(second >= 10)),
      ...countersOf('heartbeat', phones.accepts, Math.floor(second / 5)),
    ],
    receivers: ['phone'],
    isSuppressed: false,
    busyReceivers: ['heartbeat'],
  });
  const integrations = listIntegrations(JSON.stringify(config), hasPeers);
  const [proof] = createProofs(integrations.slice(0, 1), integrations, readAt(0));
  const results = Array.from({ length: 400 }, (_, second) => proof?.judge(readAt(second), second * 1000));
  const last = results.find((result) => result && result.mark !== '–');
  return `${last?.mark} ${last?.text}`;
}

test.each([
  ['accepts', { isPerReceiver: true }, '✓ accepted after 11 s'],
  ['refuses', { isPerReceiver: true }, '✗ not accepted after 10 s'],
  ['hangs', { isPerReceiver: true }, '✗ not accepted after 360 s'],
  ['accepts', {}, '✓ accepted after 64 s'],
  ['recovers', {}, '✓ accepted after 64 s'],
  ['refuses', {}, '? not proved: a notification has failed, and the counter includes other alerts to heartbeat.'],
  ['hangs', {}, '? not proved: a notification has no result'],
  ['gets nothing', { route: { group_wait: '1h30m' } }, '? not proved: its route can wait for 90 minutes'],
  ['gets nothing', { route: { mute_time_intervals: ['night'] } }, '? not proved: quiet hours'],
  ['gets nothing', { hasPeers: true }, '? not proved: another Alertmanager'],
] as const)('a phone that %s, with %j: %s', (phone, options, line) => {
  expect(rehearse(phone, options)).toContain(line);
});
