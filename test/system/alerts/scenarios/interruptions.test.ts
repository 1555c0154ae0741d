import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { rulesDigest } from '../../../../src/rules/faults.ts';
import { type Messengers, startMessengers } from '../../../alerts/messengers.ts';
import { describeLab, until } from '../../../support/labs/lab.ts';
import { runFirst } from '../../../support/labs/priority.ts';
import { slowdown } from '../../../support/labs/slowdown.ts';
import { episodesOf } from './episodes.ts';
import { waitForSummary } from './summary.ts';

/** Factor by which all intervals are shortened. */
const SPEED = 10 / slowdown;

/** Twice as long as Prometheus looks back for a sample. */
const OUTAGE_MINUTES = 11;

const metricsAt = (seconds: number) => `rackwatch_build_info 1
rackwatch_rules_info{digest="${rulesDigest}"} 1
rackwatch_target_up{source="bmc",target="abydos"} 1
rackwatch_alerts_rank{sources="bmc"} 2
rackwatch_alerts_timestamp_seconds{sources="bmc"} ${seconds}
rackwatch_alert_firing_timestamp_seconds{alertname="BmcPsuFailed",alert_id="1",member="abydos",psu="PS2"} ${seconds}
rackwatch_alert_text_local_seconds{alert_id="1",summary="Power supply PS2 of abydos has failed"} ${seconds}
`;

/** One power supply stays failed while rackwatch is down for a long time. */
describeLab('alertmanager', () => {
  let isDown = false;
  const rackwatch = createServer(({ url }, response) => {
    if (isDown) response.writeHead(503).end();
    else if (url === '/metrics')
      response.writeHead(200, { 'content-type': 'text/plain' }).end(metricsAt(Math.floor(Date.now() / 1000)));
    else response.writeHead(200, { 'content-type': 'application/json' }).end('[]');
  });
  let stack: Messengers;
  let aboutSupply: unknown;

  const subjects = () => stack.inbox.mails.map(({ subject }) => subject);
  const holds = async (query: string) => (await stack.prometheus.query(query)).length > 0;
  const waitForPings = (count: number) => {
    const expected = stack.inbox.pings() + count;
    return until(() => stack.inbox.pings() >= expected, { what: 'pending notifications had enough time to be sent' });
  };

  beforeAll(async () => {
    runFirst();
    await once(rackwatch.listen(0, '127.0.0.1'), 'listening');
    const { port } = rackwatch.address() as AddressInfo;
    const options = { port, targets: 1, speed: SPEED, silent: 'alertname="RackwatchDown"' };
    const prometheusFlags = [`--rules.alert.resend-delay=${60_000 / SPEED}ms`];
    stack = await startMessengers({ ...options, lab: 'alertmanager', prometheusFlags });
    aboutSupply = expect.stringContaining(await waitForSummary(stack.prometheus, 'BmcPsuFailed'));
    await until(() => subjects().length > 0, { what: 'the mail about the power supply' });
  });

  afterAll(async () => {
    await stack?.close();
    rackwatch.close();
    rackwatch.closeAllConnections();
  });

  test(
    'an alert keeps firing while rackwatch is down, and the repair raises no new alarm',
    async () => {
      const began = Date.now();
      isDown = true;
      const outage = `${(OUTAGE_MINUTES * 60_000) / SPEED}ms`;
      await until(() => holds(`max_over_time(up{job="rackwatch"}[${outage}]) == 0`), {
        what: `all scrapes of ${OUTAGE_MINUTES} minutes have failed`,
        timeoutMs: 100_000,
        everyMs: 500,
      });
      const aboutOutage = expect.stringContaining(await waitForSummary(stack.prometheus, 'RackwatchDown'));
      isDown = false;
      await until(() => stack.inbox.pages.length > 1, {
        what: 'the page is resolved',
        timeoutMs: 120_000,
      });
      // Longer than the group_interval of mails.
      await waitForPings(6);
      expect(await episodesOf(stack.prometheus, 'alertname="BmcPsuFailed"', began)).toMatchObject([{ count: 1 }]);
      expect(subjects()).toEqual([aboutSupply, aboutOutage, `No longer reported: ${subjects()[1]}`]);
      expect(stack.inbox.pages.map(({ event_action }) => event_action)).toEqual(['trigger', 'resolve']);
    },
    300_000 * slowdown,
  );
});
