import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { configFile, oneSource, rackwatch } from '../cli/program.ts';
import { runCommand } from '../cli/run-command.ts';

interface Service {
  readonly image?: string;
  readonly build?: string;
  readonly command?: readonly string[];
  readonly profiles?: readonly string[];
  /** `SOURCE:TARGET[:ro]`; an object for files of the user. */
  readonly volumes?: readonly (string | object)[];
  readonly restart: string;
  readonly mem_limit?: string;
  readonly logging: { readonly options: object };
  readonly user: string;
  readonly healthcheck?: { readonly test: readonly string[] };
  readonly environment?: Readonly<Record<string, string>>;
  readonly network_mode: string;
  readonly read_only: boolean;
  readonly cap_drop: readonly string[];
}

const root = fileURLToPath(new URL('../..', import.meta.url));
const read = (name: string): string => readFileSync(`${root}${name}`, 'utf8');
const variable = /\$\{(\w+):-([^}]*)\}/g;
/** The configuration without any environment variables. */
const composeText = read('docker-compose.yml').replaceAll(variable, '$2');
const compose = parse(composeText, { merge: true }) as {
  readonly services: Readonly<Record<string, Service>>;
  readonly volumes: Readonly<Record<string, unknown>>;
};
const services = Object.entries(compose.services);

const mounts = services.flatMap(([name, { volumes = [] }]) =>
  volumes
    .filter((text) => typeof text === 'string')
    .map((text) => {
      const [source = '', target = '', mode] = text.split(':');
      return { name, source, target, mode };
    }),
);

test.each(services)('%s can only write its own data, and has no unnecessary rights', (_name, service) => {
  expect(service).toMatchObject({ read_only: true, cap_drop: ['ALL'], network_mode: 'host' });
  expect(service.user).toMatch(/^[1-9]\d*:\d+$/);
  expect(service.mem_limit).toMatch(/^\d+[mg]$/);
  expect(service.logging.options).toEqual({ 'max-size': '10m', 'max-file': '3' });
  expect(service.image ?? service.build).toMatch(/^(\.|[a-z/]+:v?\d+\.\d+\.\d+)$/);
});

test.each(mounts)('$name: $source exists', ({ source, mode }) => {
  if (source.startsWith('./')) {
    expect(existsSync(`${root}${source.slice(2)}`)).toBe(true);
    expect(mode).toBe('ro');
  } else expect(compose.volumes).toHaveProperty(source);
});

test('each service has a profile and a health check at its own address', () => {
  for (const [name, { command = [], healthcheck, profiles }] of services) {
    expect(profiles, name).not.toHaveLength(0);
    // The image of rackwatch has its own check at the default address.
    const [listen = '127.0.0.1:3000'] = command.flatMap((argument) => argument.match(/127\.0\.0\.1:\d+$/) ?? []);
    const check = healthcheck?.test.join(' ') ?? read('Dockerfile').replace(/^.*HEALTHCHECK/s, '');
    expect(check, name).toContain(listen);
  }
});

test.each([
  ['demo', 3, 3],
  ['cluster', 3, 4],
  ['ha', 8, 7],
])('in the profile %s, no two services use the same address or volume', (profile, addresses, folders) => {
  const profileServices = services.filter(([, { profiles }]) => profiles?.includes(profile));
  const listens = profileServices.flatMap(
    ([, { command = [] }]) =>
      command.join(' ').match(/(?<=--(?:web|cluster)\.listen-address=|--listen )127\.0\.0\.1:\d+/g) ?? [],
  );
  const volumes = mounts.filter(
    ({ name, source }) => !source.startsWith('./') && profileServices.some(([serviceName]) => serviceName === name),
  );
  expect(new Set(listens).size).toBe(listens.length);
  expect(new Set(volumes.map(({ source }) => source)).size).toBe(volumes.length);
  expect([listens.length, volumes.length]).toEqual([addresses, folders]);
});

test('a command without a profile selects the demo, and only the services of the demo stay down after a reboot', () => {
  for (const [name, { profiles = [], restart }] of services)
    if (name.endsWith('-demo')) expect([profiles, restart], name).toEqual([['demo', ''], 'no']);
    else
      expect([profiles.filter((profile) => !/^(cluster|ha)$/.test(profile)), restart], name).toEqual([
        [],
        'unless-stopped',
      ]);
});

