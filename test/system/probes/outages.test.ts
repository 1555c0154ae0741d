import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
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

  beforeAll(async () => {
    await clients();
    const sources = lab.sources({ controlSockets: false });
    const frr = {
      ...sources.frr,
      routers: [{ name: 'router', sockets: join(sources.frr.routers[0]?.sockets ?? '', '../fab') }],
      roles: { transit: [64500], host: [65010] },
    };
    const probes = { derived: true, targets: [OUTSIDE], min_age: '1s', timeout: '15s' };
    // The outages follow each other within a few rounds.
    const limits = { ProbeLosingRequests: 40 };
    rackwatch = await startRackwatch(
      { scrape_timeout: '40s', limits, sources: { ...sources, frr, probes } },
      'rwinc106-lan',
    );
    await untilCauses({}, 5);
  });

  afterEach(async () => {
    await clients('repair', outage);
    await untilCauses({}, 5);
  });

  afterAll(async () => {
    await rackwatch?.stop();
    await lab.stop();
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
