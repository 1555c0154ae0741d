import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import type { App } from '../../../src/app.ts';
import { systemLookups } from '../../../src/cli/init/lookups.ts';
import { openApp } from '../../../src/cli/open-app.ts';
import { loadConfig } from '../../../src/config/load.ts';
import { insights } from '../../../src/insights/index.ts';
import { createIdentity } from '../../../src/self-signed.ts';
import { cephFacts } from '../../../src/sources/ceph/facts.ts';
import { sources } from '../../../src/sources/index.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { runInit, runTrust } from '../../cli/init/run-init.ts';
import { rackwatch } from '../../cli/program.ts';
import { eventually } from '../../support/eventually.ts';
import { monitor, startSims, stopSims } from '../../support/labs/bmc.ts';
import { cephLab } from '../../support/labs/ceph.ts';
import { addClusterRouter } from '../../support/labs/frr-lxd.ts';
import { describeLab, run, script } from '../../support/labs/lab.ts';
import { lxc, startCluster, stopCluster } from '../../support/labs/lxd.ts';
import { Page } from '../../support/labs/page.ts';
import { temporaryFolder } from '../../support/temporary.ts';

// As in the blog series, the control plane is IPv6 only, and the members are not named after their hosts.
const environment = {
  LAB_IPV6: '1',
  MEMBER_NAMES: 'server-1 server-2 server-3',
  HOST_NAMES: 'abydos langara orilla',
  CEPH_ON_MEMBERS: '1',
  IPMI_PORT: '623',
};
const [OLD_ADDRESS, NEW_ADDRESS] = ['2001:db8:199::12', '2001:db8:199::22'];
const listBmcs = (...numbers: readonly number[]) => numbers.map((number) => `2001:db8:62::${number}`).join();

const ceph = cephLab(undefined, { x: 'http://[2001:db8:199::11]:9283', y: `http://[${OLD_ADDRESS}]:9283` });
const folder = temporaryFolder();
const config = join(folder, 'rackwatch.yaml');
const surroundings = { lookups: systemLookups, isTerminal: true };

const preflight = () => rackwatch('preflight', 'server-2', '--config', config);

function openUntilTestEnds(): App {
  const app = openApp(config, {
    config: loadConfig(config, sources, insights),
    configFile: config,
    log: createLogger('silent'),
  });
  onTestFinished(() => app.close());
  return app;
}

describeLab(['lxd', 'ceph', 'frr', 'bmc'], () => {
  beforeAll(async () => {
    for (const [name, value] of Object.entries(environment)) vi.stubEnv(name, value);
    await startCluster();
    await Promise.all([addClusterRouter(), ceph.start(), startSims(3, { powered: true })]);
  });
  afterAll(async () => {
    await ceph.stop();
    await Promise.all([stopCluster(), stopSims()]);
  });

  test('from the token to a preflight that answers yes, without an edit', async () => {
    const token = (await lxc('m1', 'config', 'trust', 'add', '--name', 'rackwatch')).trim().split('\n').at(-1) ?? '';
    const ofBmcs = [listBmcs(1, 2), 'server-1', 'server-2', '', 'wrong', '', monitor.password()];
    const first = await runInit({ config, token }, surroundings, ['y', '', 'n', '', ...ofBmcs]);

    expect(first.output).toMatch(
      /Without a Ceph key, rackwatch cannot tell whether a server can reboot.*✓ frr {3}router\n! bmc {3}no BMC is set up for server-3/s,
    );
    expect((await preflight()).stdout).toContain('give rackwatch init the key of Ceph');

    const command = /sudo (ceph auth .*)/.exec(first.output)?.[1] ?? '';
    const key = (await run('sh', ['-c', command], { env: { CEPH_CONF: ceph.conf } })).trim();
    const otherKey = (await run('ceph-authtool', ['--gen-print-key'])).trim();
    const answers = ['', 'n', otherKey, '[client.rackwatch]', `\tkey = ${key}`, ''];
    const { output, text } = await runInit({ config, bmc: listBmcs(1, 2, 3) }, surroundings, answers);
    expect(output).toMatch(/The Ceph key does not work.*✓ bmc {3}server-\d, server-\d and server-\d\n/s);
    for (const secret of [key, otherKey, monitor.password()])
      expect(first.output + output + text).not.toContain(secret);
    expect(readFileSync(join(folder, 'secrets/ceph.key'), 'utf8')).toBe(`${key}\n`);
    expect(await rackwatch('check', '--strict', '--config', config)).toMatchObject({ code: 0, stderr: '' });
    const { code, stdout } = await preflight();
    expect(code, stdout).toBe(0);
  });

  test('a new certificate of the cluster is one incident, which `trust` ends', async () => {
    const app = openUntilTestEnds();
    const listCauses = async () => {
      await app.scrape(app.deadline(60_000));
      const unread = app.verdict().incidents.filter(({ findings }) => findings.some(({ part }) => part === 'watching'));
      return unread.map(({ cause }) => cause.check);
    };
    await eventually(async () => expect(await listCauses()).toEqual([]));
    const identity = await createIdentity({ commonName: 'cluster', usage: 'server', hosts: ['cluster'] });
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

  test('after a server gets a new address, `init --yes` replaces the old one', async () => {
    const app = openUntilTestEnds();
    const scrape = async () => new Page(Buffer.concat(await app.scrape(app.deadline(60_000))).toString());
    await scrape();
    expect(readFileSync(config, 'utf8')).toContain(`[${OLD_ADDRESS}]`);
    await script('lxd', 'renumber.sh', { args: ['m2', NEW_ADDRESS] });
    await script('ceph', 'renumber.sh', { args: ['langara'] });

    // The file is outdated, but the cluster works, and rackwatch finds the member at its new address.
    await eventually(async () => {
      const page = await scrape();
      expect(page.find('rackwatch_member_reachable').map(({ value }) => value)).toEqual([1, 1, 1]);
      expect(page.find('lxd_procs_total', { member: 'server-2' })).toHaveLength(2);
      const osds = app
        .facts()
        .of(cephFacts)
        .flatMap(({ facts }) => facts.osds ?? []);
      expect(osds.filter(({ address }) => address === NEW_ADDRESS).map(({ member }) => member)).toEqual([
        'server-2',
        'server-2',
      ]);
      expect(app.verdict().state).not.toBe('broken');
    }, 1000);

    const { output, text } = await runInit({ config }, { lookups: systemLookups });
    expect(text, output).toContain(`https://[${NEW_ADDRESS}]:8443`);
    expect(text, output).toContain(`http://[${NEW_ADDRESS}]:9283`);
    expect(text, output).not.toContain(OLD_ADDRESS);
    expect(await rackwatch('check', '--strict', '--config', config)).toMatchObject({ code: 0, stderr: '' });
    const { code, stdout } = await preflight();
    expect(code, stdout).toBe(0);
  });
});
