import { createHash } from 'node:crypto';
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import * as z from 'zod';
import { readJsonFile } from '../../config/configured-file.ts';
import type { Config } from '../../config/schema.ts';
import { preparePasswords } from '../create-logins.ts';
import { type Host, isServiceConfig } from '../host.ts';
import { sudo } from '../suggest-command.ts';
import { renderAlertmanager } from './alertmanager.ts';
import { readChecksums } from './checksums.ts';
import { shippedService } from './compose.ts';
import { firstFlags } from './first-flags.ts';
import { renderOwnRules } from './own-rules.ts';
import { planDebianLogins } from './plan-logins.ts';
import { renderPrometheus } from './prometheus.ts';
import { listReceivers } from './receivers.ts';
import { renderRules } from './rules.ts';
import { planScrapeAccess } from './scrape-access.ts';
import { prepareSite, recordOutcomes } from './setup-record.ts';
import { generatedNotice } from './shipped.ts';
import { describeSite } from './site.ts';
import { type Destination, type GeneratedFile, writeFiles } from './written-files.ts';

export const restartCommand = `${sudo}systemctl restart prometheus prometheus-alertmanager`;

export const CHECKSUM_FILE = 'prometheus/rackwatch-checksums.json';

const oldestReleases = [
  { key: 'prometheus', title: 'Prometheus', major: 2, minor: 42 },
  { key: 'alertmanager', title: 'Alertmanager', major: 0, minor: 25 },
] as const;

/** Also the names of their units. */
export const packages = { prometheus: 'prometheus', alertmanager: 'prometheus-alertmanager' } as const;

const ORIGIN_FILE = 'prometheus/rackwatch-origin.v1.json';
const originSchema = z.object({ version: z.literal(1), config: z.string() });

/** The file itself may be a link to its current version. */
const identify = (configFile: string): string => join(realpathSync(dirname(configFile)), basename(configFile));

export interface DebianOptions {
  /** Leaves out the changes of the logins that the running programs could not follow. */
  readonly isReloadPending?: boolean;
  readonly isDryRun?: boolean;
}

/** Writes the configuration of Debian's Prometheus and Alertmanager to /etc. @param root `/`, except in tests */
export function configureDebian(config: Config, root: string, configFile?: string, options: DebianOptions = {}) {
  const { isDryRun = false, isReloadPending = false } = options;
  const passwords = preparePasswords(config, isDryRun);
  const { destination, files, notes } = planDebian(config, root, prepareSite(config, configFile, isDryRun));
  rejectForeignConfiguration(destination);
  const logins = planDebianLogins(config, passwords, { root, destination, units: packages }, isReloadPending);
  files.push(...logins.files.map(inPrometheusFolder));
  if (configFile)
    files.push({ path: ORIGIN_FILE, text: `${JSON.stringify({ version: 1, config: identify(configFile) })}\n` });
  const outcomes = writeFiles(files, { ...destination, isDryRun });
  if (configFile && !isDryRun) recordOutcomes(config, configFile, outcomes, true);
  const { isHalfDone, notes: loginNotes } = logins;
  return { folder: destination.folder, outcomes, notes: [...notes, ...loginNotes], loginNotes, isHalfDone };
}

const inPrometheusFolder = (file: GeneratedFile): GeneratedFile => ({ ...file, path: `prometheus/${file.path}` });

export const isConfigured = (root: string): boolean => existsSync(join(root, 'etc', CHECKSUM_FILE));

/** The configuration from which the files were written. */
export const readOrigin = (root: string) => readJsonFile(join(root, 'etc', ORIGIN_FILE), originSchema)?.config;

/** Releases before 0.7 have not recorded the origin. Their `init` only set up the packages for the service. */
export function isConfiguredFrom(configFile: string, host: Host): boolean {
  if (!isConfigured(host.root) || listMissingPackages(host.root).length > 0) return false;
  const origin = readOrigin(host.root);
  return origin ? origin === identify(configFile) : isServiceConfig(configFile, host);
}

export const listMissingPackages = (root: string): readonly string[] =>
  Object.values(packages).filter((name) => !/^Status: .* installed$/m.test(readRecord(root, name)));

