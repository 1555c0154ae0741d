import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { incusLab } from '../../support/labs/incus.ts';
import { incusOvnLab, readFaults } from '../../support/labs/incus-ovn.ts';
import { describeLab, script, until } from '../../support/labs/lab.ts';
import { type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';

const [BRIDGE, OVN, BALANCER] = ['203.0.113.10:80', '203.0.113.20:80', '203.0.113.30:80'];
const [PROXY, OUTSIDE] = ['10.197.106.11:8080', 'http://192.0.2.129'];

describeLab('incus ovn', () => {
  const lab = incusOvnLab('106');
  const clients = (...args: string[]) =>
    script('newer/incus', 'clients.sh', { args: ['106', ...args], timeoutMs: 600_000 });
  const waiting = { timeoutMs: 300_000, everyMs: 2000 };
  let rackwatch: Rackwatch;
  let outage = '';

  const cause = (name: string) => {
    outage = name;
    return clients('cause', name);
  };

  /** @param expected the check of the root cause, by probe */
  const untilCauses = (expected: object, passing: number) =>
    until(
      async () => {
        const faults = await readFaults(rackwatch);
        const causes = faults.flatMap(({ cause: root, check, name }) =>
          check.startsWith('Probe') ? [[name, root?.check ?? check]] : [],
        );
        expect(Object.fromEntries(causes)).toEqual(expected);
        if (causes.length === 0) expect(faults).toEqual([]);
        expect((await rackwatch.scrape()).find('rackwatch_probe_success').filter(({ value }) => value)).toHaveLength(
          passing,
        );
        return faults;
      },
      { what: JSON.stringify(expected), ...waiting },
    );

  function sourcesWithRouter() {
    const sources = lab.sources({ controlSockets: false });
    const frr = {
      ...sources.frr,
      routers: [{ name: 'router', sockets: join(sources.frr.routers[0]?.sockets ?? '', '../fab') }],
      roles: { transit: [64500], host: [65010] },
    };
    return { ...sources, frr };
  }

  beforeAll(async () => {
    await clients();
    const probes = { derived: true, targets: [OUTSIDE], min_age: '1s', timeout: '15s' };
    // The outages follow each other within a few rounds.
    const limits = { ProbeLosingRequests: 40 };
    rackwatch = await startRackwatch(
      { scrape_timeout: '40s', limits, sources: { ...sourcesWithRouter(), probes } },
      'rwinc106-lan',
    );
    await untilCauses({}, 5);
  });

  afterAll(async () => {
    await rackwatch?.stop();
    await lab.stop();
  });

  describe('from the host', () => {
    afterEach(async () => {
      await clients('repair', outage);
      await untilCauses({}, 5);
    });

    test.each([
      ['filtered', [OUTSIDE], 'ProbeFailing', 'connect'],
      ['forwarding', [BRIDGE, OVN, BALANCER, OUTSIDE], 'RouterNotForwarding', 'connect'],
      ['docker', [BRIDGE], 'ProbeFailing', 'connect'],
      ['ufw', [BRIDGE], 'ProbeFailing', 'connect'],
      ['mtu', [OVN, BALANCER], 'ProbeFailing', 'processing'],
      ['service', [PROXY, BRIDGE], 'ProbeFailing', 'processing'],
      ['stale', [OVN, BALANCER], 'ForwardTargetMissing', 'connect'],
    ])('%s: %j fail with the cause %s', async (name, probes, check, step) => {
      await cause(name);
      await untilCauses(Object.fromEntries(probes.map((probe) => [probe, check])), 5 - probes.length);
      const page = await rackwatch.scrape();
      expect(page.labelValues('rackwatch_probe_failed_step', 'step', { probe: probes[0] ?? '' })).toEqual([step]);
      const { sentence, state } = await rackwatch.verdict();
      expect([state, sentence.includes('large')]).toEqual(['broken', name === 'mtu']);
    });

    test('an instance that a user stops is no fault', async () => {
      await cause('stop');
      await untilCauses({}, 3);
      expect((await rackwatch.scrape()).find('rackwatch_finding', { part: 'services' })).toEqual([]);
    });

    test('a pulled cable of the host of rackwatch is no outage', async () => {
      await cause('cable');
      await untilCauses({ 'the network of rackwatch': 'ClusterSilent' }, 0);
      expect((await rackwatch.verdict()).state).toBe('unknown');
    });
  });

  describe('from an instance', () => {
    let inside: Rackwatch;
    const countAnswers = async () =>
      (await inside.scrape()).find('rackwatch_probe_internet_success').filter(({ value }) => value).length;
    const untilAnswers = () =>
      until(async () => (await countAnswers()) === 2, { what: 'both URLs answer', ...waiting });
    const readCutOff = async () => (await readFaults(inside)).filter(({ check }) => check === 'InternetUnreachable');

    beforeAll(async () => {
      await rackwatch.stop();
      const targets = [OUTSIDE, 'http://192.0.2.130'].map((url) => ({ url, from: 'n106-routed' }));
      const probes = { targets, lxd: incusLab('106').source() };
      inside = await startRackwatch(
        { scrape_timeout: '40s', sources: { ...sourcesWithRouter(), probes } },
        'rwinc106-lan',
      );
      await untilAnswers();
    });

    afterAll(() => inside?.stop());

    test("the loss of the router's default route is its cause", async () => {
      await cause('default');
      const startedAtMs = Date.now();
      const [fault] = await until(
        async () => {
          const faults = await readCutOff();
          return faults.length > 0 && faults;
        },
        { what: 'the fault', ...waiting },
      );
      process.stdout.write(`the default route: a fault after ${Math.round((Date.now() - startedAtMs) / 1000)} s\n`);
      expect(fault).toMatchObject({
        text: expect.stringMatching(/routed \(ovn0 on m\d\) can't reach the internet/),
        cause: { check: expect.stringMatching(/^Bgp/) },
      });
      await clients('repair', 'default');
      await untilAnswers();
    });

    test.each(['move', 'evacuation'])('it follows the instance, and the %s raises no fault', async (work) => {
      const faults: unknown[] = [];
      const countRequests = async () => Number(await clients('count_requests'));
      await cause(work);
      const before = await countRequests();
      const hasNewRound = async () => {
        faults.push(...(await readCutOff()));
        return (await countRequests()) >= before + 2 && (await countAnswers()) === 2;
      };
      await until(hasNewRound, { what: 'a round after the work', ...waiting });
      await clients('repair', work);
      expect(faults).toEqual([]);
    });
  });
});
