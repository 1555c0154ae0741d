import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { lxd } from '../../../src/sources/lxd/index.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import {
  ask,
  type CertificateKind,
  clientCertificate,
  lxdSource,
  metricsPort,
  socket,
  startSingle,
  stopSingle,
} from '../../support/labs/lxd.ts';
import { type Dump, doctor, dump } from '../../support/labs/rackwatch.ts';

const links = [{ device: 'eth0', role: 'uplink' }];

const collect = (settings: object): Promise<Dump> => dump({ scrape_timeout: '30s', sources: { lxd: settings } });
const collectAs = (kind: CertificateKind, settings: object = {}): Promise<Dump> =>
  collect({ ...lxdSource(['s1'], kind), links, ...settings });

const findWorking = ({ page }: Dump): readonly string[] =>
  page
    .find('rackwatch_collector_success')
    .flatMap(({ labels, value }) => (value === 1 ? [labels.collector ?? ''] : []))
    .sort();

const allCollectors = lxd.collectors.map(({ name }) => name).sort();

const allInstances = ['c1', 'c2', 'd1', 'w1', 'w2', 'w3'];
const runningInstances = ['c1', 'c2', 'd1', 'w1', 'w2'];

describeLab('lxd', () => {
  let serverName: string;

  beforeAll(async () => {
    await startSingle();
    const info = await ask<{ environment: { server_name: string } }>('s1', '/1.0');
    serverName = info.environment.server_name;
  });

  afterAll(stopSingle);

  test('a full certificate can read everything', async () => {
    const result = await collectAs('client');
    expect(result.errors).toEqual([]);
    expect(result.code).toBe(0);
    expect(findWorking(result)).toEqual(allCollectors);
    expect(result.page.labelValues('lxd_instance_info', 'name')).toEqual(allInstances);
    expect(result.page.labelValues('lxd_procs_total', 'member')).toEqual([serverName]);
  });

  test('everything can be read through the unix socket without a certificate', async () => {
    const result = await collect({ endpoints: [`unix://${socket('s1')}`], links });
    expect(result.errors).toEqual([]);
    expect(findWorking(result)).toEqual(allCollectors);
    expect(result.page.labelValues('lxd_procs_total', 'name')).toEqual(runningInstances);
  });

  test('a restricted certificate can read its project, and data outside of projects', async () => {
    const result = await collectAs('restricted');
    const forbidden = ['links', 'warnings'];
    expect(findWorking(result)).toEqual(allCollectors.filter((name) => !forbidden.includes(name)));
    for (const line of result.errors) expect(line).toMatch(/ (links|warnings): .*\(forbidden\)$/);
    expect(result.code).toBe(1);
    expect(result.page.labelValues('lxd_instance_info', 'project')).toEqual(['web']);
    expect(result.page.labelValues('lxd_procs_total', 'name')).toEqual(['w1', 'w2']);
    expect(result.page.labelValues('lxd_project_usage', 'project')).toEqual(['web']);
    expect(result.page.value('lxd_events_connected')).toBe(1);
  });

  test('doctor: with a full certificate no data is missing', async () => {
    const { code, report } = await doctor({ sources: { lxd: { ...lxdSource(['s1']), links, timeout: '30s' } } });
    expect(report.targets.map(({ reached, target }) => [target, reached])).toEqual([
      ['cluster', true],
      ['instances', true],
      [serverName, true],
    ]);
    const { environment } = await ask<{ environment: { server_version: string } }>('s1', '/1.0');
    for (const { clock_offset_seconds: offset, version } of report.targets) {
      expect(version).toBe(environment.server_version);
      // Both run on this host, but a delayed response changes the result.
      expect(Math.abs(offset ?? Number.NaN)).toBeLessThan(10);
    }
    expect(report.missing).toEqual([]);
    expect(report.joins).toEqual([{ join: 'instance_member', total: allInstances.length, missed: 0, names: [] }]);
    expect([code, report.ok]).toEqual([0, true]);
  });

  test('doctor: with a restricted certificate it lists failed collectors and their data', async () => {
    const lxd = { ...lxdSource(['s1'], 'restricted'), links, timeout: '30s' };
    const { code, report } = await doctor({ sources: { lxd } });
    expect(report.targets.map(({ reached }) => reached)).toEqual([true, true, true]);
    const missing = report.missing.map(({ code: reason, collector, targets }) => [collector, reason, targets]);
    expect(missing.sort()).toEqual([['links', 'forbidden', [serverName]]]);
    expect(report.not_verified.map(({ subject }) => subject)).toContain('the data of warnings');
    for (const { lost, reason } of report.missing) {
      expect(lost).toMatch(/^Physical ports/);
      expect(reason).toMatch(/LXD answered 403/);
    }
    expect([code, report.ok]).toEqual([1, false]);
  });

  test('doctor: a certificate that LXD does not trust reaches nothing', async () => {
    const { code, report } = await doctor({ sources: { lxd: { ...lxdSource(['s1'], 'unknown'), timeout: '30s' } } });
    expect(report.targets.map((target) => [target.target, target.reached, target.code])).toEqual([
      ['cluster', false, 'auth'],
      ['instances', false, 'auth'],
    ]);
    expect(code).toBe(1);
  });

  test('a metrics certificate can only read /1.0/metrics, and the reason for missing data is reported', async () => {
    const result = await collectAs('metrics');
    // `software` also works, because every response contains the time.
    expect(findWorking(result)).toEqual(['native', 'software']);
    expect(result.page.labelValues('lxd_procs_total', 'name')).toEqual(runningInstances);
    expect(result.page.labelValues('lxd_procs_total', 'member')).toEqual(['10.199.0.10']);
    expect(result.errors.join('\n')).toMatch(/members: .*lab-metrics.* can only read \/1\.0\/metrics.*\(forbidden\)/);
    expect(result.code).toBe(1);
  });

  test('a separate metrics certificate reads the metrics of all projects from the metrics listener', async () => {
    const metrics = { ...clientCertificate('metrics'), port: metricsPort };
    const result = await collectAs('restricted', { metrics });
    expect(result.page.labelValues('lxd_procs_total', 'name')).toEqual(runningInstances);
    expect(result.page.labelValues('lxd_instance_info', 'project')).toEqual(['web']);
  });

  test('a separate restricted metrics certificate reads the metrics of its project', async () => {
    const result = await collectAs('restricted', { metrics: clientCertificate('metrics-restricted') });
    expect(findWorking(result)).toContain('native');
    expect(result.page.labelValues('lxd_procs_total', 'name')).toEqual(['w1', 'w2']);
  });

  test.each(['unknown', 'metrics-restricted'] as const)(
    'reports a certificate without access to LXD: %s',
    async (kind) => {
      const result = await collectAs(kind);
      expect(findWorking(result)).toEqual([]);
      expect(result.errors.join('\n')).toMatch(
        new RegExp(
          `members: LXD does not trust the client certificate CN=lab-${kind} .*lxc config trust add.*\\(auth\\)`,
        ),
      );
      expect(result.code).toBe(1);
    },
  );

  test('reports a trusted certificate that has expired', async () => {
    const { certificate } = clientCertificate('expired');
    const expiresAt = Date.parse(new X509Certificate(readFileSync(certificate)).validTo);
    await until(() => Date.now() > expiresAt, { what: 'the certificate expires' });
    const result = await collectAs('expired');
    expect(findWorking(result)).toEqual([]);
    expect(result.errors.join('\n')).toMatch(/members: .*CN=lab-expired.*expired on .*\(auth\)/);
  });

  test('reports a fingerprint that does not match the server', async () => {
    const result = await collectAs('client', { server_certificate: clientCertificate('unknown').certificate });
    expect(findWorking(result)).toEqual([]);
    expect(result.errors.join('\n')).toMatch(/members: .*certificate .* is not the pinned one.*\(tls\)/);
  });

  test('without a fingerprint, the self-signed certificate of LXD is rejected', async () => {
    const result = await collectAs('client', { server_certificate: undefined });
    expect(findWorking(result)).toEqual([]);
    expect(result.errors.join('\n')).toMatch(/members: .*self-signed certificate.*\(tls\)/);
  });

  test('reports a server that is not LXD', async () => {
    const { certificate, key_file } = clientCertificate('unknown');
    const identity = { cert: readFileSync(certificate), key: readFileSync(key_file) };
    const server = createServer(identity, (_request, response) => response.end('<html>It works!</html>'));
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const { port } = server.address() as AddressInfo;
    try {
      const result = await collectAs('client', {
        endpoints: [`https://127.0.0.1:${port}`],
        server_certificate: certificate,
      });
      expect(findWorking(result)).toEqual([]);
      expect(result.errors.join('\n')).toMatch(/members: .*is it LXD\? \(protocol\)/);
    } finally {
      server.closeAllConnections();
      server.close();
    }
  });

  test('reports an endpoint without a server', async () => {
    const result = await collectAs('client', { endpoints: ['https://10.199.0.10:9'] });
    expect(findWorking(result)).toEqual([]);
    expect(result.errors.join('\n')).toMatch(/members: .*ECONNREFUSED.*\(connect\)/);
  });
});
