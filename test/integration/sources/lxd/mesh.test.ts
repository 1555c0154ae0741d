import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { App } from '../../../../src/app.ts';
import { loadConfig } from '../../../../src/config/load.ts';
import { buildServer } from '../../../../src/http/server.ts';
import { insights } from '../../../../src/insights/index.ts';
import { sources } from '../../../../src/sources/index.ts';
import { createLogger } from '../../../../src/telemetry/logger.ts';
import { failuresOf } from '../../../demo/watch.ts';
import { MeshCluster, memberNames, type Reach } from '../../../sources/lxd/mesh-cluster.ts';
import {
  finish,
  passTimeTo,
  startSimulatedTime,
  stopSimulatedTime,
} from '../../../support/scenarios/simulated-time.ts';
import { temporaryFolder } from '../../../support/temporary.ts';

interface Setup {
  readonly keys?: object;
  readonly otherSources?: (access: object) => object;
}

/** A rackwatch in simulated time, with a state file and the default timeouts. Its endpoint is the front of abydos. */
async function watchMesh(reach: Reach, initialSetup: Setup = {}) {
  startSimulatedTime();
  const cluster = new MeshCluster();
  await cluster.start(reach);
  const folder = temporaryFolder();
  const configFile = join(folder, 'rackwatch.yaml');
  const configure = ({ keys, otherSources }: Setup) => {
    const access = { endpoints: [cluster.front.get('abydos')?.url], ...cluster.writeAccess(folder) };
    const configured = { lxd: { ...access, ...keys }, ...otherSources?.(access) };
    writeFileSync(
      configFile,
      JSON.stringify({ log: { level: 'fatal' }, expectations: { state_file: 'state.json' }, sources: configured }),
    );
  };
  const open = () => {
    const config = loadConfig(configFile, sources, insights);
    return new App({ config, configFile, sources, insights, writesStateFile: true, log: createLogger('silent') });
  };
  configure(initialSetup);
  let app = open();
  onTestFinished(async () => {
    await finish(app.close().then(() => cluster.close())).finally(stopSimulatedTime);
  });
  const scrape = async () => Buffer.concat(await finish(app.scrape(app.deadline()))).toString();
  return {
    cluster,
    scrape,
    app: () => app,
    /** Scrapes every 30 s. */
    async pass(scrapes: number) {
      for (let count = 0; count < scrapes; count++) {
        await scrape();
        await passTimeTo(Date.now() + 30_000);
      }
    },
    async restart() {
      await finish(app.close());
      app = open();
    },
    async reload(setup: Setup) {
      configure(setup);
      await finish(app.reload());
    },
    /** How each member is read. */
    routes: () =>
      memberNames.map((member) => {
        const view = app.views().find(({ target }) => target === member);
        return view?.up ? (view.notes?.length ? 'forwarded' : 'direct') : 'down';
      }),
    causes: () => app.verdict().incidents.map(({ cause }) => `${cause.check} ${cause.name}`),
  };
}

const allForwarded = ['forwarded', 'forwarded', 'forwarded'];
const membersWithMetrics = (page: string) =>
  memberNames.filter((member) => new RegExp(`^lxd_memory_MemTotal_bytes.*member="${member}"`, 'm').test(page));

test.each<Reach>(['refused', 'dropped', 'stranger'])(
  'the first scrape reads all members of a mesh: %s',
  async (reach) => {
    const { app, routes, scrape } = await watchMesh(reach);
    const page = await scrape();
    expect([membersWithMetrics(page), failuresOf(app()), routes()]).toEqual([memberNames, [], allForwarded]);
    expect(app().verdict().state).toBe('ok');
    // The response has the clock of the endpoint.
    expect(page).not.toContain('lxd_cluster_member_clock_offset_seconds{');
  },
);

test('the Monitoring page names the endpoint and the unused address', async () => {
  const { app, cluster, scrape } = await watchMesh('refused');
  await scrape();
  const { body } = await finish(buildServer(app()).inject('/monitoring'));
  const [endpoint, address] = [cluster.front.get('abydos')?.url, cluster.mesh.get('orilla')?.url];
  expect(body).toContain(`reads this member through ${endpoint}, because ${address} has never answered`);
});

