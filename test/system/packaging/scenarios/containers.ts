import { chownSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { dockerfile, imageFiles } from '../../../packaging/image.ts';
import { run, until } from '../../../support/labs/lab.ts';
import { newestPrograms } from '../../../support/labs/needs.ts';
import { runFirst } from '../../../support/labs/priority.ts';
import { type Running, start } from '../../../support/labs/process.ts';

/** A service as printed by `docker-compose config`, with resolved anchors, variables and paths. */
export interface ComposedService {
  readonly image?: string;
  readonly command: readonly string[] | null;
  readonly user: string;
  readonly group_add?: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
  readonly healthcheck?: { readonly test: readonly string[] };
  readonly volumes?: readonly {
    readonly type: 'bind' | 'volume';
    readonly source: string;
    readonly target: string;
    readonly read_only?: boolean;
  }[];
}

const root = fileURLToPath(new URL('../../../..', import.meta.url));
const labFile = (name: string): string =>
  fileURLToPath(new URL(`../../../support/labs/bundle/${name}`, import.meta.url));

export const composeFile = join(root, 'docker-compose.yml');

/** Validates and resolves a profile of the shipped file with Docker Compose. */
export const compose = (profile: string, env: Readonly<Record<string, string>> = {}) =>
  resolveServices(['-f', composeFile, '--profile', profile], env);

/** @param options select the file and its services */
export async function resolveServices(options: readonly string[], env: Readonly<Record<string, string>> = {}) {
  const args = [...options, 'config', '--format', 'json'];
  const text = await run(join(newestPrograms, 'docker-compose'), args, { env });
  return (JSON.parse(text) as { services: Readonly<Record<string, ComposedService>> }).services;
}

const inDockerfile = (pattern: RegExp): readonly string[] =>
  JSON.parse(pattern.exec(dockerfile)?.[1] ?? '') as string[];

/** Program of each image. Grafana is missing because there is no package with it. */
const entrypoints: Readonly<Record<string, readonly string[]>> = {
  'prom/prometheus': ['prometheus'],
  'prom/alertmanager': ['prometheus-alertmanager'],
  node: [],
  rackwatch: inDockerfile(/^ENTRYPOINT (.+)$/m),
};

/** Health check of rackwatch's image, used if the service has none. */
const defaultCheck = inDockerfile(/^HEALTHCHECK .+\n +CMD (.+)$/m);

const imageOf = ({ image }: ComposedService): string => image?.replace(/:.*/, '') ?? 'rackwatch';

/** Whether the programs of its image are installed. */
export const canRun = (service: ComposedService): boolean => imageOf(service) in entrypoints;

/** Files of the image of a service, and where they are on this machine. */
const filesOf = (service: ComposedService): readonly string[] => [
  `${dirname(newestPrograms)}:/opt/newest:ro`,
  `${process.execPath}:/opt/node/node:ro`,
  ...(imageOf(service) === 'rackwatch' ? imageFiles.map(({ source, target }) => `${source}:${target}:ro`) : []),
];

/** Simulates a host with containers, which share its network with the monitored cluster. */
export interface Host {
  /** Configuration of rackwatch for the cluster. */
  readonly folder: string;
  /** Starts a service. `replacements` replaces sources of mounts. */
  start(name: string, service: ComposedService, replacements?: Readonly<Record<string, string>>): void;
  /** Runs the health check of a container; rejects if it fails. */
  checkHealth(name: string, service: ComposedService): Promise<string>;
  /** Requests an address of this host; rejects for any status but 200. */
  ask(url: string, method?: string): Promise<string>;
  /** Last output of each container. */
  logs(): string;
  stop(): Promise<void>;
}

export async function startHost(): Promise<Host> {
  runFirst();
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-bundle-'));
  const site = join(folder, 'site');
  mkdirSync(site);
  const isolation = ['--net', 'bash', '-c', 'ip link set lo up && exec "$@"', 'site'];
  const net = start('bundle-site', 'unshare', [...isolation, process.execPath, labFile('site.mjs'), site]);
  const inNetwork = ['--target', String(net.pid), '--net'];
  await until(() => net.output().includes('ready'), { what: 'the cluster is running' }).catch(async (error) => {
    await net.stop();
    throw new Error(net.output(), { cause: error });
  });
  const containers = new Map<string, Running>();
  return {
    folder: site,
    start: (name, service, replacements = {}) => {
      const mounts = (service.volumes ?? []).map(({ read_only, source, target, type }) => {
        const hostPath =
          type === 'bind' ? (replacements[source] ?? source) : createVolume(join(folder, source), service.user);
        return `${hostPath}:${target}${read_only ? ':ro' : ''}`;
      });
      const command = [...(entrypoints[imageOf(service)] ?? []), ...(service.command ?? [])];
      const args = [
        labFile('contain.sh'),
        String(net.pid),
        ...filesOf(service),
        ...mounts,
        '--',
        ...asUser(service, command),
      ];
      containers.set(name, start(`bundle-${name}`, 'bash', args));
    },
    checkHealth: (name, service) => {
      const pid = containers.get(name)?.pid ?? 0;
      const check = asUser(service, service.healthcheck?.test.slice(1) ?? defaultCheck);
      return run('nsenter', ['--target', String(pid), '--net', '--mount', '--root', '--wd=/', ...check]);
    },
    ask: (url, method = 'GET') => run('nsenter', [...inNetwork, 'curl', '-sf', '--max-time', '5', '-X', method, url]),
    logs: () => [...containers].map(([name, { output }]) => `${name}:\n${output().slice(-1500)}`).join('\n'),
    stop: async () => {
      await Promise.all([...containers.values()].map((container) => container.stop()));
      await net.stop();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/** Runs a command with the user, permissions and environment of the container. */
function asUser(
  { environment = {}, group_add: groups, user }: ComposedService,
  command: readonly string[],
): readonly string[] {
  const [uid = '', gid = ''] = user.split(':');
  const restrictions = [
    groups ? `--groups=${groups.join()}` : '--clear-groups',
    '--inh-caps=-all',
    '--bounding-set=-all',
    '--no-new-privs',
  ];
  const env = Object.entries(environment).map(([name, value]) => `${name}=${value}`);
  const commandWithEnvironment = ['env', '-i', 'PATH=/opt/newest/bin:/opt/node:/usr/bin', ...env, ...command];
  return ['setpriv', `--reuid=${uid}`, `--regid=${gid}`, ...restrictions, ...commandWithEnvironment];
}

/** A new volume gets the owner of the folder in the image. */
function createVolume(folder: string, user: string): string {
  const [uid = 0, gid = 0] = user.split(':').map(Number);
  mkdirSync(folder);
  chownSync(folder, uid, gid);
  return folder;
}
