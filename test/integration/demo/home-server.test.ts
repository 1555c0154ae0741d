import { readFileSync } from 'node:fs';
import { afterAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { passTimeTo } from '../../support/scenarios/simulated-time.ts';

// The modules of the demo build their inventory when they are imported.
vi.resetModules();
afterAll(() => void vi.resetModules());
(await import('../../../src/demo/size.ts')).chooseRackSize({ members: 1 });
const { ScenarioRunner } = await import('../../../src/demo/scenario-runner.ts');
const { scenarios } = await import('../../../src/demo/scenarios/index.ts');
const { watchDemo } = await import('../../support/scenarios/watched-demo.ts');
const { connect } = await import('../../demo/lxd/connect.ts');

const causes: Readonly<Record<string, readonly [check: string, text: RegExp]>> = {
  'instance-down': ['InstanceDown', /nextcloud/],
  'service-dies': ['ProbeFailing', /jellyfin/],
  'site-fails': ['ProbeFailing', /^cloud.example.net of nextcloud returns 502/],
  'bridge-dns-dies': ['DnsServiceDown', /^the DNS server of the network lxdbr0 does not answer$/],
  'no-internet': ['InternetUnreachable', /^postgres \(lxdbr0 on homelab\) can't reach the internet$/],
  'system-disk-fills': ['HostDiskNearlyFull', /94/],
  'zfs-degrades': ['HostZfsPoolUnhealthy', /degraded/],
  'disk-read-only': ['HostDiskReadOnly', /read-only/],
  'drive-failing': ['DriveFailing', /16 pending sectors/],
  'drive-worn': ['DriveWornOut', /96 %/],
  'cpu-overheats': ['HostOverheating', /overheating/],
  'server-dies': ['ClusterSilent', /homelab/],
};

/** Only node_exporter shows these, so one kind of server is enough. */
const ofHardware = ['drive-failing', 'drive-worn', 'cpu-overheats'];

describe.each(['lxd', 'incus'] as const)('a single server with %s', (server) => {
  const names = scenarios.map(({ name }) => name).filter((name) => server === 'lxd' || !ofHardware.includes(name));
  test.each(names)('%s is one incident, and ends', async (name) => {
    const demo = await watchDemo({
      server,
      keysOf: (source) => ({ min_age: source === 'probes' ? '10s' : undefined }),
    });
    onTestFinished(() => demo.close());
    const findingsAfter = async (seconds: number) => {
      for (const endMs = Date.now() + seconds * 1000; Date.now() < endMs;) {
        await passTimeTo(Date.now() + 5000);
        await demo.render();
      }
      return demo.app.verdict().parts.flatMap(({ findings }) => findings);
    };
    await demo.render();
    expect(await findingsAfter(30)).toEqual([]);
    expect(new Set(demo.app.views().map(({ source }) => source))).toEqual(new Set([server, 'dns', 'node', 'probes']));
    const runner = new ScenarioRunner(demo.state);
    runner.play(name);
    const [check, text = ''] = causes[name] ?? [];
    const incidents = (await findingsAfter({ 'cpu-overheats': 330, 'no-internet': 90 }[name] ?? 60)).filter(
      ({ cause }) => !cause,
    );
    expect(incidents).toMatchObject([{ check, text: expect.stringMatching(text) }]);
    expect(demo.app.verdict().state).toMatch(/broken|degraded/);
    runner.reset();
    await findingsAfter(90);
    expect(demo.app.verdict().state).toBe('ok');
  });
});

/** The fields in which a standalone server differs from a member. */
const standaloneFields =
  /"(error|error_code|enabled|server_clustered|cluster\.https_address|locations?|ovn|mtu)":[^,}]+/g;
const simulatedNames: Readonly<Record<string, string>> = {
  vm: 'homelab',
  default: 'local',
  lxdbr9: 'lxdbr0',
  c1: 'gitea',
};

test('the API answers like a recorded standalone server', async () => {
  const rack = await connect();
  onTestFinished(() => rack.part.close());
  const recording = readFileSync(new URL('../../fixtures/lxd-5.21.7/standalone.json', import.meta.url), 'utf8');
  for (const [path, real] of Object.entries(JSON.parse(recording))) {
    const simulatedPath = path.replace(/\w+/g, (name) => simulatedNames[name] ?? name);
    const { text } = await rack.ask(simulatedPath, 'homelab');
    expect(new Set(text.match(standaloneFields)), path).toEqual(new Set(JSON.stringify(real).match(standaloneFields)));
  }
  expect(await rack.get('/1.0/projects?recursion=1', 'homelab')).toMatchObject([{ name: 'default' }]);
});
