import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type DemoRack, startDemoRack } from '../../../../src/demo/index.ts';
import { describeLab, until } from '../../../support/labs/lab.ts';
import type { Page } from '../../../support/labs/page.ts';
import { type Prometheus, startPrometheus } from '../../../support/labs/prometheus.ts';
import { type Rackwatch, startRackwatch } from '../../../support/labs/rackwatch.ts';
import { temporaryFile } from '../../../support/temporary.ts';
import { allBehaviours, type Hostile, startHostile } from '../hostile.ts';

/** For each source, a family that a working target has. */
const families = [
  ...[
    'lxd_instance_info',
    'rackwatch_ceph_osd_up',
    'ceph_osd_up',
    'bmc_sensor_state',
    'ovn_chassis_info',
    'ovn_vswitch_connections',
  ],
  ...['frr_bgp_peer_state', 'dns_zone_serial', 'nsd_queries_total', 'unbound_queries_total', 'haproxy_backend_status'],
  ...['ifOperStatus', 'rackwatch_redundancy_current'],
];

const rssOf = (pid: number): number =>
  Number(/^VmRSS:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024;

// biome-ignore lint/suspicious/noExplicitAny: the schema of each source defines its format
type Config = any;

/** Adds hostile peers to the targets of the sources. HAProxy is also discovered through a hostile LXD. */
function withHostile({ sources }: DemoRack, { certificate, ports }: Hostile) {
  const { bmc, ceph, dns, frr, haproxy, lxd, nsd, ovn, switch: sw, unbound } = sources as Record<string, Config>;
  const file = temporaryFile('hostile.crt');
  writeFileSync(file, certificate);
  const host = { address: '127.0.0.1' };
  const tcpAddress = `tcp:127.0.0.1:${ports.tcp}`;
  const { certificate: clientCertificate, key_file } = lxd;
  const discovery = {
    lxd: {
      endpoints: [`https://127.0.0.1:${ports.tls}`],
      certificate: clientCertificate,
      key_file,
      server_certificate: file,
    },
    instances: [{ name: '*' }],
  };
  const targets = [
    { ...host, member: 'evil1', port: ports.udp, protocol: 'ipmi' },
    { ...host, member: 'evil2', port: ports.tcp, protocol: 'redfish', plain_http: true },
  ];
  const configured = {
    bmc: { ...bmc, targets: [...bmc.targets, ...targets] },
    ceph: { ...ceph, managers: [...ceph.managers, `http://127.0.0.1:${ports.tcp}`], collectors: { families: true } },
    dns: {
      ...dns,
      resolvers: { ...dns.resolvers, servers: [...dns.resolvers.servers, { ...host, name: 'evil', port: ports.udp }] },
    },
    frr: { ...frr, routers: [...frr.routers, { name: 'evil', sockets: { bgpd: tcpAddress, zebra: tcpAddress } }] },
    haproxy: { ...haproxy, ...discovery },
    lxd: { ...lxd, endpoints: [`https://127.0.0.1:${ports.tls}`, ...lxd.endpoints] },
    nsd,
    unbound,
    ovn: {
      ...ovn,
      northbound: [...ovn.northbound, tcpAddress],
      vswitches: [...ovn.vswitches, { member: 'evil', database: tcpAddress }],
    },
    switch: { targets: [...sw.targets, { ...sw.targets[0], name: 'evil', port: ports.udp }] },
  };
  return Object.fromEntries(Object.entries(configured).map(([name, source]) => [name, { ...source, min_age: '1s' }]));
}

describeLab('alertmanager', () => {
  let rack: DemoRack;
  let hostile: Hostile;
  let rackwatch: Rackwatch;
  let prometheus: Prometheus;

  beforeAll(async () => {
    [rack, hostile] = await Promise.all([startDemoRack(), startHostile()]);
    rackwatch = await startRackwatch({ sources: withHostile(rack, hostile), insights: rack.insights });
    const scrape = { job_name: 'rackwatch', scrape_interval: '3s', scrape_timeout: '3s' };
    const { host } = new URL(rackwatch.url);
    prometheus = await startPrometheus({
      scrape_configs: [{ ...scrape, static_configs: [{ targets: [host] }] }],
    });
  });

  afterAll(async () => {
    await Promise.all([prometheus?.stop(), rackwatch?.stop(), hostile?.close()]);
    await rack?.close();
  });

  test('peers that violate their protocol do not affect samples of other targets', async () => {
    const firstPage = await rackwatch.scrapeUntil('every source responds', (page) =>
      families.every((name) => page.find(name).length > 0),
    );
    const isComplete = (page: Page) => families.every((name) => page.find(name).length >= firstPage.find(name).length);
    const rssBefore = rssOf(rackwatch.pid);
    let maxRss = 0;
    const errors = new Set<string>();
    for (const behaviour of allBehaviours) {
      Object.assign(hostile, { behaviour, answered: 0 });
      await until(() => hostile.answered >= 4, { what: `rackwatch has read the peer with the behaviour ${behaviour}` });
      const page = await rackwatch.scrapeUntil(
        `all other targets respond while a peer has the behaviour ${behaviour}`,
        isComplete,
      );
      expect(page.find('up')).toEqual([]);
      for (const { lastError } of await prometheus.targets()) errors.add(lastError);
      maxRss = Math.max(maxRss, rssOf(rackwatch.pid));
    }
    expect(maxRss - rssBefore).toBeLessThan(256);
    // A busy machine can take longer.
    expect([...errors].filter((error) => error !== '' && !error.endsWith('deadline exceeded'))).toEqual([]);
    expect(rackwatch.log()).not.toMatch(/"code":"internal"/);
  });
});
