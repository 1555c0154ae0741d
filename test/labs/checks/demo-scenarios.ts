import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { stringify } from 'yaml';
import { App } from '../../../src/app.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { type DemoRack, startDemoRack } from '../../../src/demo/index.ts';
import { scenarioGroups } from '../../../src/demo/scenarios/index.ts';
import { insights } from '../../../src/insights/index.ts';
import { sources } from '../../../src/sources/index.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { allItems } from '../../../src/ui/item.ts';
import { buildRack } from '../../../src/ui/model.ts';

let rack: DemoRack;
let app: App;

/** LXD's lists and resources are cached for up to a minute, which the test skips. */
const MINUTE_MS = 61_000;
let skippedMs = 0;
const monotonic = performance.now.bind(performance);

async function start(): Promise<void> {
  vi.spyOn(performance, 'now').mockImplementation(() => monotonic() + skippedMs);
  // OVN's configuration changes every 97 s at speed 1, and a hanging controller is detected at the next change.
  rack = await startDemoRack(undefined, 4);
  const settings = { timeout: '30s', min_age: '0s' };
  const eager = Object.entries(rack.sources).map(([name, source]) => [name, { ...source, ...settings }]);
  const text = stringify({ sources: Object.fromEntries(eager), insights: rack.insights, scrape_timeout: '60s' });
  const config = parseConfig(configSchema(sources, insights), text, 'demo');
  app = new App({ config, sources, insights, log: createLogger('silent') });
}

async function stop(): Promise<void> {
  vi.restoreAllMocks();
  await app?.close();
  await rack?.close();
}

type Bad = Readonly<Record<string, string>>;

/** Parts that are not ok after a scrape. */
async function look(): Promise<Bad> {
  await app.scrape(app.deadline());
  const { parts, state } = app.verdict();
  const bad = parts.filter((part) => part.state !== 'ok').map((part) => [part.part, part.state]);
  expect(state === 'ok').toBe(bad.length === 0);
  return Object.fromEntries(bad);
}

/** Number of things in the picture of the rack that are not ok. */
function countMarks(): number {
  const rack = buildRack(app.facts(), app.verdict(), app.serverMembers);
  return [...rack.servers, ...allItems(rack)].filter(({ state }) => state !== 'ok').length;
}

/** Expected verdict of each scenario after its first step. Other parts can be affected as well. */
const expected: Readonly<Record<string, Bad>> = {
  'rolling-reboot': { members: 'degraded' },
  'member-dies': { members: 'broken', instances: 'broken', storage: 'degraded' },
  'evacuated-member-dies': { members: 'degraded' },
  'healed-alive': { instances: 'unknown' },
  'two-in-maintenance': { members: 'degraded' },
  'all-dark': { members: 'unknown', storage: 'broken', instances: 'unknown' },
  'psu-fails': { hardware: 'broken' },
  'psu-expects-to-fail': { hardware: 'degraded' },
  'psu-input-lost': { hardware: 'broken' },
  'psu-removed': { hardware: 'degraded' },
  overheating: { hardware: 'broken' },
  'too-warm': { hardware: 'degraded' },
  'chassis-open': { hardware: 'degraded' },
  'bmc-silent': { hardware: 'unknown' },
  'osd-fails': { storage: 'degraded' },
  'quorum-lost': { storage: 'broken' },
  'copies-lost': { storage: 'broken' },
  'filesystem-down': { storage: 'broken' },
  'objects-unfound': { storage: 'broken' },
  'scrub-errors': { storage: 'broken' },
  'osd-hangs': { storage: 'degraded' },
  'osd-fills-up': { storage: 'degraded' },
  'osd-full': { storage: 'broken' },
  'flag-left': { storage: 'degraded' },
  'scrub-paused': { storage: 'degraded' },
  'raft-lost': { network: 'broken' },
  'database-rejoined': { network: 'degraded' },
  'database-split': { network: 'broken' },
  'gateway-lost': { network: 'broken' },
  'port-down': { network: 'degraded' },
  'addresses-reserved': { network: 'degraded' },
  'port-unbound': { network: 'degraded' },
  'port-misplaced': { network: 'degraded' },
  'session-lost': { routing: 'degraded' },
  'transit-lost': { routing: 'broken' },
  'bgp-gone': { routing: 'degraded' },
  'session-flaps': { routing: 'degraded' },
  'prefix-limit': { routing: 'degraded' },
  'router-session-lost': { routing: 'degraded' },
  'router-daemon-dies': { routing: 'degraded' },
  'route-missing': { routing: 'broken' },
  'controller-stuck': { network: 'degraded' },
  'tunnel-cut': { network: 'degraded' },
  'balanced-lost': { services: 'broken', instances: 'broken' },
  'vrrp-conflict': { routing: 'broken' },
  'instance-down': { instances: 'broken' },
  'backend-down': { instances: 'broken' },
  'member-blocked': { members: 'degraded' },
  'local-pool-fails': { members: 'broken' },
  'memory-full': { members: 'degraded' },
  'local-pool-full': { members: 'broken' },
  'certificate-ends': { members: 'broken' },
  'snapshots-fail': { instances: 'degraded' },
  'clock-off': { members: 'degraded' },
  'instance-ends': { instances: 'degraded' },
  'operation-hangs': { members: 'degraded' },
  'disk-fills': { instances: 'degraded' },
  'lxd-warns': { members: 'degraded' },
  'peer-deleted': { network: 'degraded' },
  'link-lost': { network: 'degraded' },
  'network-fails': { network: 'degraded' },
  'mesh-lost': { network: 'degraded' },
  'switch-leg-lost': { network: 'degraded' },
  'switch-lost': { network: 'broken' },
  'dns-server-dies': { services: 'degraded' },
  'dns-lost': { services: 'broken', routing: 'broken' },
  'zone-expires': { services: 'degraded' },
  'pool-near-quota': { storage: 'degraded' },
  'clients-paused': { storage: 'degraded' },
  'anycast-stranger': { services: 'degraded' },
  'resolver-cut-off': { services: 'degraded' },
  'balancer-dies': { services: 'degraded' },
  'reload-fails': { services: 'degraded' },
  'web-busy': { services: 'degraded' },
  'web-server-dies': { services: 'degraded' },
  'web-lost': { services: 'broken' },
  'cooling-fault': { hardware: 'degraded' },
  'module-fails': { hardware: 'broken' },
  'switch-silent': { network: 'unknown' },
  'wan-port-down': { network: 'degraded' },
  'fibre-dim': { network: 'degraded' },
  'port-err-disabled': { network: 'degraded' },
  'switch-leg-unbundled': { network: 'degraded' },
  'switch-leg-misbundled': { network: 'degraded' },
  'cable-swapped': { network: 'degraded' },
  'cable-half-dead': { network: 'degraded' },
  'switch-supply-fails': { network: 'broken' },
  'switch-fan-fails': { network: 'broken' },
  'switch-too-warm': { network: 'degraded' },
  'half-duplex': { network: 'degraded' },
  'stack-ring-open': { network: 'degraded' },
};

