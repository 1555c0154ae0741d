import { expect, test } from 'vitest';
import { listUnconfiguredSources } from '../../../src/cli/alerts/not-configured.ts';
import { readShippedAlerts } from '../../../src/cli/alerts/shipped-alerts.ts';
import { readShippedPanels } from '../../../src/cli/alerts/shipped-panels.ts';
import { listDisabledFeatures } from '../../../src/cli/alerts/switched-off.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { insights } from '../../../src/insights/index.ts';
import { sources } from '../../../src/sources/index.ts';
import { alerts as shipped } from '../../alerts/shipped.ts';
import { configFile, rackwatch } from '../program.ts';

const alerts = readShippedAlerts();

test('reads all shipped alerts and their metrics', () => {
  expect(alerts.map(({ name }) => name).toSorted()).toEqual(shipped.map(({ alert }) => alert).toSorted());
  const findAlert = (name: string) => alerts.find((alert) => alert.name === name);
  expect(findAlert('BgpTransitLost')?.roles).toEqual(['transit']);
  for (const name of ['frr_bgp_peer_state', 'frr_bgp_peer_info'])
    expect(findAlert('BgpTransitLost')?.metrics.has(name), name).toBe(true);
});

const off = (text: string) =>
  listDisabledFeatures(parseConfig(configSchema(sources, insights), text, 'test'), sources, insights, alerts);

test('lists disabled collectors and insights with their alerts', () => {
  expect(off('sources: { frr: { routers: [{ name: a, sockets: /x }] } }')).toEqual([]);
  const found = off(`
sources: { frr: { routers: [{ name: a, sockets: /x }], collectors: { bfd: false, neighbors: false } } }
insights: { redundancy: false, ports: true }`);
  expect(found.map(({ name, source }) => `${source} ${name}`)).toEqual([
    'frr neighbors',
    'frr bfd',
    'insights redundancy',
  ]);
  expect(found[0]?.alerts).toEqual(expect.arrayContaining(['BgpTransitLost', 'BgpTransitGone']));
  expect(found[1]?.alerts).toEqual(['BfdSessionDown', 'BfdSessionFlapping']);
  expect(found[2]?.alerts).toContain('RedundancyExhausted');
});

test('the command `check` lists disabled collectors with their alerts', async () => {
  const file = configFile('sources: { frr: { routers: [{ name: a, sockets: /x }], collectors: { bfd: false } } }');
  expect(await rackwatch('check', '--config', file)).toEqual({
    code: 0,
    stdout: `frr: bfd is off; it disables BfdSessionDown, BfdSessionFlapping\n${file}: OK\n`,
    stderr: '',
  });
});

const withoutAny = (text: string) =>
  listUnconfiguredSources(
    parseConfig(configSchema(sources, insights), text, 'test'),
    sources,
    alerts,
    readShippedPanels(),
  );

test('lists missing sources with their alerts and panels, but not the alternative to a configured one', () => {
  const found = withoutAny(
    'sources: { incus: { endpoints: ["unix:///x"] }, frr: { routers: [{ name: a, sockets: /x }] } }',
  );
  expect(found.map(({ source }) => source)).toEqual(
    sources.map(({ name }) => name).filter((name) => !['lxd', 'incus', 'frr', 'node'].includes(name)),
  );
  const [ceph, , bmc] = found;
  expect(ceph?.alerts).toEqual(expect.arrayContaining(['CephOsdDown', 'CephPoolFillingUp']));
  expect(ceph?.panels['Ceph']).toBeGreaterThan(5);
  expect(bmc?.alerts).toContain('BmcPsuFailed');
  expect(bmc?.panels['Hardware']).toBeGreaterThan(5);
  const [lxd] = withoutAny('sources: { ceph: { managers: ["http://127.0.0.1:1"] } }');
  expect(lxd).toMatchObject({ source: 'lxd', alerts: expect.arrayContaining(['MemberOffline']) });
});

test('alerts for two types of servers use the metrics of both', () => {
  const [warnings] = off('sources: { incus: { endpoints: ["unix:///x"], collectors: { warnings: false } } }');
  expect(warnings).toEqual({ source: 'incus', name: 'warnings', alerts: ['ServerWarningActive'] });
});

test('check names an alert that needs a collector, but none of its metrics', async () => {
  const file = configFile('sources: { lxd: { endpoints: ["unix:///no-such"], collectors: { hosts: false } } }');
  expect((await rackwatch('check', '--config', file)).stdout).toMatch(
    /^lxd: hosts is off; it disables .*MemberMemoryFull/m,
  );
});
