import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import type { Report } from '../../../src/cli/doctor/report.ts';
import { renderReport } from '../../../src/cli/doctor/text.ts';
import { type DemoRack, startDemoRack } from '../../../src/demo/index.ts';
import { configFile, rackwatch } from '../../cli/program.ts';
import { runCommand } from '../../cli/run-command.ts';
import { withFastTimers } from '../../support/fast-timers.ts';

interface BmcSettings {
  readonly defaults: Readonly<Record<string, unknown>>;
  readonly targets: readonly Readonly<Record<string, unknown>>[];
}

let rack: DemoRack;
beforeAll(async () => {
  rack = await startDemoRack();
});
afterAll(() => rack.close());

/** Sufficient on a busy machine. */
const withLongTimeouts = (names: readonly string[]) =>
  Object.fromEntries(
    names.map((name) => {
      const ovnSettings = name === 'ovn' ? { answer_timeout: '5m' } : {};
      return [name, { ...rack.sources[name], ...ovnSettings, timeout: '5m' }];
    }),
  );

/** The report with `--json`, and the text without it. */
async function doctor(config: object): Promise<{ code: number | null; report: Report; text: string }> {
  const file = configFile(JSON.stringify(config));
  // Some servers have only a few seconds to respond, which is too short on a busy machine.
  const { code, stderr, stdout } = await withFastTimers(() => runCommand('doctor', '--config', file, '--json'));
  expect(stderr).toBe('');
  const report = JSON.parse(stdout) as Report;
  return { code, report, text: renderReport(report, { colour: false }) };
}

/** A port of this host without a listener. */
async function closedPort(): Promise<number> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as { port: number };
  await new Promise((resolve) => server.close(resolve));
  return port;
}

/** Configuration of one IPMI BMC of the rack. Adds `more` to its target and `keys` to the defaults. */
function oneBmc(more: object, keys: object = {}) {
  const { defaults, targets } = rack.sources['bmc'] as unknown as BmcSettings;
  return {
    sources: { bmc: { timeout: '5m', defaults: { ...defaults, ...keys }, targets: [{ ...targets[0], ...more }] } },
  };
}

test('a healthy cluster', async () => {
  const { code, report, text } = await doctor({ sources: withLongTimeouts(Object.keys(rack.sources)) });
  expect(report.targets.filter(({ reached }) => !reached)).toEqual([]);
  expect(report.missing).toEqual([]);
  expect(report.joins.map(({ join, missed }) => [join, missed]).sort()).toEqual([
    ['bmc_member', 0],
    ['chassis_member', 0],
    ['image_instance', 0],
    ['instance_member', 0],
    ['instance_port', 0],
    ['osd_member', 0],
    ['port_chassis', 0],
  ]);
  expect([code, report.ok]).toEqual([0, true]);
  const versions = Object.fromEntries(
    report.targets.map(({ source, target, version }) => [`${source} ${target}`, version]),
  );
  expect(versions).toMatchObject({
    'lxd cluster': '5.21.4',
    'lxd langara': '5.21.4',
    'ceph cluster': '17.2.7',
    'ovn ovn': '23.03.1',
    'frr frr1': '8.4.4',
    'bmc abydos': '3.88',
    'bmc orilla': '3.88',
  });
  for (const { clock_offset_seconds: offset, source } of report.targets) {
    if (!['lxd', 'ceph', 'bmc'].includes(source)) expect(offset, source).toBeNull();
    else expect(Math.abs(offset ?? Number.NaN), source).toBeLessThan(30);
  }
  expect(text).toMatch(/^lxd +abydos +yes +5\.21\.4 /m);
  expect(text).toMatch(
    /^OK: every configured target was reached and read; 6 items are not verified\. Not configured: probes\.\n/,
  );
  expect(report.not_configured).toMatchObject([{ source: 'probes' }]);
  // The simulated rack has one switch, no RPKI, and boards that report little.
  expect(report.without_input.alerts).toEqual(['RpkiCachesGone', 'SwitchStackRingOpen']);
  expect(Object.keys(report.without_input.panels)).toEqual(['Hardware', 'Servers']);
  expect(text).toContain('\nlxd: cluster: this identity has write access');
  expect(text).not.toContain(String.fromCharCode(27));
});