/** Renders the files except for the logins, and writes nothing. @throws if a package is missing or too old */
export function planDebian(config: Config, root: string, site = describeSite(config)) {
  const [missing] = listMissingPackages(root);
  if (missing)
    throw new Error(`the package ${missing} is not installed: "rackwatch configure --for debian" installs it`);
  rejectOldReleases(root);
  const minorVersion = minorOf(readVersion(root, packages.alertmanager), 0);
  const folder = join(root, 'etc');
  const destination: Destination = {
    folder,
    checksumFile: CHECKSUM_FILE,
    group: findGroup(root, 'prometheus'),
    isReplaceable: (path) => isPristine(root, path),
  };
  const target = { folder: join(folder, 'prometheus'), minorVersion, hasTestRoutes: true, lacksWebInterface: true };
  const alertmanager = renderAlertmanager(listReceivers(config.notify), site, target);
  const rules = renderRules(config, site);
  const access = planScrapeAccess(config);
  const files = [
    ...[
      renderPrometheus('prometheus.yml', config, site, { rules, access }),
      ...access.files,
      ...rules,
      ...renderOwnRules(config.file),
      ...alertmanager.files,
    ].map(inPrometheusFolder),
    ...Object.entries(packages).map(([service, name]) => renderArguments(service, name, config, minorVersion)),
  ];
  const note = `Alertmanager 0.${minorVersion} cannot read all secrets from files. They are in prometheus/alertmanager.yml, which only root and the group prometheus can read.`;
  return { destination, files, notes: alertmanager.hasInlineSecrets ? [note] : [] };
}

/** Whether a file in /etc is as the packages ship it, or has the flags for their first start. */
export function isPristine(root: string, path: string): boolean {
  const file = join(root, 'etc', path);
  if (readFileSync(file, 'utf8') === firstFlags[path]) return true;
  return Object.values(packages).some((name) => readRecord(root, name).includes(` /etc/${path} ${md5Of(file)}`));
}

const readVersion = (root: string, name: string): string => /^Version: (.*)/m.exec(readRecord(root, name))?.[1] ?? '';

/** Infinite for another major version. */
const minorOf = (version: string, major: number): number =>
  Number(new RegExp(`^(?:\\d+:)?${major}\\.(\\d+)`).exec(version)?.[1] ?? Number.POSITIVE_INFINITY);

/** @param candidates the versions that apt would install, by package */
export function rejectOldReleases(root: string, candidates?: ReadonlyMap<string, string>): void {
  const problems: string[] = [];
  for (const { key, major, minor, title } of oldestReleases) {
    const found = minorOf(candidates?.get(packages[key]) ?? readVersion(root, packages[key]), major);
    if (found < minor) problems.push(`${title} ${major}.${found} is older than ${major}.${minor}`);
  }
  if (problems.length > 0) throw new Error(`${problems.join(', and ')}: use Docker or a newer system`);
}

/** The record of dpkg, with the version and the checksums of the files in /etc. A removed package has one until its purge. */
export function readRecord(root: string, name: string): string {
  const status = join(root, 'var/lib/dpkg/status');
  const records = existsSync(status) ? readFileSync(status, 'utf8').split('\n\n') : [];
  return records.find((text) => text.startsWith(`Package: ${name}\n`)) ?? '';
}

const md5Of = (file: string): string => createHash('md5').update(readFileSync(file)).digest('hex');

function findGroup(root: string, name: string): number {
  const id = new RegExp(`^${name}:[^:]*:(\\d+):`, 'm').exec(readFileSync(join(root, 'etc/group'), 'utf8'))?.[1];
  if (id === undefined) throw new Error(`/etc/group has no group ${name}`);
  return Number(id);
}

/** A Prometheus that already does other work would lose its listen address. */
function rejectForeignConfiguration(destination: Destination): void {
  const known = readChecksums(destination);
  for (const path of ['prometheus/prometheus.yml', 'prometheus/alertmanager.yml']) {
    const file = join(destination.folder, path);
    if (existsSync(file) && !(path in known) && !destination.isReplaceable?.(path))
      throw new Error(`${file} is your own configuration, so nothing was changed: use --for existing`);
  }
}

/** The flags of the container, without the paths for which Debian has its own defaults. */
function renderArguments(service: string, name: string, config: Config, minorVersion: number): GeneratedFile {
  const { command = [] } = shippedService(service, config);
  const flags = command
    .filter((flag) => !/^--(config\.file|storage\.(tsdb\.)?path)=/.test(flag))
    .map((flag) => flag.replace('--web.config.file=/etc/alertmanager/', '--web.config.file=/etc/prometheus/'))
    // Older versions of Alertmanager do not start with this flag.
    .filter((flag) => minorVersion >= 27 || !flag.includes('receiver-name-in-metrics'));
  return { path: `default/${name}`, text: `# ${generatedNotice}\nARGS="${flags.join(' ')}"\n` };
}
