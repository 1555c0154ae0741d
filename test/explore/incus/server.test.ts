import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { incusLab } from '../../support/labs/incus.ts';
import { describeLab } from '../../support/labs/lab.ts';
import type { Page } from '../../support/labs/page.ts';
import { type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';

const lab = incusLab('75');
const shell = (line: string) => lab.shell('s1', line);

/** The checks that report a fault of this thing. */
const faultsOf = (page: Page, name: string) =>
  page
    .find('rackwatch_finding', { name })
    .filter(({ labels }) => labels.state !== 'info')
    .map(({ labels }) => labels.check);

/** The lab has no registry, so this adds the file that Incus unpacks from an OCI image. */
function launchApplication(name: string, args: readonly string[], options = '') {
  const spec = { ociVersion: '1.0.0', process: { args, cwd: '/', env: ['PATH=/bin'] } };
  return shell(`incus -q init bb ${name} -c volatile.container.oci=true ${options}
    echo '${JSON.stringify(spec)}' >"$INCUS_DIR/containers/${name}/config.json"
    incus start ${name}`);
}

/** Ends with this status once the file /data/exit exists. */
const waitToExit = (status: number) => ['sh', '-c', `until rm /data/exit; do sleep 0.2; done 2>&-; exit ${status}`];
const letExit = (name: string) => shell(`incus file push /dev/null ${name}/data/exit`);

describeLab('incus75', () => {
  let rackwatch: Rackwatch;
  const waitForState = (name: string, state: string) =>
    rackwatch.scrapeUntil(`${name} is ${state}`, (page) => page.value('incus_instance_state', { name, state }) === 1);

  beforeAll(async () => {
    await lab.startSingle();
    const incus = { endpoints: [`unix://${lab.socket('s1')}`], min_age: '0s', timeout: '30s' };
    rackwatch = await startRackwatch({ scrape_timeout: '30s', sources: { incus } });
  });

  afterAll(async () => {
    await rackwatch?.stop();
    await lab.stop();
  });

  test('all API extensions have been reviewed (see docs/development/testing.md)', async () => {
    const reviewed = readFileSync(new URL('../../support/api-extensions/reviewed.txt', import.meta.url), 'utf8');
    const extensions = new Set<string>(JSON.parse(await shell('incus query /1.0')).api_extensions);
    expect(extensions).toContain('metrics');
    expect([...extensions.difference(new Set(reviewed.split('\n')))]).toEqual([]);
  });

  test('a warning about an instance is a fault until that instance is started again', async () => {
    const type = 'Undefined warning';
    const id = await shell(`incus admin sql global -f csv "SELECT id FROM instances WHERE name = 'n75-c1'" | tail -1`);
    const warning = { location: 'none', project: 'default', entity_type_code: 5, entity_id: Number(id), type_code: 0 };
    await shell(`incus query -X POST -d '${JSON.stringify(warning)}' /internal/debug/warnings`);
    await rackwatch.scrapeUntil('the warning is a fault', (page) => faultsOf(page, type).length > 0);
    await shell('incus restart --force n75-c1');
    const page = await rackwatch.scrapeUntil('the warning is history', (now) => faultsOf(now, type).length === 0);
    expect(page.value('incus_warnings', { warning: type })).toBe(1);
  });

  test('an application container that runs and then ends like a job is no fault', async () => {
    await launchApplication('job', waitToExit(0));
    const running = await rackwatch.scrapeUntil(
      'job has processes',
      (page) => (page.value('incus_procs_total', { name: 'job' }) ?? 0) > 0,
    );
    expect(faultsOf(running, 'default/job')).toEqual([]);
    await letExit('job');
    const stopped = await waitForState('job', 'stopped');
    expect(stopped.value('rackwatch_instance_down', { name: 'job' })).toBe(0);
    expect(faultsOf(stopped, 'default/job')).toEqual([]);
  });

  test('an ephemeral application container leaves no fault', async () => {
    await launchApplication('once', waitToExit(0), '--ephemeral');
    await waitForState('once', 'running');
    await letExit('once');
    const page = await rackwatch.scrapeUntil(
      'once is gone',
      (now) => now.find('incus_instance_info', { name: 'once' }).length === 0,
    );
    expect(faultsOf(page, 'default/once')).toEqual([]);
  });

  test('an application container that keeps crashing is a fault, although boot.autorestart starts it', async () => {
    await launchApplication('app', ['sh', '-c', 'sleep 1; exit 1'], '-c boot.autorestart=true');
    const page = await rackwatch.scrapeUntil('app is a fault', (now) => faultsOf(now, 'default/app').length > 0);
    expect(faultsOf(page, 'default/app')[0]).toMatch(/^Instance(RestartLoop|Down)$/);
  });
});