test('lists each address that does not respond', async () => {
  const { ceph, lxd, ovn } = rack.sources as Record<string, Record<string, readonly string[]>>;
  const dead = await closedPort();
  const sources = {
    ceph: {
      ...ceph,
      managers: [...(ceph?.['managers'] ?? []), `http://127.0.0.1:${dead}`],
      monitors: [...(ceph?.['monitors'] ?? []), `v2:127.0.0.1:${dead}`],
      timeout: '5m',
    },
    lxd: { ...lxd, endpoints: [...(lxd?.['endpoints'] ?? []), `https://127.0.0.1:${dead}`], timeout: '5m' },
    ovn: {
      ...ovn,
      southbound: [...(ovn?.['southbound'] ?? []), `tcp:127.0.0.1:${dead}`],
      timeout: '5m',
      answer_timeout: '5m',
    },
  };
  const { code, report, text } = await doctor({ sources });
  expect(report.targets.filter(({ reached }) => !reached)).toEqual([]);
  const unreached = report.targets.flatMap(({ target, unreached_addresses }) =>
    unreached_addresses.map(({ address, code: why }) => `${target}: ${address} ${why}`),
  );
  expect(unreached).toEqual([
    `cluster: https://127.0.0.1:${dead} connect`,
    `cluster: http://127.0.0.1:${dead} connect`,
    `cluster: monitor 127.0.0.1:${dead} connect`,
    `ovn: southbound 127.0.0.1:${dead} connect`,
  ]);
  expect(code).toBe(1);
  expect(text).toMatch(/^ovn: no answer from southbound 127\.0\.0\.1:\d+ \(connect\)$/m);
  expect(text).toMatch(/^NOT OK: 4 addresses not reached\. Not configured: frr, bmc, .*\n/);
});

test('lists a dead target with the reason', async () => {
  const managers = [`http://127.0.0.1:${await closedPort()}`];
  const { code, report, text } = await doctor({ sources: { ceph: { managers } } });
  expect([code, report.ok]).toEqual([1, false]);
  expect(report.targets).toMatchObject([{ source: 'ceph', target: 'cluster', reached: false, code: 'unavailable' }]);
  expect(text).toMatch(/^ceph +cluster +NO .* \(unavailable\)$/m);
  expect(text).toMatch(/^NOT OK: 1 of 1 targets not reached\. Not configured: lxd, ovn, frr, bmc, .*\n/);
});

test('reports a wrong password without printing it', async () => {
  process.env['RACKWATCH_TEST_BMC'] = 'not-for-any-page';
  try {
    const { code, report, text } = await doctor(oneBmc({ password: { env: 'RACKWATCH_TEST_BMC' } }));
    expect(code).toBe(1);
    expect(report.targets).toMatchObject([{ source: 'bmc', target: 'abydos', reached: false, code: 'auth' }]);
    expect(text).toMatch(/^bmc +abydos +NO .* \(auth\)$/m);
    expect(`${text}${JSON.stringify(report)}`).not.toContain('not-for-any-page');
  } finally {
    delete process.env['RACKWATCH_TEST_BMC'];
  }
});

test('lists a missing permission with its effect', async () => {
  const { code, report, text } = await doctor(oneBmc({}, { supermicro_pmbus: true }));
  expect(code).toBe(1);
  expect(report.targets).toMatchObject([{ reached: true, code: null, reason: null }]);
  expect(report.missing).toMatchObject([
    { source: 'bmc', targets: ['abydos'], collector: 'power-supplies', code: 'forbidden' },
  ]);
  expect(text).toMatch(/\n {2}bmc: power-supplies of abydos: permission denied \(forbidden\)\n {4}missing: \S/);
});

