import { expect, test } from 'vitest';
import type { FoundLxd } from '../../../src/cli/init/discover-lxd.ts';
import { discoverNodes } from '../../../src/cli/init/discover-nodes.ts';
import { apiHosts, members, startPlatform } from './fake-platform.ts';
import { fakeLookups, runInit } from './run-init.ts';

const INSTALL = 'apt install --no-install-recommends prometheus-node-exporter';

test('prints the line that installs node_exporter, and each later run adds those that answer', async () => {
  const endpoint = await startPlatform({});
  const nodes = apiHosts.map((host) => `http://${host}:9100`);
  const first = await runInit({ endpoint });
  expect(first.config.sources.node).toBeUndefined();
  expect(first.output).toContain(INSTALL);
  const second = await runInit({ endpoint, config: first.file }, { nodes: nodes.slice(0, 1) });
  expect(second.output).toContain('node_exporter is not set up for m2 and m3');
  const third = await runInit({ endpoint, config: first.file }, { nodes });
  expect(third.config.sources.node.targets).toEqual(members.map((member, index) => ({ member, url: nodes[index] })));
  expect(third.output).not.toContain(INSTALL);
});

test.each([
  ['unix:///var/lib/lxd/unix.socket', 'http://127.0.0.1:9100'],
  ['https://[2001:db8::1]:8443', 'http://[2001:db8::1]:9100'],
])('finds that of the standalone server at %s, unless it is IncusOS', async (endpoint, url) => {
  const lxd = { clustered: false, members: [{ name: 'home', host: '0.0.0.0' }] } as unknown as FoundLxd;
  const probes = fakeLookups({ nodes: [url] });
  expect(await discoverNodes(lxd, endpoint, probes)).toEqual([{ member: 'home', url }]);
  expect(await discoverNodes({ ...lxd, platform: 'IncusOS' }, endpoint, probes)).toEqual([]);
});

test('prints the line that installs the SMART collectors where node_exporter has no SMART data', async () => {
  const nodes = apiHosts.map((host) => `http://${host}:9100`);
  const lookups = { ...fakeLookups({ nodes }), readMetrics: async () => '# TYPE node_load1 gauge\nnode_load1 1\n' };
  const { output } = await runInit({ endpoint: await startPlatform({}) }, { lookups });
  expect(output).toContain('node_exporter has no SMART data on m1, m2 and m3');
  expect(output).toContain(`${INSTALL}-collectors smartmontools nvme-cli jq`);
});

test('finds it on a device that the API does not list, but not on a bridge that all members have', async () => {
  const endpoint = await startPlatform({ listensOn: (number) => [`100.64.0.${number}:8443`, '10.94.0.1:8443'] });
  const { config } = await runInit({ endpoint }, { nodes: ['http://100.64.0.2:9100', 'http://10.94.0.1:9100'] });
  expect(config.sources.node.targets).toEqual([{ member: 'm2', url: 'http://100.64.0.2:9100' }]);
});
