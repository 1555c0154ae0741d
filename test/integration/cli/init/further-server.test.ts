import { createSocket } from 'node:dgram';
import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { listNewRouters } from '../../../../src/cli/init/ask-routers.ts';
import { discoverVswitches } from '../../../../src/cli/init/discover-vswitches.ts';
import { systemLookups } from '../../../../src/cli/init/lookups.ts';
import { renderConfig } from '../../../../src/cli/init/render.ts';
import { parseSource, trySource } from '../../../../src/cli/init/try-source.ts';
import { withClusterConnection } from '../../../../src/config/cluster-connection.ts';
import type { Config } from '../../../../src/config/schema.ts';
import { type DemoRack, startDemoRack } from '../../../../src/demo/index.ts';
import { frrFacts } from '../../../../src/sources/frr/facts.ts';
import { proposeRoles } from '../../../../src/sources/frr/propose-roles.ts';
import type { OvnConfig } from '../../../../src/sources/ovn/config.ts';
import { runInit } from '../../../cli/init/run-init.ts';
import { configFile } from '../../../cli/program.ts';

let rack: DemoRack;
beforeAll(async () => {
  rack = await startDemoRack();
});
afterAll(() => rack.close());

/** A configuration that lacks the BMC of abydos. The others are never asked. */
function withoutFirstBmc(login: object = {}) {
  const { defaults, targets } = rack.sources['bmc'] as { defaults: object; targets: readonly { port: number }[] };
  const others = ['langara', 'orilla'].map((member, index) => ({ member, address: `127.0.9.${index + 1}` }));
  const bmc = { defaults: { ...defaults, port: targets[0]?.port, ...login }, targets: others };
  const { frr, lxd } = rack.sources;
  return configFile(stringify({ sources: { lxd: { ...lxd, links: [] }, frr, bmc, probes: { derived: true } } }));
}

/** The simulated BMCs only listen on 127.0.0.1. @returns a port of `host` that leads to the given one */
async function relayFrom(host: string, bmcPort: number): Promise<number> {
  const { address, family } = await lookup(host);
  const relay = createSocket(family === 6 ? 'udp6' : 'udp4').bind(0, address);
  const bmc = createSocket('udp4');
  let clientPort = 0;
  relay.on('message', (datagram, { port }) => {
    clientPort = port;
    bmc.send(datagram, bmcPort, '127.0.0.1');
  });
  bmc.on('message', (datagram) => relay.send(datagram, clientPort, address));
  onTestFinished(() => {
    relay.close();
    bmc.close();
  });
  await once(relay, 'listening');
  return relay.address().port;
}

const added = { member: 'abydos', address: '127.0.0.1' };

test('a missing BMC is named, and added once with the login of the others', async () => {
  const config = withoutFirstBmc();
  expect((await runInit({ config })).output).toMatch(/^! bmc +no BMC is set up for abydos, so power supplies/m);
  for (const _run of [1, 2]) {
    const result = await runInit({ config, bmc: '127.0.0.1' });
    expect(result.config.sources.bmc.targets.slice(2)).toEqual([added]);
    expect(result.output).toMatch(/^✓ bmc/m);
  }
});

test.each([
  ['[::1]', '::1'],
  ['localhost', 'localhost'],
])('the BMC at %s is read with the written file', async (bmc, address) => {
  const { targets } = rack.sources['bmc'] as { targets: readonly { port: number }[] };
  const port = await relayFrom(address, targets[0]?.port ?? 0);
  const { config } = await runInit({ config: withoutFirstBmc({ port }), bmc });
  const written = { ...config.sources.bmc, targets: config.sources.bmc.targets.slice(2) };
  expect(written.targets).toEqual([{ member: 'abydos', address }]);
  const { failureOf } = await trySource('bmc', parseSource('bmc', written));
  expect(failureOf('abydos')).toBeUndefined();
});

