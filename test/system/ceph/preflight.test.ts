import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { App } from '../../../src/app.ts';
import { type DemoRack, startDemoRack } from '../../../src/demo/index.ts';
import { requiredCapabilities } from '../../../src/protocols/ceph-monitor/commands.ts';
import { askAfterRead, openApp } from '../../preflight/watching.ts';
import * as lab from '../../support/labs/ceph.ts';
import { describeLab, run, until } from '../../support/labs/lab.ts';
import { slowdown } from '../../support/labs/slowdown.ts';
import { RandomStates, setCopies, untilClean, untilPeered } from './random-states.ts';

const hosts = {
  abydos: { osds: ['0', '2'], mon: 'a' },
  langara: { osds: ['1', '3'], mon: 'b' },
  orilla: { osds: ['4', '5'], mon: 'c' },
} as const;
const names = Object.keys(hosts);

const ROUNDS = 7;
const CHANGES_PER_ROUND = 4;

/** Whether Ceph allows to stop the OSDs and the monitor of each host. */
async function askCeph(daemons: object = hosts): Promise<readonly boolean[]> {
  const program = fileURLToPath(new URL('../../support/labs/ceph/ok-to-stop.py', import.meta.url));
  const output = await run('/usr/bin/python3', [program, lab.cephConf, JSON.stringify(daemons)]);
  return Object.values(JSON.parse(output.trim().split('\n').at(-1) ?? '') as Record<string, boolean>);
}

const listPools = async () =>
  (await lab.cephJson<{ pools: { pool_name: string; min_size: number }[] }>('osd', 'dump')).pools;

const askAll = (app: App) => Promise.all(names.map((name) => askAfterRead(app, name)));

