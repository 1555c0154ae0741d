import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { incus } from '../../../src/sources/lxd/index.ts';
import { runInit } from '../../cli/init/run-init.ts';
import { watch } from '../../sources/lxd/drill.ts';
import { type CertificateKind, incusLab } from '../../support/labs/incus.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import { type Dump, doctor, dump, startRackwatch } from '../../support/labs/rackwatch.ts';

const DRILL_MS = 300_000;
vi.setConfig({ testTimeout: DRILL_MS });

const lab = incusLab('75');
const links = [{ device: 'incbr*', role: 'bridge' }];
/** The files of the key that `init --read-only` has created. */
const viewerKey = { certificate: '', key_file: '' };
const config = (kind: CertificateKind | 'viewer') => ({
  scrape_timeout: '30s',
  sources: {
    incus: {
      ...(kind === 'viewer' ? { ...lab.source(), ...viewerKey } : lab.source(kind)),
      links,
      min_age: '0s',
      timeout: '30s',
    },
  },
});
const findFailed = ({ page }: Dump) =>
  [
    ...new Set(
      page.find('rackwatch_collector_success').flatMap(({ labels, value }) => (value ? [] : [labels.collector])),
    ),
  ].sort();
const collectors = incus.collectors.map(({ name }) => name).sort();

/**
 * Tests the table of permissions in the manual with exactly those permissions, and other differences from
 * Incus 7.0.
 */
describeLab('incus75', () => {
  beforeAll(async () => {
    await lab.start();
    const token = await lab.incus('m1', 'config', 'trust', 'add', 'rackwatch');
    const folder = mkdtempSync(join(tmpdir(), 'viewer-'));
    await runInit({ token, 'read-only': true, config: join(folder, 'rackwatch.yaml') });
    Object.assign(viewerKey, { certificate: join(folder, 'incus.crt'), key_file: join(folder, 'incus.key') });
  }, DRILL_MS);
  afterAll(() => lab.stop(), DRILL_MS);

  test('a read-only identity can read everything except warnings', async () => {
    const viewer = await dump(config('viewer'));
    expect(findFailed(viewer)).toEqual(['warnings']);
    expect(viewer.errors.join('\n')).toMatch(/^incus cluster warnings: .*\(forbidden\)$/);
    expect(viewer.page.labelValues('incus_procs_total', 'name')).toEqual(lab.instances);
    expect(viewer.page.labelValues('incus_instance_info', 'name')).toEqual(lab.instances);
    const { report } = await doctor(config('viewer'));
    expect(report.missing).toEqual([]);
    expect(JSON.stringify(report)).not.toContain('write access');
  });

  test('a certificate that is restricted to a project can read that project, and no warnings', async () => {
    const restricted = await dump(config('restricted'));
    expect(findFailed(restricted)).toEqual(['warnings']);
    expect(restricted.page.labelValues('incus_instance_info', 'project')).toEqual(['web']);
  });

  test('a metrics certificate can only read /1.0/metrics, and not even that if it is restricted', async () => {
    const metrics = await dump(config('metrics'));
    expect(findFailed(metrics)).toEqual(collectors.filter((name) => !['native', 'software'].includes(name)));
    expect(metrics.page.labelValues('incus_procs_total', 'project')).toEqual(['default', 'web']);
    const projectMetrics = await dump(config('mweb'));
    expect(findFailed(projectMetrics)).toContain('native');
    expect(projectMetrics.errors.join('\n')).toMatch(/native: .*\(forbidden\)/);
    const { certificate, key_file } = lab.source('mweb');
    const { sources, ...rest } = config('client');
    const withMetrics = { ...rest, sources: { incus: { ...sources.incus, metrics: { certificate, key_file } } } };
    const projects = async () => (await dump(withMetrics)).page.labelValues('incus_procs_total', 'project');
    // The page can lack instances in their first minute.
    await until(async () => (await projects()).join() === 'web', {
      what: 'the page of its project',
      timeoutMs: 90_000,
    });
  });

  test('counts snapshots of a volume, which the list of volumes omits', async () => {
    const volume = ['storage', 'volume'];
    await lab.incus('m1', ...volume, 'create', 'default', 'data', '--target', 'm2');
    for (const name of ['one', 'two'])
      await lab.incus('m1', ...volume, 'snapshot', 'create', 'default', 'data', name, '--target', 'm2');
    const { page } = await dump(config('viewer'));
    expect(page.value('incus_volume_snapshots', { volume: 'data', member: 'm2' })).toBe(2);
  });

  test('without operations and events, the states of the members show a maintenance until its end', async () => {
    const rackwatch = await startRackwatch(config('viewer'));
    const phases = new Set<string | undefined>();
    const waitForPhase = (done: string | undefined) =>
      watch(rackwatch, {
        what: `phase ${done}`,
        always: (page) => expect(page.value('incus_events_connected') ?? 1).toBe(1),
        done: (page) => {
          const member = { member: 'm3' };
          const phase = page.find('rackwatch_member_maintenance_phase', member).find(({ value }) => value === 1)
            ?.labels.phase;
          phases.add(phase);
          return phase === done && page.value('rackwatch_member_maintenance', member) === (done ? 1 : 0);
        },
      });
    try {
      await waitForPhase(undefined);
      await lab.move('m3', 'evacuate');
      const evacuated = await waitForPhase('evacuated');
      expect(evacuated.find('rackwatch_lifecycle_events_total').every(({ value }) => value === 0)).toBe(true);
      await until(() => lab.move('m3', 'restore'), { what: 'Incus accepts the request to restore m3' });
      await waitForPhase(undefined);
      expect([...phases].filter(Boolean)).toEqual(expect.arrayContaining(['evacuated']));
    } finally {
      await rackwatch.stop();
    }
  });
});