/** Checks that need minutes of real time, which unit tests cover. */
const seenLater: readonly string[] = ['log-critical', 'zone-old'];

/** Only known from an event, which is lost if the connection restarts because a minute passes at once. */
const byEvent: readonly string[] = ['instance-ends'];

/** Information, which does not make a part degraded. */
const information: readonly string[] = ['images-old', 'instance-stranded', 'quota-near'];

/** Faults that only show over time, as a trend, a count or a limit: alerts report them. */
const noFault: readonly string[] = [
  ...['osd-slow', 'pool-fills-up', 'link-busy', 'event-log-full', 'versions-differ', 'agent-gone', 'connections-full'],
  ...['osd-flaps', 'series-forged'],
  ...['bad-cable', 'switch-port-full'],
  ...['peer-shut', 'route-unexpected', 'out-of-memory', 'northd-stuck', 'northd-crashes'],
  ...['drive-expects-to-fail', 'memory-errors', 'firmware-differs'],
];

/** Titles of the groups of scenarios, by test file. Many scenarios wait for real timeouts, so the files run at once. */
export const groupsByFile = {
  servers: ['Servers', 'Hardware', 'Ceph', 'LXD'],
  network: ['OVN', 'Routing', 'Switch'],
  services: ['Services'],
};

export const classifiedScenarios = [...Object.keys(expected), ...information, ...noFault, ...seenLater];

/** Plays the first step of each scenario of these groups, and waits for its verdict. */
export function testScenarios(titles: readonly string[]): void {
  beforeAll(start);
  afterAll(stop);

  const judged = scenarioGroups
    .filter(({ title }) => titles.includes(title))
    .flatMap(({ scenarios }) => scenarios.filter(({ name }) => expected[name]));

  test.each(judged.map(({ name, steps }) => ({ name, steps })))('$name', async ({ name, steps }) => {
    rack.state.resetAll();
    skippedMs += MINUTE_MS;
    await vi.waitUntil(async () => Object.keys(await look()).length === 0, { timeout: 140_000, interval: 1500 });
    steps[0]?.act(rack.state);
    if (!byEvent.includes(name)) skippedMs += MINUTE_MS;
    const expectedStates = expected[name] ?? {};
    const isSeen = async () => {
      const bad = await look();
      return Object.entries(expectedStates).every(([part, state]) => bad[part] === state);
    };
    await vi.waitUntil(isSeen, { timeout: 140_000, interval: 1500 });
    if (Object.values(expectedStates).includes('broken')) expect(countMarks()).toBeGreaterThan(0);
  });
}
