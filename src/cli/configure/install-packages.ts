import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describeError } from '../../engine/errors.ts';
import { alertingPrograms } from '../../model/watching/delivery.ts';
import type { Host } from '../host.ts';
import { print } from '../print.ts';
import { replaceFile } from '../replace-file.ts';
import { listOverrides } from '../units.ts';
import { isUnedited } from './checksums.ts';
import { CHECKSUM_FILE, isPristine, listMissingPackages, packages, readRecord, rejectOldReleases } from './debian.ts';
import { firstFlags } from './first-flags.ts';

/** unattended-upgrades often holds the lock for a while after a boot. */
const LOCK_TIMEOUT_SECONDS = 120;

const aptOptions = [
  '--yes',
  '--quiet',
  // Prometheus recommends node_exporter, which would listen on all addresses.
  '--no-install-recommends',
  '--no-remove',
  '--no-upgrade',
  `--option=DPkg::Lock::Timeout=${LOCK_TIMEOUT_SECONDS}`,
  // Keeps the flags that are written before the installation.
  '--option=DPkg::Options::=--force-confold',
];

/** Why rackwatch does not install the missing ones of Debian's Prometheus and Alertmanager. */
export function findInstallObstacle(host: Host): string | undefined {
  const { root } = host;
  const [missing] = listMissingPackages(root);
  if (!existsSync(join(root, 'usr/bin/apt-get')))
    return `the ${missing} package is not installed, and this host has no apt`;
  if (!host.isRoot) return `the ${missing} package is not installed, and its installation needs root`;
  const folder = join(root, 'etc');
  const isEdited = (path: string) =>
    existsSync(join(folder, path)) &&
    !isPristine(root, path) &&
    !isUnedited({ folder, checksumFile: CHECKSUM_FILE }, path);
  const paths = [...Object.keys(firstFlags), ...alertingPrograms.map((program) => `prometheus/${program}.yml`)];
  const edited = paths.filter(isEdited).map((path) => join(folder, path));
  if (edited.length > 0) return `you have edited ${edited.join(', ')}`;
  return findUnitObstacle(host);
}

export function findUnitObstacle(host: Host): string | undefined {
  const [override] = alertingPrograms.flatMap((key) => listOverrides(host, packages[key]));
  return override && `${override} masks or changes a unit`;
}

/** Installs the missing packages, which never listen beyond loopback. @throws if they are not installed afterwards */
export async function installPackages(host: Host): Promise<void> {
  const missing = listMissingPackages(host.root);
  if (missing.length === 0) return;
  const obstacle = findInstallObstacle(host);
  if (obstacle) throw new Error(obstacle);
  print(`Installing ${missing.join(' and ')}:`);
  // The lists that apt already has may be enough.
  await host.runVisibly('apt-get', 'update', '--quiet=2').catch(() => undefined);
  await checkCandidates(missing, host);
  for (const name of missing) writeFirstFlags(name, host);
  try {
    // Nothing depends on ca-certificates, but Alertmanager needs it for receivers with TLS.
    await host.runVisibly('apt-get', 'install', ...aptOptions, ...missing, 'ca-certificates');
  } catch (error) {
    // dpkg would ask about these files if the user installed the packages later.
    for (const name of missing) if (isUnknownToDpkg(name, host)) rmSync(flagsFileOf(name, host));
    throw new Error(`apt could not install ${missing.join(' and ')}: ${describeError(error)}`);
  }
}

const flagsFileOf = (name: string, { root }: Host): string => join(root, 'etc/default', name);

/** Also true for a package that apt has selected, but not unpacked. */
const isUnknownToDpkg = (name: string, { root }: Host): boolean => !/^Version: /m.test(readRecord(root, name));

/** The flags of an earlier `configure` may have remained after a removal of the package. They already have loopback. */
function writeFirstFlags(name: string, host: Host): void {
  const path = `default/${name}`;
  if (existsSync(flagsFileOf(name, host)) && !isPristine(host.root, path)) return;
  replaceFile(flagsFileOf(name, host), firstFlags[path] ?? '', 0o644);
}

async function checkCandidates(missing: readonly string[], host: Host): Promise<void> {
  const candidates = new Map<string, string>();
  for (const name of missing) {
    const version = /^ *Candidate: (\d\S*)/m.exec(await host.run('apt-cache', 'policy', name))?.[1];
    if (version === undefined) throw new Error(`apt does not know the package ${name}: check its sources`);
    candidates.set(name, version);
  }
  rejectOldReleases(host.root, candidates);
}
