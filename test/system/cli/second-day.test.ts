import { spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { systemLookups } from '../../../src/cli/init/lookups.ts';
import { openApp } from '../../../src/cli/open-app.ts';
import { loadConfig } from '../../../src/config/load.ts';
import { insights } from '../../../src/insights/index.ts';
import { createIdentity } from '../../../src/self-signed.ts';
import { sources } from '../../../src/sources/index.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { runInit, runTrust } from '../../cli/init/run-init.ts';
import { rackwatch } from '../../cli/program.ts';
import { eventually } from '../../support/eventually.ts';
import { monitor, startSims, stopSims } from '../../support/labs/bmc.ts';
import { cephLab } from '../../support/labs/ceph.ts';
import { addClusterRouter } from '../../support/labs/frr-lxd.ts';
import { describeLab, run, until } from '../../support/labs/lab.ts';
import { lxc, startCluster, stopCluster } from '../../support/labs/lxd.ts';
import { temporaryFolder } from '../../support/temporary.ts';

const ceph = cephLab();
const folder = temporaryFolder();
const config = join(folder, 'rackwatch.yaml');
const relays: ReturnType<typeof spawn>[] = [];
const surroundings = { lookups: systemLookups, isTerminal: true };

/** Lets a manager answer at the address of a member, which has its own network. */
async function relayManager(number: number, url: string): Promise<void> {
  const socket = join(temporaryFolder(), 'relay');
  relays.push(
    spawn('socat', [`UNIX-LISTEN:${socket},fork`, `TCP:${new URL(url).host}`]),
    spawn('ip', ['netns', 'exec', `rwlxd-m${number}`, 'socat', 'TCP-LISTEN:9283,fork,reuseaddr', `UNIX:${socket}`]),
  );
  await until(() => fetch(`http://10.199.0.1${number}:9283/metrics`), { what: 'the relay' });
}

const preflight = () => rackwatch('preflight', 'langara', '--config', config);

describeLab(['lxd', 'ceph', 'frr', 'bmc'], () => {
  beforeAll(async () => {
    vi.stubEnv('CEPH_USUAL_PORTS', '1').stubEnv('IPMI_PORT', '623').stubEnv('MEMBER_NAMES', 'orilla langara abydos');
    await startCluster();
    await Promise.all([addClusterRouter(), ceph.start(), startSims(3, { powered: true })]);
    await relayManager(3, ceph.managers.x);
    await relayManager(2, ceph.managers.y);
  });
  afterAll(async () => {
    for (const relay of relays) relay.kill();
    await Promise.all([stopCluster(), ceph.stop(), stopSims()]);
  });

  test('from the token to a preflight that answers yes, without an edit', async () => {
    const token = (await lxc('m1', 'config', 'trust', 'add', '--name', 'rackwatch')).trim().split('\n').at(-1) ?? '';
    const ofBmcs = ['127.0.62.1-2', 'orilla', 'langara', '', 'wrong', '', monitor.password()];
    const first = await runInit({ config, token }, surroundings, ['y', '', 'n', '', ...ofBmcs]);

    expect(first.output).toMatch(/Without a key, "Reboot now\?".*✓ frr {3}router\n! bmc {3}no BMC is read for abydos/s);
    expect((await preflight()).stdout).toContain('give rackwatch init the key of Ceph');

    const command = /sudo (ceph auth .*)/.exec(first.output)?.[1] ?? '';
    const key = (await run('sh', ['-c', command], { env: { CEPH_CONF: ceph.conf } })).trim();
    const otherKey = (await run('ceph-authtool', ['--gen-print-key'])).trim();
    const answers = ['', 'n', otherKey, '[client.rackwatch]', `\tkey = ${key}`, ''];
    const { output, text } = await runInit({ config, bmc: '127.0.62.1-3' }, surroundings, answers);
    expect(output).toMatch(/The key of Ceph does not work.*✓ bmc {3}\w+, \w+ and \w+\n/s);
    for (const secret of [key, otherKey, monitor.password()])
      expect(first.output + output + text).not.toContain(secret);
    expect(readFileSync(join(folder, 'secrets/ceph.key'), 'utf8')).toBe(`${key}\n`);
    expect(await rackwatch('check', '--strict', '--config', config)).toMatchObject({ code: 0, stderr: '' });
    const { code, stdout } = await preflight();
    expect(code, stdout).toBe(0);
  });

  test('a new certificate of the cluster is one incident, which `trust` ends', async () => {
    const app = openApp(config, {
      config: loadConfig(config, sources, insights),
      configFile: config,
      log: createLogger('silent'),
    });
    onTestFinished(() => app.close());
    const listCauses = async () => {
      await app.scrape(app.deadline(60_000));
      const unread = app.verdict().incidents.filter(({ findings }) => findings.some(({ part }) => part === 'watching'));
      return unread.map(({ cause }) => cause.check);
    };
    await eventually(async () => expect(await listCauses()).toEqual([]));
    const identity = createIdentity({ commonName: 'cluster', usage: 'server', hosts: ['cluster'] });
    for (const part of ['certificate', 'key'] as const) writeFileSync(join(folder, part), identity[part]);
    await lxc('m1', 'cluster', 'update-certificate', join(folder, 'certificate'), join(folder, 'key'));
    await eventually(async () => expect(await listCauses()).toEqual(['ClusterCertificateChanged']));
    const metrics = Buffer.concat(await app.scrape(app.deadline(60_000))).toString();
    expect(metrics).toMatch(/^rackwatch_alert\{alert="ClusterCertificateChanged"(?!.*explained_by="\w)/m);
    expect(metrics.match(/^rackwatch_alert\{alert="\w*(Silent|Failing)"(?!.*explained_by="\w).*/gm)).toBeNull();
    await runTrust(config, ['y']);
    await app.reload();
    await eventually(async () => expect(await listCauses()).toEqual([]));
  });
});
