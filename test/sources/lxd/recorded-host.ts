import { onTestFinished, vi } from 'vitest';
import { App } from '../../../src/app.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { insights } from '../../../src/insights/index.ts';
import { sources } from '../../../src/sources/index.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { readFixture } from '../../demo/recordings/recorded-fault.ts';
import { type Answers, serveLxd } from './fake-cluster.ts';

/** Responses of a member of the reference cluster, by path. Recordings of a fault only have those that differ. */
export const readHost = (release: string, state: string): Answers =>
  JSON.parse(readFixture(`${release}/hosts/${state}.json`));

export const referenceLinks = [
  { device: 'bond-sw01', role: 'switch' },
  { device: 'br-uplink', role: 'uplink' },
  { device: 'bond-mesh*', role: 'mesh' },
];

interface Options {
  /** Server and version that the member reports: `incus-6.0.4`. */
  readonly release: string;
  readonly links?: readonly object[];
  readonly answers?: Answers;
  /** Collectors to enable in addition to those for links, networks, hosts and instances. */
  readonly collectors?: Readonly<Record<string, true>>;
}

const otherCollectors = 'software shared-storage local-storage volumes buckets projects images certificates events';

function clusterOf(release: string, host: Answers): Answers {
  const [server, server_version] = release.split('-');
  const environment = { server, server_version, server_clustered: true, server_name: 'orilla' };
  const info = { auth: 'trusted', api_extensions: [], environment };
  const interfaces = (host['/1.0/networks'] as readonly string[]).slice(2).map((url) => url.split('/').at(-1));
  const managed = [
    { name: 'UPLINK', type: 'physical', managed: true, status: 'Created' },
    { name: 'core', type: 'ovn', managed: true, status: 'Created', config: { network: 'UPLINK' } },
  ];
  return {
    '/1.0': info,
    '/1.0?target=orilla': info,
    '/1.0/cluster/members?recursion=1': [{ server_name: 'orilla', url: 'https://192.0.2.3:8443', status: 'Online' }],
    '/1.0/projects?recursion=1': [{ name: 'default' }],
    '/1.0/warnings?recursion=1': [],
    '/1.0/operations?recursion=1&all-projects=true': {},
    '/1.0/instances?recursion=1&all-projects=true': [],
    '/1.0/instances?recursion=2&all-projects=true': [],
    '/1.0/metrics?target=orilla': '# EOF\n',
    '/1.0/networks?recursion=1&project=default': [...managed, ...interfaces.map((name) => ({ name, managed: false }))],
    '/1.0/networks?project=default': host['/1.0/networks'],
    ...Object.fromEntries(managed.map((network) => [`/1.0/networks/${network.name}?project=default`, network])),
    '/1.0/networks/core?project=default&target=orilla': managed[1],
    '/1.0/networks/UPLINK?project=default&target=orilla': host['/1.0/networks/UPLINK'],
  };
}

/** Monitors a cluster whose only member, orilla, has the recorded healthy devices. Time passes with each `read`. */
export async function watchHost({ answers = {}, collectors: enabled, links = referenceLinks, release }: Options) {
  vi.useFakeTimers({ toFake: ['performance'] });
  const healthy = readHost('incus-6.0.4', 'healthy');
  const responses: Record<string, unknown> = { ...clusterOf(release, healthy) };
  /** Paths without a query are those of the member. */
  const change = (changes: Answers) => {
    for (const [path, body] of Object.entries(changes))
      responses[path.includes('?') ? path : `${path}?target=orilla`] = body;
  };
  change({ ...healthy, ...answers });
  const http = await serveLxd(responses);
  const collectors = Object.fromEntries(otherCollectors.split(' ').map((name) => [name, false]));
  const source = {
    endpoints: [http.endpoint],
    links,
    collectors: { ...collectors, ...enabled },
    timeout: '5m',
    stale_after: '1h',
  };
  const text = JSON.stringify({ scrape_timeout: '5m', sources: { [release.split('-')[0] ?? '']: source } });
  const config = parseConfig(configSchema(sources, insights), text, 'test');
  const app = new App({ config, sources, insights, log: createLogger('silent') });
  onTestFinished(async () => {
    vi.useRealTimers();
    await app.close();
    await http.close();
  });
  return {
    app,
    change,
    requests: http.requests,
    async read(afterSeconds = 61) {
      vi.advanceTimersByTime(afterSeconds * 1000);
      const lines = Buffer.concat(await app.scrape(app.deadline()))
        .toString()
        .split('\n');
      const findings = findingsOf(app.verdict());
      return {
        /** `CHECK THING` of the findings that no other one explains. */
        causes: findings.filter(({ cause }) => !cause).map(({ check, thing }) => `${check} ${thing}`),
        findings,
        /** The values of a family by their label `device`, `network` or `member`. */
        values(family: string): Record<string, number> {
          const samples = lines.filter((line) => line.replace(/^(lxd|incus)_/, '').startsWith(`${family}{`));
          const labelOf = (line: string) => (/(?:device|network)="(.*?)"/.exec(line) ?? /"(.*?)"/.exec(line))?.[1];
          return Object.fromEntries(samples.map((line) => [labelOf(line), Number(line.split(' ').at(-1))]));
        },
      };
    },
  };
}

export type WatchedHost = Awaited<ReturnType<typeof watchHost>>;