test('lists a host with another name in Ceph until it is configured', async () => {
  const sources = withLongTimeouts(['lxd', 'ceph']);
  const wrong = await doctor({ sources, members: { langarra: { ceph_host: 'langara' } } });
  expect(wrong.code).toBe(1);
  const join = wrong.report.joins.find(({ missed }) => missed > 0);
  expect(join).toMatchObject({ join: 'osd_member', total: 12, missed: 4 });
  expect(join?.names[0]).toMatch(/^osd\.\d+ on host langara$/);
  expect(wrong.text).toMatch(/no match: osd\.\d+ on host langara\n/);
  const right = await doctor({ sources, members: { langara: { ceph_host: 'langara' } } });
  expect([right.code, right.report.ok]).toEqual([0, true]);
});

test('the keys of --json do not change', async () => {
  const { report } = await doctor(oneBmc({}));
  expect(Object.keys(report)).toEqual([
    ...['version', 'verdict', 'targets', 'missing', 'idle_alerts', 'unmatched', 'rules', 'without_input'],
    ...['probes', 'health_checks', 'untold', 'layers', 'not_verified', 'not_configured'],
    ...['joins', 'series', 'duplicates', 'next_failure', 'notifications', 'not_applied', 'ok'],
  ]);
  expect(Object.keys(report.targets[0] ?? {})).toEqual([
    'source',
    'target',
    'reached',
    'code',
    'reason',
    'version',
    'clock_offset_seconds',
    'took_seconds',
    'unreached_addresses',
    'advice',
  ]);
  expect(Object.keys(report.next_failure)).toEqual(['known', 'redundancy', 'member_loss', 'osd_loss']);
});

test('--source only reads and reports one source', async () => {
  const managers = [`http://127.0.0.1:${await closedPort()}`];
  const file = configFile(JSON.stringify({ sources: { ceph: { managers }, ...oneBmc({}).sources } }));
  const { code, stdout } = await rackwatch('doctor', '--config', file, '--source', 'bmc');
  expect([code, stdout]).toEqual([0, expect.stringMatching(/^OK: every configured target was reached and read\.\n/)]);
  expect(stdout).not.toContain('ceph');
  const wrong = await runCommand('doctor', '--config', file, '--source', 'ovn');
  expect([wrong.code, wrong.stderr]).toEqual([1, `rackwatch: source ovn is not configured in ${file}\n`]);
});

test('a source that serve has read is not missing after its removal, or with --source', async () => {
  const things = [{ source: 'rackwatch', target: '', kind: 'source', name: 'ceph', sinceMs: 0 }];
  const expectations = { state_file: configFile(JSON.stringify({ version: 1, sources: {}, things })) };
  const file = configFile(JSON.stringify({ ...oneBmc({}), expectations }));
  for (const options of [[], ['--source', 'bmc']]) {
    const { stdout } = await rackwatch('doctor', '--config', file, ...options);
    expect(stdout).toContain('State: All is well.');
    expect(stdout).not.toContain('ceph is gone');
  }
});

test('no source uses the configured proxy, or that of the environment', async () => {
  let connections = 0;
  const proxy = createServer((socket) => {
    connections++;
    socket.destroy();
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    proxy.close();
    vi.unstubAllEnvs();
  });
  const url = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  for (const name of ['http_proxy', 'https_proxy', 'all_proxy']) vi.stubEnv(name, url);
  // From Node 24, this makes `fetch` and the default agents use these variables.
  vi.stubEnv('NODE_USE_ENV_PROXY', '1');
  const probes = { targets: [`http://127.0.0.1:${await closedPort()}/`] };
  const sources = { ...withLongTimeouts(Object.keys(rack.sources)), probes };
  const links = { alertmanager: probes.targets[0], prometheus: probes.targets[0] };
  const file = configFile(JSON.stringify({ listen: '127.0.0.1:1', links, proxy: { url }, sources }));
  const { stdout } = await rackwatch('doctor', '--config', file);
  expect([stdout, connections]).toEqual([expect.stringContaining('abydos'), 0]);
});
