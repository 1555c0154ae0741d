import { expect, test } from 'vitest';
import { parseConfig } from '../../../../src/config/problems.ts';
import { configSchema } from '../../../../src/config/schema.ts';
import { incus, lxd } from '../../../../src/sources/lxd/index.ts';
import { collectOnce } from '../collect.ts';
import { cluster } from '../fake-cluster.ts';

const info = cluster['/1.0'] as { environment: object; api_extensions: readonly string[] };
const incusCluster = {
  ...cluster,
  '/1.0': { ...info, environment: { ...info.environment, server: 'incus', server_version: '6.0.6' } },
  '/1.0/metrics?target=m1': 'incus_procs_total{name="plain",project="web",type="container"} 3\nlxd_procs_total 1\n',
};

const families = (page: string): string[] => [...page.matchAll(/^# TYPE (\S+) /gm)].map(([, name = '']) => name).sort();

test('Incus has the same families as LXD with the prefix incus_, including native ones', async () => {
  const lxdResult = await collectOnce(cluster);
  const { facts, failures, page } = await collectOnce(incusCluster, '', 'incus');
  expect(failures).toEqual({});
  expect(families(page)).toEqual(families(lxdResult.page).map((name) => name.replace(/^lxd_/, 'incus_')));
  expect(page).toContain('incus_procs_total{name="plain",project="web",type="container",member="m1"} 3\n');
  expect(page).not.toMatch(/^lxd_/m);
  expect(facts['cluster']?.members).toEqual(lxdResult.facts['cluster']?.members);
});

test('the error of the wrong source names the right one', async () => {
  const result = await collectOnce(cluster, '', 'incus');
  expect(result.failures['cluster members']).toEqual({
    code: 'unsupported',
    message: 'the server is "lxd", not "incus": it belongs under "sources: lxd:"',
  });
});

test('rejects a configuration with LXD and Incus, because that would mix two clusters', () => {
  const yaml = ['lxd', 'incus'].map((name) => `  ${name}: { endpoints: ["unix:///run/${name}.socket"] }\n`).join('');
  expect(() => parseConfig(configSchema([lxd, incus]), `sources:\n${yaml}`, 'test')).toThrow(
    /sources\.incus: lxd is configured as well: run one rackwatch per cluster/,
  );
});

test("exposes the server's states of a member, which show maintenance without operations", async () => {
  const [first, second] = cluster['/1.0/cluster/members?recursion=1'] as [object, object];
  const { facts, page } = await collectOnce(
    {
      ...incusCluster,
      '/1.0': { ...incusCluster['/1.0'], api_extensions: [...info.api_extensions, 'cluster_evacuating_restoring'] },
      '/1.0/cluster/members?recursion=1': [first, { ...second, status: 'Restoring' }],
      '/1.0/operations?recursion=1&all-projects=true': 403,
    },
    '',
    'incus',
  );
  expect(facts['cluster']).toMatchObject({ statesShowMaintenance: true, members: [{}, { status: 'restoring' }] });
  const states = page.split('\n').filter((line) => line.startsWith('incus_cluster_member_status{member="m2"'));
  expect(states.map((line) => line.replace(/.*status="(\w+)"\} /, '$1 ')).sort()).toEqual([
    'blocked 0',
    'evacuated 0',
    'evacuating 0',
    'offline 0',
    'online 0',
    'restoring 1',
  ]);
});