test('an address that starts to answer is used, and its loss is a fault across a restart and a reload', async () => {
  const { causes, cluster, pass, reload, restart, routes } = await watchMesh('dropped');
  await pass(1);
  await cluster.mesh.get('orilla')?.set('open');
  await pass(3);
  expect(routes()).toEqual(['forwarded', 'forwarded', 'direct']);

  await cluster.mesh.get('orilla')?.set('dropped');
  for (const interrupt of [() => undefined, restart, () => reload({ keys: { timeout: '8s' } })]) {
    await interrupt();
    await pass(2);
    expect([routes(), causes()]).toEqual([['forwarded', 'forwarded', 'down'], ['MemberSilent orilla']]);
  }
});

test('new endpoints end the fault of a lost address, unless they include it', async () => {
  const { cluster, pass, reload, routes } = await watchMesh('open');
  await pass(1);
  for (const member of ['langara', 'orilla']) await cluster.mesh.get(member)?.set('refused');
  await reload({ keys: { endpoints: [cluster.front.get('abydos')?.url, cluster.mesh.get('orilla')?.url] } });
  await pass(1);
  expect(routes()).toEqual(['direct', 'forwarded', 'down']);
});

test('a member with a new address that does not answer is read through an endpoint', async () => {
  const { causes, cluster, pass, routes } = await watchMesh('open');
  await pass(1);
  expect(routes()).toEqual(['direct', 'direct', 'direct']);
  await cluster.renumber('langara', 'dropped');
  await pass(2);
  expect([routes(), causes()]).toEqual([['direct', 'forwarded', 'direct'], []]);
});

test('a member that is dead at the start keeps the error of its own address, and is read when it returns', async () => {
  const { app, causes, cluster, pass, routes } = await watchMesh('refused');
  cluster.state.kill('orilla');
  await pass(3);
  expect([routes(), causes()]).toEqual([['forwarded', 'forwarded', 'down'], ['MemberOffline orilla']]);
  expect(failuresOf(app()).join('\n')).toMatch(/orilla native: .*ECONNREFUSED/);
  cluster.state.revive('orilla');
  await pass(2);
  expect(routes()).toEqual(allForwarded);
});

test('the other members are still read when the member behind the preferred endpoint dies', async () => {
  const { causes, cluster, pass, reload, routes } = await watchMesh('dropped');
  // As after `init`, the addresses on the mesh follow the first endpoint.
  const [first, ...others] = [...cluster.front.values()];
  await reload({ keys: { endpoints: [first, ...cluster.mesh.values(), ...others].map((address) => address?.url) } });
  await pass(1);
  cluster.state.kill('abydos');
  for (let scrapes = 0; scrapes < 3; scrapes++) {
    await pass(1);
    expect(routes()).toEqual(['down', 'forwarded', 'forwarded']);
  }
  expect(causes()).toEqual(['MemberOffline abydos']);
});

const withRouter = (lxd: object) => ({ frr: { lxd, routers: [{ name: 'frr01', lxd: { instance: 'frr01' } }] } });

test.each<Reach>(['refused', 'dropped'])(
  'losing the only endpoint says nothing about the servers: %s',
  async (reach) => {
    const { app, cluster, pass, restart } = await watchMesh('dropped', { otherSources: withRouter });
    await pass(1);
    expect(app().preflight('abydos').notes[0]?.text).toMatch(
      /^rackwatch reads all members through 127.*if that is abydos/,
    );
    await cluster.front.get('abydos')?.set(reach);
    for (const interrupt of [() => undefined, restart]) {
      await interrupt();
      await pass(3);
      const { incidents, state } = app().verdict();
      expect(state).toBe('unknown');
      expect(incidents.find(({ cause }) => cause.check === 'ClusterSilent')?.cause).toMatchObject({
        text: 'no endpoint of LXD answers, so abydos, langara and orilla cannot be read',
        action: 'Check the connection to the endpoints of LXD, then the servers behind them',
      });
      expect(incidents.filter(({ cause }) => cause.subject.kind === 'server')).toEqual([]);
    }
  },
);