describeLab('ceph', () => {
  const keyring = join(lab.adminSockets, 'rackwatch.keyring');
  let rack: DemoRack;
  let withKey: App;

  /** The members come from the simulated LXD, which has the same names. */
  const watch = (settings: object): App =>
    openApp({
      not_monitored: ['ovn', 'bgp'],
      sources: {
        lxd: { ...rack.sources['lxd'], collectors: { native: false } },
        ceph: { managers: Object.values(lab.managerUrls), monitors: lab.monitors, ...settings },
      },
    });

  /** Without a keyring, the configuration has the true `min_size` of each pool. */
  async function watchWithoutKey(settings: object = {}): Promise<App> {
    const pools = (await listPools()).map(({ min_size, pool_name }) => [pool_name, { min_size }]);
    return watch({ pools: Object.fromEntries(pools), pool_defaults: { failure_domain: 'host' }, ...settings });
  }

  beforeAll(async () => {
    // A slow recovery lasts long enough to be asked about.
    const settings = { CEPH_THIRD_HOST: '1', CEPH_SCRAPE_INTERVAL: '2', CEPH_RECOVERY_SLEEP: '0.2' };
    for (const [name, value] of Object.entries(settings)) vi.stubEnv(name, value);
    await lab.startCeph();
    await lab.cephCommand('auth', 'get-or-create', 'client.rackwatch', 'mon', requiredCapabilities, '-o', keyring);
    for (const { pool_name: pool } of await listPools()) await setCopies(pool, 3, 1);
    await untilClean();
    rack = await startDemoRack();
    // The monitors correct this value.
    withKey = watch({ monitor_keyring: keyring, pools: { rbd_ssd: { min_size: 1 } }, min_age: '0s' });
  }, 300_000 * slowdown);

  afterAll(async () => {
    await withKey?.close();
    await rack?.close();
    await lab.stopCeph();
    vi.unstubAllEnvs();
  });

  const untilAllYes = (app: App) =>
    until(async () => (await askAll(app)).every(({ answer }) => answer === 'yes'), { what: 'every host gets a yes' });

  test('a healthy cluster gets a yes, unless min_size is unknown', async () => {
    await untilAllYes(withKey);
    const guessing = watch({ pool_defaults: { failure_domain: 'host' } });
    const { answer, reasons } = await askAfterRead(guessing, 'abydos').finally(() => guessing.close());
    expect([answer, reasons[0]?.remedy]).toEqual(['unknown', expect.stringContaining('min_size')]);
  });

  test('an OSD that has just stopped is seen behind the caches of rackwatch and of the manager', async () => {
    const cached = watch({ pool_defaults: { failure_domain: 'host', min_size: 2 }, min_age: '60s' });
    await askAfterRead(cached, 'abydos');
    await until(async () => (await cached.confirmedPreflight('abydos')).answer === 'yes', { what: 'yes' });
    await lab.killDaemon('osd.1', 'SIGTERM');
    expect(cached.preflight('abydos').answer).toBe('yes');
    expect((await cached.confirmedPreflight('abydos').finally(() => cached.close())).answer).toBe('no');
    await lab.startDaemon('osd.1');
    await untilAllYes(withKey);
  });

  /** Ceph is asked before and after rackwatch. If its answer has changed in between, all are asked again. */
  async function askBoth() {
    const withoutKey = await watchWithoutKey();
    const ask = async () => {
      const before = await askCeph();
      const results = await Promise.all([withKey, withoutKey].map(askAll));
      const pairs = results.flatMap((all) => all.map((result, index) => ({ result, isAllowed: before[index] })));
      return String(before) === String(await askCeph()) && pairs;
    };
    return until(ask, { what: 'Ceph keeps its answer', timeoutMs: 120_000 }).finally(() => withoutKey.close());
  }

  /** Fails for an unsafe yes. @param history the changes that have led to this state */
  async function compare(history: readonly string[]) {
    return (await askBoth()).map(({ isAllowed, result }) => {
      if (!isAllowed) expect(result, history.join('; ')).not.toMatchObject({ answer: 'yes' });
      return result.answer === 'yes' ? 'yes' : isAllowed ? 'needless' : 'refused';
    });
  }

  test('in random states, rackwatch never says yes where Ceph refuses', { timeout: 2_400_000 * slowdown }, async () => {
    const steps: string[] = [];
    const outcomes: string[] = [];
    for await (const step of walk()) {
      steps.push(step);
      const atOnce = await compare(steps);
      // Right after a change, a no can come from a page that still shows the peering, and would hide an unsafe yes.
      outcomes.push(...(atOnce.includes('needless') ? await untilPeered().then(() => compare(steps)) : atOnce));
    }
    const [yes = 0, refused = 0, needless] = ['yes', 'refused', 'needless'].map(
      (kind) => outcomes.filter((outcome) => outcome === kind).length,
    );
    process.stdout.write(`${steps.length} states: ${yes} yes, ${refused} refused by both, ${needless} needless noes\n`);
    expect(Math.min(yes, refused)).toBeGreaterThan(outcomes.length / 10);
  });

  // The remaining tests do not restore the cluster.
  const added = { name: 'd', addresses: ['v2:127.0.0.4:10103', 'v1:127.0.0.4:10203'] };
  const monitors = [...lab.monitors.filter(({ name }) => name !== 'b'), added];

  test('a replaced monitor counts for the server that runs it', { timeout: 400_000 * slowdown }, async () => {
    await lab.cephCommand('osd', 'pool', 'rm', 'archive', 'archive', '--yes-i-really-really-mean-it');
    for (const { pool_name: pool } of await listPools()) await setCopies(pool, 3, 1);
    await untilClean();
    await lab.hostCeph.replaceMonitor(added.addresses);
    await withKey.close();
    withKey = watch({ monitors, monitor_keyring: keyring, min_age: '0s' });
    await untilAllYes(withKey);
    await lab.killDaemon('mon.a', 'SIGTERM');
    const replaced = { ...hosts, langara: { ...hosts.langara, mon: 'd' } };
    await until(async () => String(await askCeph(replaced)) === 'true,false,false', { what: 'Ceph needs c and d' });
    expect((await askAll(withKey)).map(({ answer }) => answer)).toEqual(['yes', 'no', 'no']);
    const withoutKey = await watchWithoutKey({ monitors });
    const [, ...needed] = await askAll(withoutKey).finally(() => withoutKey.close());
    expect(needed.map(({ answer }) => answer)).not.toContain('yes');
    await lab.startDaemon('mon.a');
  });

  test('a restart without the OSDs is one outage, which does not blame the MDS', {
    timeout: 400_000 * slowdown,
  }, async () => {
    await withKey.close();
    // The managers hang without OSDs, so the timeout is the usual one.
    const ceph = { managers: Object.values(lab.managerUrls), monitors, monitor_keyring: keyring, timeout: '10s' };
    const others = ['mon.a', 'mon.c', 'mon.d', 'mgr.x', 'mgr.y', 'mds.m', 'mds.n'];
    withKey = openApp({ sources: { ceph } });
    const outages = new Set<string>();
    const scrape = async () => {
      const page = Buffer.concat(await withKey.scrape(withKey.deadline())).toString();
      for (const line of page.match(/^rackwatch_outage_info.*/gm) ?? []) outages.add(line);
    };
    await until(() => scrape().then(() => ['ok', 'degraded'].includes(withKey.verdict().state)), {
      what: 'Ceph works',
    });
    // The monitors die first, so that they never mark an OSD as down.
    for (const daemon of [...others, ...Object.values(hosts).flatMap(({ osds }) => osds.map((id) => `osd.${id}`))])
      await lab.killDaemon(daemon, 'SIGKILL');
    for (const daemon of others) await lab.startDaemon(daemon);
    expect(await lab.cephJson('osd', 'stat')).toMatchObject({ num_up_osds: 6 });
    await until(() => scrape().then(() => outages.size > 0), { what: 'an outage', everyMs: 2000, timeoutMs: 300_000 });
    expect([...outages]).toEqual([expect.stringContaining('action="Start the OSDs')]);
    expect(withKey.verdict().parts.flatMap(({ findings }) => findings)).toContainEqual(
      expect.objectContaining({
        check: 'CephFilesystemDown',
        cause: expect.objectContaining({ check: 'CephPgsInactive' }),
      }),
    );
  });
});

/** Makes one change at a time, and yields its description. Each round ends with a repair. */
async function* walk(): AsyncGenerator<string> {
  const states = new RandomStates();
  for (let round = 0; round < ROUNDS; round++) {
    // This pool allows no second fault, so it only exists in the last rounds.
    if (round === ROUNDS - 2) await addErasureCodedPool();
    for (let change = 0; change < CHANGES_PER_ROUND; change++) yield await states.change();
    yield await states.repair();
  }
}

async function addErasureCodedPool(): Promise<void> {
  await lab.cephCommand('osd', 'erasure-code-profile', 'set', 'small', 'k=2', 'm=1', 'crush-failure-domain=host');
  await lab.cephCommand('osd', 'pool', 'create', 'archive', '8', '8', 'erasure', 'small');
}
