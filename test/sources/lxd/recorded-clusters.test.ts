import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { factsView } from '../../../src/engine/insight.ts';
import { listCopies } from '../../../src/model/instances/upkeep.ts';
import { listVolumes } from '../../../src/model/storage/volumes.ts';
import { collectOnce } from './collect.ts';
import type { Answers } from './fake-cluster.ts';

/** Requests by the file of their recorded response. Responses of m1 are also used for the other members. */
const clusterRequests = {
  server: '/1.0',
  'cluster-members': '/1.0/cluster/members?recursion=1',
  'instances-full': '/1.0/instances?recursion=2&all-projects=true',
  projects: '/1.0/projects?recursion=1',
  'project-state': '/1.0/projects/web/state',
  'storage-pools': '/1.0/storage-pools?recursion=1',
  volumes: '/1.0/storage-pools/default/volumes/custom?recursion=1&all-projects=true',
  warnings: '/1.0/warnings?recursion=1',
  certificates: '/1.0/certificates?recursion=1',
  identities: '/1.0/auth/identities?recursion=1',
  operations: '/1.0/operations?recursion=1&all-projects=true',
  networks: '/1.0/networks?recursion=1&project=default',
  images: '/1.0/images?recursion=1&project=default',
};
const memberRequests = {
  server: '/1.0',
  'member-state': '/1.0/cluster/members/NAME/state',
  resources: '/1.0/resources',
  'storage-pools': '/1.0/storage-pools?recursion=1',
  'storage-pool-resources': '/1.0/storage-pools/default/resources',
  'interface-state': '/1.0/networks/eth0/state',
};
const members = ['m1', 'm2', 'm3'];

function readRecording(release: string): Answers {
  const read = (file: string) => readFileSync(new URL(`../../fixtures/${release}/${file}`, import.meta.url), 'utf8');
  const readResponse = (name: string): unknown => {
    const { error, error_code: status, metadata } = JSON.parse(read(`${name}.json`));
    return error ? { error, status } : metadata;
  };
  const emptyState = { resources: {} };
  return {
    ...Object.fromEntries(Object.entries(clusterRequests).map(([name, path]) => [path, readResponse(name)])),
    ...{ '/1.0/projects/default/state': emptyState, '/1.0/projects/db/state': emptyState },
    '/1.0/networks/lxdbr8/forwards?recursion=1&project=default': [],
    '/1.0/storage-pools/default/buckets?recursion=1&all-projects=true': [],
    '/1.0/placement-groups?recursion=1&all-projects=true': [],
    events: [],
    ...Object.fromEntries(
      members.flatMap((member) => [
        [`/1.0/metrics?target=${member}`, read('metrics.prom')],
        [`/1.0/networks?target=${member}`, ['/1.0/networks/eth0']],
        ...Object.entries(memberRequests).map(([name, path]) => [
          `${path.replace('NAME', member)}${path.includes('?') ? '&' : '?'}target=${member}`,
          readResponse(name),
        ]),
      ]),
    ),
  };
}

test.each(['lxd-5.21.7', 'lxd-6.9'])('a recorded cluster of %s is read completely', async (release) => {
  const { facts, failures, page, views } = await collectOnce(
    readRecording(release),
    '    links: [{ device: eth0, role: uplink }]\n',
  );
  // LXD cannot calculate the usage of the project (`project-state.json`), which has limits.
  const messages = Object.entries(failures).map(([collector, { message }]) => `${collector}: ${message}`);
  expect(messages).toEqual([
    expect.stringMatching(/^cluster projects: project web: .*Failed getting root disk device/),
  ]);
  const findValue = (series: string) =>
    page
      .split('\n')
      .find((line) => line.startsWith(`${series} `))
      ?.split(' ')[1];
  const findSamples = (family: string) => page.split('\n').filter((line) => line.startsWith(`${family}{`));
  expect(findSamples('lxd_instance_info')).toHaveLength(6);
  expect(findSamples('lxd_cluster_member_role').filter((line) => line.includes('role="database"'))).toHaveLength(3);
  expect(findValue('lxd_volume_snapshots{project="default",pool="default",volume="v1",member="m2"}')).toBe('2');
  expect(facts['cluster']?.maintenance).toEqual([{ member: 'm3', kind: 'evacuating', startedAt: expect.any(Number) }]);
  expect(facts['instances']?.instances?.every(({ state }) => state === 'running')).toBe(true);
  const snapshotDays = listCopies(factsView(views), 0).map(
    ({ lastSnapshotMs: ms }) => ms && new Date(ms).toISOString().slice(0, 10),
  );
  expect(snapshotDays.sort()).toEqual(['2026-12-22', ...Array(5).fill(undefined)]);
  // The driver dir only reports the usage of the whole pool.
  expect(listVolumes(factsView(views))).toEqual([]);
});
