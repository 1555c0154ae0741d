import { expect, onTestFinished, test, vi } from 'vitest';
import { type DemoPeer, RoutingModel } from '../../../src/demo/frr/model.ts';
import { HOUR_MS, MINUTE_MS } from '../../../src/engine/units.ts';
import { readState, writeState } from '../../../src/verdict/expectations/state-file.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { passTimeTo } from '../../support/scenarios/simulated-time.ts';
import { type DemoOptions, watchDemo } from '../../support/scenarios/watched-demo.ts';

async function watch(options: DemoOptions) {
  const demo = await watchDemo({ writesStateFile: true, ...options });
  onTestFinished(() => demo.close());
  let hasRead = false;
  const look = async (reads = 2, pauseMs = 2 * MINUTE_MS) => {
    for (let read = 0; read < reads; read++) {
      if (hasRead) await passTimeTo(Date.now() + pauseMs);
      hasRead = true;
      await demo.scrape();
    }
    return demo.app.verdict();
  };
  const faults = () =>
    findingsOf(demo.app.verdict())
      .filter(({ state }) => state !== 'info')
      .map(({ check, name }) => `${check} ${name}`);
  return { demo, faults, look };
}

/** Has the roles by AS number, as `init` writes them. */
const watchRouters = (roles: object = { transit: [64500], host: [64513] }) =>
  watch({ only: ['lxd', 'frr'], keysOf: (source) => (source === 'frr' ? { roles } : {}) });

function changePeers(change: (peer: DemoPeer) => Partial<DemoPeer> | false): void {
  const { peersOf } = RoutingModel.prototype;
  vi.spyOn(RoutingModel.prototype, 'peersOf').mockImplementation(function (this: RoutingModel, router) {
    return peersOf.call(this, router).map((peer) => ({ ...peer, ...change(peer) }));
  });
}

const providers = ['192.0.2.1', '192.0.2.2', '2001:db8:ff::1', '2001:db8:ff::2'];
const newProviderAs = ({ remoteAs }: DemoPeer) => remoteAs === 64500 && { remoteAs: 64501 };

test('a new AS of the provider is one lasting fault of the monitoring, and losing the provider is an outage', async () => {
  const { demo, faults, look } = await watchRouters();
  expect((await look()).state).toBe('ok');
  const conditions = () => demo.app.preflight('abydos').conditions.filter(({ kind }) => kind === 'network');
  const earlier = conditions();
  changePeers(newProviderAs);
  const text = 'a provider now uses AS 64501, so sources.frr.roles.transit is outdated (run "rackwatch init")';
  expect((await look(1)).sentence).toContain(`Degraded: ${text}.`);
  await demo.restart();
  await look(3, 13 * HOUR_MS);
  expect(faults()).toEqual(['ConfigurationOutdated sources.frr.roles.transit']);
  expect(conditions()).toEqual(earlier);
  for (const address of providers) demo.state.faults.downPeers.add(address);
  await demo.restart();
  expect(await look(3, 13 * HOUR_MS)).toMatchObject({
    state: 'broken',
    headline: expect.stringContaining('no internet access'),
  });
  demo.state.faults.downPeers.clear();
  await demo.restart((config) => config.replace('[64500]', '[64501]'));
  expect((await look()).state).toBe('ok');
});

test.each([
  ['the provider', 'transit', newProviderAs],
  ['one provider', 'transit', (peer: DemoPeer) => peer.description.startsWith('core1') && newProviderAs(peer)],
  ['the hosts', 'host', ({ remoteAs }: DemoPeer) => remoteAs === 64513 && { remoteAs: 64514 }],
])('finds the new AS of %s without having seen the old one', async (_, role, change) => {
  const { demo, faults, look } = await watchRouters();
  changePeers(change);
  await look();
  expect(faults()).toEqual([`ConfigurationOutdated sources.frr.roles.${role}`]);
  const conditions = demo.app.preflight('abydos').conditions.map(({ text }) => text);
  expect(conditions.join()).toMatch(/routers with a provider.*routers with a session to it/);
  for (const address of providers) demo.state.faults.downPeers.add(address);
  expect((await look()).state).toBe('broken');
});

