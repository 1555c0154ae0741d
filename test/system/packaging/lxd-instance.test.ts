import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Report } from '../../../src/cli/doctor/report.ts';
import { adapt, block } from '../../docs/recipes.ts';
import { describeLab, run, until } from '../../support/labs/lab.ts';
import {
  askFrom,
  clusterMembers,
  lxc,
  shell,
  startCluster,
  startManagement,
  stopCluster,
} from '../../support/labs/lxd.ts';
import { Page } from '../../support/labs/page.ts';
import { expectPagesWithFiles } from '../../support/page-files.ts';
import { buildPackages } from './packages.ts';

/** The address that the image of the lab has on the network of the members' API. */
const ADDRESS = '10.199.0.30';

const CONFIG = '/etc/rackwatch/rackwatch.yaml';
const recipe = adapt(block('sh', /lxc launch/), { 'ubuntu:24.04': 'systemd' });

const runInside = (...command: string[]) => lxc('m1', 'exec', 'rackwatch', '--project', 'monitoring', '--', ...command);

/** Response that Prometheus gets from a server of the cluster, whether the instance runs there or not. */
const scrape = async () => new Page(await askFrom('m3', `http://${ADDRESS}:9947/metrics`));

function failedCollectors(page: Page) {
  const failed = page.find('rackwatch_collector_success').filter(({ value }) => value === 0);
  return [...new Set(failed.map(({ labels }) => labels.collector))].sort();
}

/** Waits for a page with all targets, and fails with the journal. */
const waitForPage = () =>
  until(
    async () => {
      const page = await scrape();
      return page.find('rackwatch_target_up', { source: 'lxd' }).length === 2 + clusterMembers.length && page;
    },
    { what: 'rackwatch shows the cluster', timeoutMs: 30_000, everyMs: 300 },
  ).catch(async (error) => {
    throw new Error(`${error.message}\n${await runInside('journalctl', '--no-pager', '-n', '30')}`, { cause: error });
  });

describeLab(['lxd', 'debian package'], () => {
  let folder: string;

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'rackwatch-recipe-'));
    await startCluster();
    await startManagement();
    await lxc('m1', 'project', 'create', 'mail');
    await run('cp', [(await buildPackages()).deb, folder]);
    // Rejects if any command fails, including `doctor`.
    await shell('m1', recipe, folder);
    await runInside(
      'sh',
      '-ec',
      `sed -i -e '/^listen:/d' -e '1i listen: 0.0.0.0:9947' -e '1i login: none' ${CONFIG}; systemctl restart rackwatch`,
    );
  });

  test('the service serves its pages, the stylesheet and a runbook to other hosts', async () => {
    await waitForPage();
    await expectPagesWithFiles((path) => askFrom('m3', `http://${ADDRESS}:9947${path}`));
  });

  test('the page shows the cluster, and the instances of projects that the identity can access', async () => {
    const page = await waitForPage();
    expect(page.find('rackwatch_target_up', { source: 'lxd' }).map(({ value }) => value)).toEqual([1, 1, 1, 1, 1]);
    expect(failedCollectors(page)).toEqual([]);
    expect(page.labelValues('lxd_cluster_member_info', 'member')).toEqual([...clusterMembers]);
    const names = ['k1', 'k2', 'k3', 'rackwatch'];
    expect(page.labelValues('lxd_instance_info', 'name')).toEqual(names);
    expect(page.labelValues('lxd_procs_total', 'name')).toEqual(names);
    expect(page.value('rackwatch_instance_memory_limit_bytes', { name: 'rackwatch' })).toBe(512 * 1024 * 1024);
    expect(page.value('lxd_events_connected')).toBe(1);
  });

  test('the service has its own user, and only root and this user can read the key', async () => {
    const show = async (key: string) =>
      (await runInside('systemctl', 'show', 'rackwatch', '--value', '-p', key)).trim();
    expect(await runInside('stat', '-c', '%U', `/proc/${await show('MainPID')}`)).toBe('rackwatch\n');
    expect(await runInside('stat', '-c', '%U %G %a', '/etc/rackwatch/lxd.key')).toBe('root rackwatch 640\n');
  });

  test('`systemctl reload` applies a configuration with links and warnings, which the certificate cannot read', async () => {
    await runInside('sed', '-i', 's/collectors: { warnings: false }/links: [{ device: eth0, role: wan }]/', CONFIG);
    await runInside('systemctl', 'reload', 'rackwatch');
    await until(async () => failedCollectors(await scrape()).join() === 'links,warnings', { what: 'both are denied' });
    const report: Report = JSON.parse(
      await runInside('sh', '-c', 'rackwatch doctor --json 2>/dev/null; test $? -eq 1'),
    );
    expect(new Set(report.missing.map(({ code, collector }) => `${collector} ${code}`))).toEqual(
      new Set(['links forbidden']),
    );
    // A restricted certificate never gets the warnings, so they are only listed as not monitored.
    expect(JSON.stringify(report.not_verified)).toContain('the data of warnings');
  });

  test('the service runs again after a restart of its instance', async () => {
    await lxc('m1', 'restart', '--force', 'rackwatch', '--project', 'monitoring');
    expect((await waitForPage()).labelValues('lxd_procs_total', 'name')).toContain('rackwatch');
  });

  afterAll(async () => {
    await stopCluster();
    rmSync(folder, { recursive: true, force: true });
  });
});