test('the demo shares no volume with an installation, whose volumes keep their released names', () => {
  const volumesOf = (...wanted: readonly string[]) =>
    new Set(
      mounts
        .filter(
          ({ name, source }) =>
            !source.startsWith('./') && compose.services[name]?.profiles?.some((profile) => wanted.includes(profile)),
        )
        .map(({ source }) => source),
    );
  expect(volumesOf('demo')).toEqual(new Set(['prometheus-demo', 'alertmanager-demo', 'grafana-demo']));
  const released = 'rackwatch rackwatch-b prometheus prometheus-b alertmanager alertmanager-b grafana';
  expect(volumesOf('cluster', 'ha')).toEqual(new Set(released.split(' ')));
  // The name of the project is part of the names of volumes.
  expect(compose).not.toHaveProperty('name');
});

/** Path in the repository of a file that a service sees at `path`. The most specific mount applies. */
function hostPathOf(service: string, path: string): string {
  const [nearest] = mounts
    .filter(({ name, source, target }) => name === service && source.startsWith('./') && path.startsWith(`${target}/`))
    .sort((a, b) => b.target.length - a.target.length);
  return nearest ? `${root}${nearest.source.slice(2)}${path.slice(nearest.target.length)}` : '';
}

const configured = services.flatMap(([name, { command = [] }]) =>
  command.flatMap((argument) => {
    const [, file] = /^--config\.file=(.+)$/.exec(argument) ?? [];
    return file === undefined ? [] : [{ name, file }];
  }),
);

test.each(configured)('$name finds $file and all files that it refers to', ({ name, file }) => {
  const path = hostPathOf(name, file);
  expect(existsSync(path)).toBe(true);
  const { rule_files = [] } = parse(readFileSync(path, 'utf8')) as { rule_files?: string[] };
  // Users who migrate from another exporter add its rules themselves.
  const shipped = readdirSync(`${root}alerts/rules`).filter((rules) => !/^(compat-|recording)/.test(rules));
  const expected = name.startsWith('prometheus') ? shipped.map((rules) => `rules/${rules}`) : [];
  expect([...rule_files].sort()).toEqual(expected);
  for (const rules of rule_files) expect(existsSync(hostPathOf(name, file.replace(/[^/]+$/, rules))), rules).toBe(true);
});

test('a folder from `init` contains the configuration of every service that uses ALERTS_FOLDER', async () => {
  const file = configFile(oneSource);
  await runCommand('configure', '--config', file);
  const { services: unresolved } = parse(read('docker-compose.yml'), { merge: true }) as typeof compose;
  const users = configured.filter(({ name }) => JSON.stringify(unresolved[name]?.volumes).includes('ALERTS_FOLDER'));
  expect(users.length).toBeGreaterThan(3);
  for (const { name, file: path } of users)
    expect(existsSync(join(dirname(file), 'alerts', basename(path))), name).toBe(true);
});

test('each replica of rackwatch has its own volume for `state_file`, writable for its user', () => {
  const replicas = services.filter(([, { command }]) => command?.[0] === 'serve').map(([name]) => name);
  const volumes = mounts.filter(({ name }) => replicas.includes(name));
  expect(volumes).toEqual(
    replicas.map((name) => ({ name, source: name, target: '/var/lib/rackwatch', mode: undefined })),
  );
  expect(read('Dockerfile')).toMatch(
    /^RUN install --directory --owner=node --group=node --mode=1777 \/var\/lib\/rackwatch$/m,
  );
});

test.each(services.filter(([name]) => name.startsWith('grafana')))(
  '%s finds its provisioning files',
  (name, service) => {
    for (const path of [
      '/etc/grafana/provisioning/datasources/prometheus.yml',
      '/etc/grafana/provisioning/dashboards/rackwatch.yml',
      service.environment?.['GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH'] ?? '',
    ])
      expect(existsSync(hostPathOf(name, path)), path).toBe(true);
  },
);