test('a provider that is listed by its address keeps its role at a new one', async () => {
  const { demo, look } = await watchRouters({ transit: providers, host: [64513] });
  await look();
  const moved = (address: string) => address.replace('192.0.2.', '198.51.100.');
  changePeers(({ address }) => ({ address: moved(address) }));
  const { pathsOf, peerOf } = RoutingModel.prototype;
  vi.spyOn(RoutingModel.prototype, 'peerOf').mockImplementation(function (this: RoutingModel, router, address) {
    const peer = peerOf.call(this, router, address.replace('198.51.100.', '192.0.2.'));
    return peer && { ...peer, address };
  });
  vi.spyOn(RoutingModel.prototype, 'pathsOf').mockImplementation(function (this: RoutingModel, router) {
    return pathsOf.call(this, router).map((path) => ({ ...path, peer: moved(path.peer) }));
  });
  expect(await look(3)).toMatchObject({
    state: 'degraded',
    incidents: [{ cause: { check: 'ConfigurationOutdated', name: 'sources.frr.roles.transit' } }],
  });
  for (const address of providers) demo.state.faults.downPeers.add(address);
  expect((await look()).state).toBe('broken');
});

test('sessions that do not come up with a new AS are an outage, and nothing is outdated', async () => {
  const { demo, faults, look } = await watchRouters();
  await look();
  changePeers(newProviderAs);
  for (const address of providers) demo.state.faults.downPeers.add(address);
  expect((await look()).state).toBe('broken');
  expect(faults().join()).not.toContain('ConfigurationOutdated');
});

test('preflight does not drop the providers if it has never seen one', async () => {
  const { demo, look } = await watchRouters({ transit: [64499], host: [64513] });
  for (const address of providers) demo.state.faults.downPeers.add(address);
  await look();
  expect(demo.app.preflight('abydos').reasons.map(({ text }) => text)).toContain(
    'no BGP peer matches sources.frr.roles.transit',
  );
});

test('a migration to Incus is named, and what was learned survives the renamed key', async () => {
  const { demo, faults, look } = await watch({ only: ['lxd', 'ceph'] });
  await look();
  // A link that the server has lost is missing, and its id contains the source.
  const withWildcard = (config: string) => config.replace('"bond-sw01.53"', '"bond-sw01.53*"');
  const lostLink = {
    source: 'lxd',
    target: 'abydos',
    kind: 'link',
    name: 'bond-sw01.530',
    member: 'abydos',
    sinceMs: 1,
  };
  await demo.restart((config) => {
    const file = JSON.parse(config).expectations.state_file;
    const stored = readState(file);
    writeState(file, { ...stored, things: [...stored.things, lostLink] });
    return withWildcard(config);
  });
  await look();
  const missing = faults();
  expect(missing.join()).toContain('ExpectedMissing bond-sw01.530');
  demo.acceptFor(86_400);
  expect((await look(1)).state).toBe('ok');
  const incidents = demo.app.evaluator.records.history.entries.map(({ fromMs }) => fromMs);
  const router = { kind: 'instance', name: 'infra/frr1' } as const;
  const uptimeMs = () => demo.app.evaluator.records.uptime([router], Date.now())?.of(router).up ?? 0;
  const earlierUptimeMs = uptimeMs();
  expect(Math.min(incidents.length, earlierUptimeMs)).toBeGreaterThan(0);

  Object.assign(demo.state, { server: 'incus' });
  const headline = 'the server now runs Incus, so sources.lxd is outdated (run "rackwatch init").';
  expect(await look(4)).toMatchObject({ state: 'unknown', headline, incidents: [{ state: 'unknown' }] });
  await demo.restart(withWildcard);
  expect(await look()).toMatchObject({ state: 'unknown', headline, incidents: [{ state: 'unknown' }] });
  expect(await demo.render()).not.toMatch(/^rackwatch_alert\{.*"(Outage|ClusterSilent)"/m);

  const expected = '"expected":[{"source":"lxd","target":"cluster","kind":"member","name":"abydos"}],"state_file"';
  await demo.restart((config) => withWildcard(config).replace('"lxd":', '"incus":').replace('"state_file"', expected));
  expect((await look()).state).toBe('ok');
  expect(faults().toSorted()).toEqual(missing.toSorted());
  const { records } = demo.app.evaluator;
  expect(records.history.entries.map(({ fromMs }) => fromMs)).toEqual(expect.arrayContaining(incidents));
  expect(uptimeMs()).toBeGreaterThan(earlierUptimeMs);
});