test('a BMC that refuses that login gets its own, or is left out', async () => {
  const options = { config: withoutFirstBmc({ user: 'other' }), bmc: '127.0.0.1' };
  const skipped = await runInit(options);
  expect(skipped.output).toMatch(/Could not log in to the BMC for abydos.*no BMC is set up for abydos/s);
  const { config, folder, output } = await runInit(options, {}, ['', '', 'monitor', 'hunter2', 'monitor', 'demo']);
  expect(config.sources.bmc.targets[2]).toEqual({ ...added, user: 'monitor', password_file: 'secrets/bmc.password' });
  expect([readFileSync(join(folder, 'secrets/bmc.password'), 'utf8'), output.includes('hunter2')]).toEqual([
    'demo\n',
    false,
  ]);
});

test('a script leaves the password in its file', async () => {
  const config = withoutFirstBmc({ password_file: undefined });
  mkdirSync(join(dirname(config), 'secrets'));
  writeFileSync(join(dirname(config), 'secrets/bmc.password'), 'demo\r\n');
  expect((await runInit({ config, bmc: '127.0.0.1' })).config.sources.bmc.targets[2]).toMatchObject(added);
});

test('an unknown BMC in a wider range is not taken for that of the last server', async () => {
  const { config } = await runInit({ config: withoutFirstBmc(), bmc: '127.0.0.1-2' });
  expect(config.sources.bmc.targets).toHaveLength(2);
});

test('Open vSwitch is found on the port of its peers, and only if they have one', async () => {
  const ovn = parseSource<OvnConfig>('ovn', rack.sources['ovn'] ?? {});
  const [own] = ovn.vswitches;
  const members = [{ name: own?.member, host: '127.0.0.1', otherAddresses: [], apiAddresses: [] }];
  const lxd = { access: { endpoint: 'unix:///lxd' }, lxd: { clustered: true, members } } as never;
  const peer = { member: 'peer', database: own?.database.replace('127.0.0.1', '127.0.9.1') ?? '' };
  expect(await discoverVswitches(lxd, { ...ovn, vswitches: [peer] }, systemLookups)).toEqual([
    { member: own?.member, database: own?.database },
  ]);
  expect(await discoverVswitches(lxd, { ...ovn, vswitches: [] }, systemLookups)).toEqual([]);
});

test('routers get distinct names, all endpoints, and the roles that their data suggest', async () => {
  const members = ['a', 'b'].map((name) => ({ name, url: `https://${name}:8443` }));
  const routers = ['east', 'west'].map((project) => ({ project, name: 'r1' }));
  const lxd = { server: 'lxd', clustered: true, members, cephPools: [], routers, rights: { scope: 'full' } };
  const empty = { links: [], nodes: [], ceph: { managers: [], exporters: [], monitors: [] }, ovn: { northbound: [] } };
  const found = { ...empty, access: { endpoint: 'https://a:8443' }, endpoints: members.map(({ url }) => url), lxd };
  const keys = { ...rack.sources['frr'], roles: undefined, prefixes: ['0.0.0.0/0'] };
  const { facts } = await trySource('frr', parseSource('frr', keys));
  const roles = proposeRoles(facts?.of(frrFacts).map((router) => router.facts) ?? []);
  const text = renderConfig({
    ...found,
    newRouters: { routers: listNewRouters(routers, undefined), roles },
  } as never);
  expect(text).toContain('  # transit: AS 64500 announces a default route\n  # host: AS 64513 is a private AS\n');
  expect(parse(text).sources.frr).not.toHaveProperty('lxd');
  expect((withClusterConnection(parse(text)) as Config).sources['frr']).toMatchObject({
    lxd: { endpoints: members.map(({ url }) => url) },
    routers: [{ name: 'east-r1' }, { name: 'west-r1' }],
    roles: { transit: [64500], host: [64513] },
  });
});

test('no router is offered if not_monitored lists bgp', async () => {
  const config = configFile(stringify({ not_monitored: ['bgp'], sources: { lxd: rack.sources['lxd'] } }));
  const { output } = await runInit({ config });
  expect([output.includes('vtysh'), output]).toEqual([
    false,
    expect.stringContaining('bgp is listed in not_monitored'),
  ]);
});
