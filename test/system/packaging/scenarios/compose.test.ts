import { chmodSync, existsSync, rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { type Copies, copyShipped } from '../../../alerts/copies.ts';
import { type LabelSet, readShipped } from '../../../alerts/shipped.ts';
import { createFolder } from '../../../cli/configure/folder.ts';
import { runCommand } from '../../../cli/run-command.ts';
import { describeLab, until } from '../../../support/labs/lab.ts';
import { slowdown } from '../../../support/labs/slowdown.ts';
import { expectPagesWithFiles } from '../../../support/page-files.ts';
import { canRun, compose, composeFile, type Host, resolveServices, startHost } from './containers.ts';

const alerts = fileURLToPath(new URL('../../../../alerts', import.meta.url));

/** Factor by which the intervals of the rules and of Alertmanager are shortened. */
const SPEED = 20 / slowdown;

/** Settings that a user would add: a webhook for pages, and a dead man's switch. */
const alertmanagerReplacements = {
  'receiver: pager #': 'receiver: webhook #',
  'https://deadmansswitch.example.net/ping': 'http://127.0.0.1:8080/ping',
};

const { rule_files: ruleFiles } = parse(readShipped('prometheus-ha.yml')) as { rule_files: readonly string[] };

interface Received {
  readonly messages: readonly {
    readonly alerts: readonly { readonly status: string; readonly labels: Readonly<Record<string, string>> }[];
  }[];
}

interface Rules {
  readonly data: {
    readonly groups: readonly { readonly file: string; readonly rules: readonly { readonly health: string }[] }[];
  };
}

const json = async <T>(host: Host, url: string): Promise<T> => JSON.parse(await host.ask(url)) as T;

async function query(host: Host, port: number, promql: string): Promise<readonly LabelSet[]> {
  const url = `http://127.0.0.1:${port}/api/v1/query?query=${encodeURIComponent(promql)}`;
  const { data } = await json<{ data: { result: readonly { readonly metric: LabelSet }[] } }>(host, url);
  return data.result.map(({ metric }) => metric);
}

const wait = <T>(host: Host, what: string, condition: () => Promise<T>) =>
  until(condition, { what, everyMs: 300, timeoutMs: 300_000 }).catch((error) => {
    throw new Error(`${error.message}\n${host.logs()}`, { cause: error });
  });

/** Starts all services of a profile whose programs are installed. */
async function startProfile(profile: string, replacements: Readonly<Record<string, string>> = {}) {
  const host = await startHost();
  const composed = Object.entries(await compose(profile, { RACKWATCH_FOLDER: host.folder }));
  const services = composed.filter(([, service]) => canRun(service));
  for (const [name, service] of services) host.start(name, service, replacements);
  return { host, services, withoutProgram: composed.filter(([, service]) => !canRun(service)).map(([name]) => name) };
}

type Profile = Awaited<ReturnType<typeof startProfile>>;

async function expectHealthy({ host, services }: Profile): Promise<void> {
  for (const [name, service] of services)
    await wait(host, `${name} is healthy`, async () => (await host.checkHealth(name, service)) !== undefined);
}

describeLab('newest compose', () => {
  test('without a profile, Compose selects the same services as for the demo', async () => {
    const services = await resolveServices(['-f', composeFile]);
    expect(Object.keys(services)).toHaveLength(4);
    expect(services).toEqual(await compose('demo'));
  });

  test.each(['demo', 'cluster', 'ha'])('Compose accepts the profile %s, and all folders exist', async (profile) => {
    const { file, folder } = createFolder({});
    await runCommand('configure', '--config', file);
    const folders = Object.values(await compose(profile, { RACKWATCH_FOLDER: folder }))
      .flatMap(({ volumes = [] }) => volumes)
      .filter(({ type }) => type === 'bind');
    expect(folders.length).toBeGreaterThan(3);
    for (const { source } of folders) expect(existsSync(source), source).toBe(true);
  });
});

describeLab(['newest compose', 'newest alertmanager', 'bundle'], () => {
  let profile: Profile;
  let demo: Host;

  beforeAll(async () => {
    profile = await startProfile('demo');
    demo = profile.host;
  });

  afterAll(async () => {
    await demo?.stop();
  });

  test('every container of the demo becomes healthy, except Grafana, which has no package', async () => {
    await expectHealthy(profile);
    expect(profile.withoutProgram).toEqual(['grafana-demo']);
  });

  test('the demo serves its pages', () => expectPagesWithFiles((path) => demo.ask(`http://127.0.0.1:9947${path}`)));

  test('the demo scrapes itself and its rack, and its alerts arrive without a configured receiver', async () => {
    await wait(demo, 'all targets are up', async () => (await query(demo, 9090, 'up == 1')).length === 3);
    const alertsOf = () => json<{ labels: { alertname: string } }[]>(demo, 'http://127.0.0.1:9093/api/v2/alerts');
    await wait(demo, 'an alert arrives', async () =>
      (await alertsOf()).some(({ labels }) => labels.alertname === 'Watchdog'),
    );
    expect(await demo.ask('http://127.0.0.1:9093/metrics')).toMatch(
      /^alertmanager_notifications_total\S*webhook\S* 0$/m,
    );
    expect((await query(demo, 9090, 'rackwatch_target_up == 1')).length).toBeGreaterThanOrEqual(13);
  });
});

describeLab(['newest compose', 'newest alertmanager', 'bundle'], () => {
  let copies: Copies;
  let profile: Profile;
  let pair: Host;

  beforeAll(async () => {
    copies = copyShipped(SPEED, {}, alertmanagerReplacements);
    // The users of the containers do not own the files.
    chmodSync(copies.folder, 0o755);
    profile = await startProfile('ha', { [alerts]: copies.folder });
    pair = profile.host;
  });

  afterAll(async () => {
    await pair?.stop();
    if (copies) rmSync(copies.folder, { recursive: true });
  });

  const received = () => json<Received>(pair, 'http://127.0.0.1:8080/');

  test('every container of the pair becomes healthy, except Grafana', async () => {
    await expectHealthy(profile);
    expect(profile.withoutProgram).toEqual(['grafana-ha']);
  });

  test('both Prometheus have all rules and targets', async () => {
    for (const port of [9090, 9091]) {
      await wait(pair, 'all targets are up', async () => (await query(pair, port, 'up == 1')).length === 8);
      const { data } = await json<Rules>(pair, `http://127.0.0.1:${port}/api/v1/rules`);
      expect(new Set(data.groups.map(({ file }) => file)).size).toBe(ruleFiles.length);
      expect(data.groups.flatMap(({ rules }) => rules).map(({ health }) => health)).not.toContain('err');
      const targets = await query(pair, port, 'up');
      expect(targets.map(({ instance, job }) => `${job} ${instance}`).sort()).toEqual([
        'alertmanager 127.0.0.1:9093',
        'alertmanager 127.0.0.1:9095',
        'bmc 127.0.0.1 by 127.0.0.1:9947',
        'bmc 127.0.0.1 by 127.0.0.1:9948',
        'prometheus 127.0.0.1:9090',
        'prometheus 127.0.0.1:9091',
        'rackwatch 127.0.0.1:9947',
        'rackwatch 127.0.0.1:9948',
      ]);
    }
  });

  test('two Alertmanagers form a cluster', async () => {
    for (const port of [9093, 9095]) {
      const isClustered = async () => {
        const { cluster } = await json<{ cluster: { status: string; peers: object[] } }>(
          pair,
          `http://127.0.0.1:${port}/api/v2/status`,
        );
        return cluster.status === 'ready' && cluster.peers.length === 2;
      };
      await wait(pair, `${port} is connected to the other one`, isClustered);
    }
  });

  test('an alert of both Prometheus is one alert, which is sent and resolved', async () => {
    const firing = 'ALERTS{alertname="Outage",alertstate="firing"}';
    const transitMessages = async () =>
      (await received()).messages.flatMap(({ alerts: sent }) =>
        sent
          .filter(({ labels }) => labels['alertname'] === 'Outage')
          .map(({ labels, status }) => `${status} ${labels['replica'] ?? ''}`),
      );
    await pair.ask('http://127.0.0.1:8080/transit', 'DELETE');
    await wait(pair, 'an alert is delivered', async () => (await transitMessages()).length > 0);
    for (const port of [9090, 9091])
      await wait(
        pair,
        `Prometheus at ${port} fires the alert`,
        async () => (await query(pair, port, firing)).length === 1,
      );
    const filter = 'filter=alertname=Outage';
    for (const port of [9093, 9095])
      expect(await json(pair, `http://127.0.0.1:${port}/api/v2/alerts?${filter}`)).toHaveLength(1);
    expect(await transitMessages()).toContain('firing ');
    // The two resolve the alert at different times, and `group_interval` is three seconds here.
    await pair.ask('http://127.0.0.1:8080/transit', 'PUT');
    await wait(pair, 'the alert is resolved', async () => (await transitMessages()).at(-1) === 'resolved ');
  });
});
