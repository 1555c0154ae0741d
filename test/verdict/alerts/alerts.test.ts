import { writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { App } from '../../../src/app.ts';
import { createLimits, type LimitSettings } from '../../../src/checks/framework/limits.ts';
import { loadConfig } from '../../../src/config/load.ts';
import { startDemoRack } from '../../../src/demo/index.ts';
import { insights } from '../../../src/insights/index.ts';
import { sources } from '../../../src/sources/index.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import type { ObservedCluster } from '../../insights/targets.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { start, viewsOf } from '../assessing.ts';
import { ceph, instance, lxd, provider, router } from '../small-cluster.ts';

/* test/labs/checks has the alerts of each scenario, and test/labs/alerts/pass-on.test.ts their way through Prometheus. */

/** Returns a function that reads the cluster some times, and lists the alerts: `CephOsdDown`, or `CephOsdDown by cause`. */
function serve(stepSeconds = 15, limits: LimitSettings = {}) {
  const evaluator = start(undefined, undefined, ['frr'], createLimits(limits));
  let nowMs = Date.UTC(2026, 0);
  return (observed: ObservedCluster, reads = 1, awaitsFirstRead = false) => {
    for (let read = 0; read < reads; read++) {
      nowMs += 1000 * stepSeconds;
      evaluator.update(viewsOf(structuredClone(observed), awaitsFirstRead), nowMs);
    }
    return evaluator
      .reportAlerts([])
      ?.active.map(({ inhibitedBy, fault }) => (inhibitedBy ? `${fault.name} by ${inhibitedBy}` : fault.name));
  };
}

const stopped = (more: object = {}) =>
  lxd({ instances: [instance('web', 'a', { state: 'stopped', lastPowerRunning: false, autostart: true, ...more })] });

test('a lost OSD explains its effects, and one that outlives it notifies', () => {
  const read = serve();
  expect(read(ceph([1], ['PG_DEGRADED']))).toEqual(['CephHealthWarning by cause', 'CephOsdDown']);
  expect(read(ceph([], ['PG_DEGRADED']))).toEqual(['CephHealthWarning by cause']);
  expect(read(ceph([], ['PG_DEGRADED']), 6)).toEqual(['CephHealthWarning']);
});

test('a cause that is switched off explains nothing', () => {
  expect(serve(15, { CephOsdDown: false })(ceph([1], ['PG_DEGRADED']))).toEqual(['CephHealthWarning']);
});

test('a cause that keeps returning does not hide a lasting effect', () => {
  const read = serve();
  for (let round = 0; round < 3; round++) for (const down of [[1], []]) read(ceph(down, ['PG_DEGRADED']), 2);
  expect(read(ceph([1], ['PG_DEGRADED']), 6)).toEqual(['CephHealthWarning', 'CephOsdDown']);
});

test('a maintenance explains the faults of its server, and no others', () => {
  const alerts = serve()({ ...lxd({}, { a: 'evacuated' }), ...ceph([0, 1, 2]) });
  expect(alerts?.filter((alert) => alert.startsWith('Ceph'))).toEqual([
    'CephOsdDown',
    'CephOsdDown by maintenance',
    'CephOsdDown by maintenance',
  ]);
});

test('an unknown DNS server that only gets some of the queries has one lasting alert', () => {
  const server = (name: string, role: string, nsid: string) => ({
    target: name,
    facts: { server: { project: '', name, member: '', role, nsid, hasAnswered: true } },
  });
  const answerOf = (nsid: string) => ({
    dns: [server('ns1', 'authoritative', 'ns1'), server('192.0.2.53', 'anycast', nsid)],
  });
  const read = serve();
  for (const nsid of ['ns1', 'old', 'ns1', 'old']) read(answerOf(nsid));
  expect(read(answerOf('ns1'), 8)).toContain('DnsOriginMismatch');
  expect(read(answerOf('ns1'), 44)).not.toContain('DnsOriginMismatch');
});

test('a requested stop waits four minutes longer, unless limits has its delay', () => {
  const read = serve();
  expect(read(stopped(), 16)).toEqual([]);
  expect(read(stopped())).toEqual(['InstanceDown']);
  expect(serve(15, { 'InstanceDown.for': '10m' })(stopped())).toEqual(['InstanceDown']);
});

test('with two minutes between reads, a single one does not outlast a delay of one', () => {
  const read = serve(120);
  read(lxd());
  expect(read(lxd({}, { a: 'offline' }))?.join()).not.toContain('MemberOffline');
  expect(read(lxd({}, { a: 'offline' }))?.join()).toContain('MemberOffline');
});

test('a reload does not restart the delay for a silent target', () => {
  const read = serve();
  const silent = { bmc: [{ target: 'a', up: false, facts: {} }] };
  expect(read(silent, 1, true)).toEqual([]);
  expect([read(silent), read(silent, 1, true)]).toEqual([['BmcSilent'], ['BmcSilent']]);
});

test('without the source ovn, the health of backends comes from LXD', () => {
  const withStates = (...states: readonly string[]) =>
    lxd({
      backends: states.map((status, index) => ({
        project: 'p',
        network: 'n',
        vip: '192.0.2.1:80',
        protocol: 'tcp',
        backend: `10.0.0.${index}:80`,
        status,
      })),
    });
  expect(serve()(withStates('offline', 'unknown'))).toEqual(['OvnBackendDown']);
  expect(serve()(withStates('error'), 4)).toEqual(['OvnLoadBalancerDown by outage', 'OvnBackendDown by cause']);
});

test('a database server of another cluster is a split, also if it is no leader', () => {
  const servers = ['x', 'x', 'y'].map((clusterId, index) => ({
    server: `s${index}`,
    up: true,
    connected: true,
    leader: index === 0,
    model: 'clustered',
    clusterId,
  }));
  expect(serve()({ ovn: [{ facts: { databases: [{ db: 'northbound', servers }] } }] })).toContain('OvnDatabaseSplit');
});

test('the sessions of one address family disappear from the configuration', () => {
  const read = serve(60);
  const second = provider({
    name: '2001:db8::1',
    families: { ipv6: true },
    withRoutes: { received: ['ipv6'], advertised: ['ipv6'] },
  });
  const withPeers = (...peers: readonly object[]) => ({
    frr: [router('r', {}, { peers, bgpInstances: [{ vrf: 'default', families: [] }] })],
  });
  expect(read(withPeers(provider(), second), 30)).toEqual([]);
  expect(read(withPeers(provider()), 5)).toContain('BgpTransitGone by outage');
});

test('a reload changes a threshold and a switch, also for a scrape of one source', async () => {
  const rack = await startDemoRack();
  onTestFinished(() => rack.close());
  rack.state.faults.downOsds.add(5);

  const configFile = temporaryFile('rackwatch.yaml');
  const configure = (limits: object) =>
    writeFileSync(
      configFile,
      JSON.stringify({ sources: { ceph: rack.sources['ceph'], frr: rack.sources['frr'] }, limits }),
    );
  configure({ CephOsdDown: false });
  const app = new App({
    config: loadConfig(configFile, sources, insights),
    configFile,
    sources,
    insights,
    log: createLogger('silent'),
  });
  onTestFinished(() => app.close());
  const alertsOf = async (source: string) => {
    await app.read(app.deadline(60_000));
    app.update();
    const text = Buffer.concat(await app.scrape(app.deadline(), { sources: [source], targets: [] })).toString();
    return [...new Set(text.match(/(?<=^rackwatch_alert\{alert=")CephOsd\w+/gm))];
  };
  expect(await alertsOf('ceph')).toEqual([]);
  configure({ CephOsdNearlyFull: 0.01 });
  await app.reload();
  expect(await alertsOf('ceph')).toEqual(['CephOsdDown', 'CephOsdNearlyFull']);
  expect(await alertsOf('frr')).not.toContain('CephOsdNearlyFull');
});
