import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Messengers, startMessengers } from '../../../alerts/messengers.ts';
import { readShipped, secondsOf } from '../../../alerts/shipped.ts';
import { describeLab, until } from '../../../support/labs/lab.ts';
import { runFirst } from '../../../support/labs/priority.ts';
import { slowdown } from '../../../support/labs/slowdown.ts';
import { episodesOf } from './episodes.ts';
import { waitForSummary } from './summary.ts';

/** Factor by which all intervals are shortened. */
const SPEED = 10 / slowdown;

/** Longer than the five minutes in which rules use the last values, plus five minutes of `keep_firing_for`. */
const OUTAGE_MINUTES = 11;

const METRICS = `rackwatch_build_info 1
rackwatch_target_up{source="bmc",target="abydos"} 1
bmc_up{member="abydos"} 1
bmc_psu_failed{member="abydos",psu="PS2",id="10.2"} 1
rackwatch_replica_rank{sources="bmc"} 2
rackwatch_alert{alert="BmcPsuFailed",rule_file="bmc",sources="bmc",member="abydos",psu="PS2",id="10.2"} 1
`;

/** The grace period of docker-compose.yml, shortened like `for`. */
function gracePeriodFlag(): string {
  const [, flag, period = ''] =
    /(--rules\.alert\.for-grace-period)=(\w+)/.exec(readShipped('../docker-compose.yml')) ?? [];
  return `${flag}=${(secondsOf(period) * 1000) / SPEED}ms`;
}

/** One power supply stays failed, while Prometheus restarts and while rackwatch is down. */
describeLab('alertmanager', () => {
  let isDown = false;
  const rackwatch = createServer(({ url }, response) => {
    if (isDown) response.writeHead(503).end();
    else if (url === '/metrics') response.writeHead(200, { 'content-type': 'text/plain' }).end(METRICS);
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
    const prometheusFlags = [gracePeriodFlag(), `--rules.alert.resend-delay=${60_000 / SPEED}ms`];
    stack = await startMessengers({ ...options, lab: 'alertmanager', prometheusFlags });
    aboutSupply = expect.stringContaining(await waitForSummary(stack.prometheus, 'BmcPsuFailed'));
    await until(() => subjects().length > 0, { what: 'the mail about the power supply' });
  });

  afterAll(async () => {
    await stack?.close();
    rackwatch.close();
    rackwatch.closeAllConnections();
  });

  test('an alert keeps its start time when Prometheus restarts', async () => {
    const findStart = async () => {
      const [alert] = await stack.prometheus.alerts({ alertname: 'BmcPsuFailed' });
      // Prometheus stores the start in whole seconds.
      return alert?.state === 'firing' && Math.floor(Date.parse(alert.activeAt) / 1000);
    };
    const before = await until(findStart, { what: 'the alert fires' });
    await stack.prometheus.restart();
    expect(await until(findStart, { what: 'the alert fires after the restart' })).toBe(before);
    await waitForPings(2);
    expect(subjects()).toEqual([aboutSupply]);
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
