import { statSync } from 'node:fs';
import { dirname, isAbsolute, join, normalize } from 'node:path';
import { parse } from 'yaml';
import { fileKindOf } from '../../config/file-paths.ts';
import type { Config } from '../../config/schema.ts';
import { readText } from '../../protocols/text-file.ts';
import { SERVICE_FOLDER } from '../default-config.ts';
import { packageFolder, readShipped, toYamlFile } from './shipped.ts';
import type { Site } from './site.ts';
import type { GeneratedFile } from './written-files.ts';

interface Service {
  readonly command?: readonly string[];
  readonly build?: string;
  readonly profiles?: readonly string[];
}

/** The base of rackwatch's own image. The installed package is mounted into it, so nothing has to be built. */
export const NODE_IMAGE = 'node:24.21.0-slim';

/** A service of the shipped docker-compose.yml, with the defaults of its variables and the configured addresses. */
export function shippedService(name: string, { links }: Config): Service {
  const values: Readonly<Record<string, string | undefined>> = {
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
  const services = {
    ...(runsRackwatch(file) && { rackwatch: rackwatchService(input) }),
    prometheus: shippedService('prometheus', config),
    alertmanager: { ...shippedService('alertmanager', config), group_add: [String(group)] },
    grafana: shippedService('grafana', config),
  };
  const volumes = { prometheus: {}, alertmanager: {}, grafana: {} };
  return { path: 'compose.yaml', text: toYamlFile({ services, volumes }) };
}

function rackwatchService({ config, file, site }: ComposeInput): object {
  const { gid, uid } = statSync(file);
  const written: unknown = parse(readText(file));
  const bind = (source: string, target: string, isWritable = false) => ({
    type: 'bind',
    source: source.replaceAll('$', () => '$$'),
    target: target.replaceAll('$', () => '$$'),
    read_only: !isWritable,
    bind: { create_host_path: false },
  });
  const mount = (path: string, isWritable = false) =>
    isAbsolute(path) ? bind(path, path, isWritable) : bind(`./${path}`, join(SERVICE_FOLDER, path), isWritable);
  const { files, stateFolder, variables } = listReferences(written);
  const configFile = join(SERVICE_FOLDER, file.slice(dirname(file).length));
  return {
    ...shippedService('rackwatch', config),
    image: NODE_IMAGE,
    user: `${uid}:${gid}`,
    command: ['node', '/app/dist/main.js', 'serve', '--config', configFile],
    ...(variables.length > 0 && { environment: variables }),
    volumes: [
      bind(packageFolder, '/app'),
      bind('.', SERVICE_FOLDER, stateFolder === '.'),
      ...(stateFolder === undefined || stateFolder === '.' ? [] : [mount(stateFolder, true)]),
      ...files.filter((path) => isAbsolute(path) || path.startsWith('..')).map((path) => mount(path)),
    ],
    healthcheck: { test: ['CMD', 'node', '/app/dist/healthy.js', site.address] },
  };
}

/** The files, sockets and environment variables that the container needs, as the configuration spells them. */
function listReferences(config: unknown) {
  const entriesOf = (key: string, value: unknown): readonly (readonly [string, string])[] => {
    if (typeof value === 'string') return [[key, value]];
    if (key === 'notify' || typeof value !== 'object' || value === null) return [];
    return Object.entries(value).flatMap(([childKey, child]) => entriesOf(childKey, child));
  };
  const entries = entriesOf('', config);
  const files = entries.flatMap(([key, value]) => {
    if (fileKindOf(key) !== undefined && key !== 'state_file') return [normalize(value)];
    return /^unix:(?:\/\/)?(\/.+)/.exec(value)?.slice(1) ?? [];
  });
  const stateFile = entries.find(([key]) => key === 'state_file')?.[1];
  return {
    files: [...new Set(files)],
    stateFolder: stateFile && normalize(dirname(stateFile)),
    variables: [...new Set(entries.flatMap(([key, value]) => (key === 'env' ? [value] : [])))],
  };
}