test.each(services.filter(([name]) => name.startsWith('grafana')))(
  '%s opens the overview, and does not update its plugins on the read-only root',
  (_, { environment }) => {
    expect(environment?.['GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH']).toMatch(/\/overview\.json$/);
    expect(environment?.['GF_PLUGINS_PREINSTALL_AUTO_UPDATE']).toBe('false');
  },
);

test('only the demo has no login', () => {
  for (const [name, { command = [], environment = {} }] of services) {
    const isDemo = name.endsWith('-demo');
    const webFile = /--web\.config\.file=(\S+)/.exec(command.join(' '))?.[1];
    if (/^(prometheus|alertmanager)/.test(name))
      expect(webFile !== undefined && existsSync(hostPathOf(name, webFile)), name).toBe(!isDemo);
    if (!name.startsWith('grafana')) continue;
    const dataSource = readFileSync(hostPathOf(name, '/etc/grafana/provisioning/datasources/prometheus.yml'), 'utf8');
    const { GF_AUTH_ANONYMOUS_ENABLED: anonymous, GF_SECURITY_ADMIN_PASSWORD: password } = environment;
    expect([anonymous, password, dataSource.includes('basicAuth: true')], name).toEqual(
      isDemo ? ['true', undefined, false] : [undefined, '$$__file{/etc/grafana/logins/admin.password}', true],
    );
  }
});

test('.env.example lists every variable with its default', () => {
  const defaults = [...read('docker-compose.yml').matchAll(variable)].map(([, name, value]) => `${name}=${value}`);
  const documented = read('.env.example').match(/^\w+=.*$/gm) ?? [];
  expect([...documented].sort()).toEqual([...new Set(defaults)].sort());
});

test('Grafana has a data source for every Prometheus of its profile', () => {
  const urls = (folder: string) =>
    (parse(read(`dashboards/provisioning/${folder}/prometheus.yml`)) as { datasources: { url: string }[] }).datasources
      .map(({ url }) => url.replace('http://', ''))
      .sort();
  const listens = (profile: string) =>
    services
      .filter(([name, { profiles }]) => name.startsWith('prometheus') && profiles?.includes(profile))
      .flatMap(([, { command = [] }]) =>
        command.flatMap((text) => /^--web\.listen-address=(.+)$/.exec(text)?.[1] ?? []),
      )
      .sort();
  expect(urls('datasources')).toEqual(listens('demo'));
  expect(urls('datasources-login')).toEqual(listens('cluster'));
  expect(urls('datasources-ha')).toEqual(listens('ha'));
});

test('Grafana reads the dashboards from the mounted folder', () => {
  const { providers } = parse(read('dashboards/provisioning/dashboards/rackwatch.yml')) as {
    providers: { options: { path: string } }[];
  };
  expect(providers.map(({ options }) => options.path)).toEqual(['/var/lib/grafana/dashboards']);
});

test.each(services)('%s listens on loopback only', (_name, { command = [], environment }) => {
  if (environment?.['GF_SERVER_HTTP_ADDR'] !== undefined)
    return expect(environment).toMatchObject({ GF_SERVER_HTTP_ADDR: '127.0.0.1' });
  const listens = command.join(' ').match(/(?<=listen(?:-address)?[= ])\S+/g);
  expect(listens?.length).toBeGreaterThan(0);
  for (const listen of listens ?? []) expect(listen).toMatch(/^127\.0\.0\.1:\d+$/);
});

test.each(services.filter(([name]) => name.startsWith('rackwatch')))(
  '%s uses an existing command of the program',
  async (_name, { command = [] }) => {
    const { stdout } = await rackwatch('--help');
    expect(stdout).toMatch(new RegExp(`^  ${command[0]} `, 'm'));
  },
);

test('the image copies all files that the build needs, and only they are in the build context', () => {
  const dockerfile = read('Dockerfile');
  const copied = [...dockerfile.matchAll(/^COPY (?!--from)(.+) \S+$/gm)].flatMap(([, names = '']) => names.split(' '));
  const allowed = read('.dockerignore')
    .split('\n')
    .filter((line) => line.startsWith('!'))
    .map((line) => line.slice(1));
  expect([...new Set(copied)].sort()).toEqual([...allowed].sort());
  for (const name of copied) expect(existsSync(`${root}${name}`), name).toBe(true);
  expect(dockerfile).toMatch(/^USER node$/m);
});
