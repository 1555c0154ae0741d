import { existsSync, mkdirSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { parse } from 'yaml';
import type { Config } from '../../config/schema.ts';
import { SERVICE_FOLDER, SERVICE_STATE_FOLDER, STATE_FOLDER } from '../../config/state-location.ts';
import { setOwner } from '../owner.ts';
import { listMounts } from './mounts.ts';
import { MALLOC_SETTING, NODE_FLAGS } from './node-flags.ts';
import { packageFolder, readShipped, toYamlFile } from './shipped.ts';
import type { Site } from './site.ts';
import type { GeneratedFile } from './written-files.ts';

interface Service {
  readonly command?: readonly string[];
  readonly build?: string;
  readonly volumes?: readonly unknown[];
  readonly profiles?: readonly string[];
}

/** The base of rackwatch's own image. The installed package is mounted into it, so nothing has to be built. */
export const NODE_IMAGE = 'node:26.15.1-slim';

/** A service of the shipped docker-compose.yml, with the defaults of its variables and the configured addresses. */
export function shippedService(name: string, { links }: Config): Service {
  const values: Readonly<Record<string, string | undefined>> = {
    RACKWATCH_FOLDER: '.',
    PROMETHEUS_URL: links.prometheus && withoutCredentials(links.prometheus.href),
    ALERTMANAGER_URL: links.alertmanager && withoutCredentials(links.alertmanager.href),
  };
  const resolveVariables = (_key: unknown, value: unknown) =>
    typeof value === 'string'
      ? value.replaceAll(/\$\{(\w+):-([^}]*)\}/g, (_, variable, fallback) => values[variable] ?? fallback)
      : value;
  const { services } = parse(readShipped('docker-compose.yml'), resolveVariables, { merge: true }) as {
    readonly services: Readonly<Record<string, Service>>;
  };
  const { build: _build, profiles: _profiles, ...service } = services[name] ?? {};
  return service;
}

/** Also encodes the characters that a shell or Compose would expand. */
function withoutCredentials(url: string): string {
  const { origin, pathname } = new URL(url);
  return `${origin}${pathname}`.replaceAll(/[$`"\\]/g, (sign) => `%${sign.charCodeAt(0).toString(16)}`);
}

interface ComposeInput {
  /** Absolute path of the configuration. */
  readonly file: string;
  readonly config: Config;
  readonly site: Site;
  /** Id of the group that can read the secrets. */
  readonly group: number;
}

/** In the folder of the service, systemd or the container of the repository already runs rackwatch. */
export const runsRackwatch = (file: string): boolean => dirname(file) !== SERVICE_FOLDER;

export function renderCompose(input: ComposeInput): GeneratedFile {
  const { config, file, group } = input;
  const grafana = shippedService('grafana', config);
  // The written provisioning already has the data source with the login.
  const grafanaVolumes = grafana.volumes?.filter((volume) => !String(volume).includes('datasources-login'));
  const services = {
    ...(runsRackwatch(file) && { rackwatch: rackwatchService(input) }),
    prometheus: { ...shippedService('prometheus', config), group_add: [String(group)] },
    alertmanager: { ...shippedService('alertmanager', config), group_add: [String(group)] },
    grafana: { ...grafana, volumes: grafanaVolumes, group_add: [String(group)] },
  };
  const volumes = { prometheus: {}, alertmanager: {}, grafana: {} };
  return { path: 'compose.yaml', text: toYamlFile({ services, volumes }) };
}

/** The container can't create the folder that it mounts. It runs as the owner of the configuration. */
export function createStateFolder(file: string): void {
  const folder = join(dirname(file), STATE_FOLDER);
  if (!runsRackwatch(file) || listMounts(file).stateFolder !== undefined || existsSync(folder)) return;
  mkdirSync(folder, { mode: 0o700 });
  setOwner(folder, { model: file });
}

function rackwatchService({ config, file, site }: ComposeInput): object {
  const { gid, uid } = statSync(file);
  const bind = (source: string, target: string, isWritable = false) => ({
    type: 'bind',
    source: source.replaceAll('$', () => '$$'),
    target: target.replaceAll('$', () => '$$'),
    read_only: !isWritable,
    bind: { create_host_path: false },
  });
  const mount = (path: string, isWritable = false) =>
    isAbsolute(path) ? bind(path, path, isWritable) : bind(`./${path}`, join(SERVICE_FOLDER, path), isWritable);
  const { groups, paths, stateFolder, variables } = listMounts(file);
  const state =
    stateFolder === undefined ? bind(`./${STATE_FOLDER}`, SERVICE_STATE_FOLDER, true) : mount(stateFolder, true);
  // The container has UTC, but messages and the weekly report need the time of this host.
  const { timeZone = 'UTC' } = new Intl.DateTimeFormat().resolvedOptions();
  const environment = [...variables, `TZ=${timeZone}`, MALLOC_SETTING];
  const configFile = join(SERVICE_FOLDER, file.slice(dirname(file).length));
  return {
    ...shippedService('rackwatch', config),
    image: NODE_IMAGE,
    user: `${uid}:${gid}`,
    ...(groups.length > 0 && { group_add: groups.map(String) }),
    command: ['node', ...NODE_FLAGS, '/app/dist/main.js', 'serve', '--config', configFile],
    environment,
    volumes: [
      bind(packageFolder, '/app'),
      bind('.', SERVICE_FOLDER, stateFolder === '.'),
      ...(stateFolder === '.' ? [] : [state]),
      ...paths.filter((path) => path !== stateFolder).map((path) => mount(path)),
    ],
    healthcheck: { test: ['CMD', 'node', '/app/dist/healthy.js', site.address] },
  };
}
