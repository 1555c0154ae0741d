import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { copyWithSecrets } from '../../packaging/checkout.ts';
import { run, until } from '../../support/labs/lab.ts';
import { temporaryFolder } from '../../support/temporary.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
/** By default the mail domain is the host name, which lintian may reject. */
const maintainer = { DEBFULLNAME: 'rackwatch', DEBEMAIL: 'rackwatch@example.org' };
const timeoutMs = 600_000;

const fileIn = (folder: string, ending: string): string =>
  join(folder, readdirSync(folder).find((name) => name.endsWith(ending)) ?? ending);

async function buildIn(checkout: string, script: string, args: readonly string[]): Promise<void> {
  const modules = join(root, 'node_modules');
  // Copied, because npm does not resolve a link. Other tests write to the cache of vitest meanwhile.
  const entries = readdirSync(modules).filter((name) => !name.includes('vitest-cache'));
  mkdirSync(join(checkout, 'node_modules'));
  await run('cp', ['--archive', ...entries.map((name) => join(modules, name)), join(checkout, 'node_modules')]);
  const env = { ...maintainer, GZIP_LEVEL: '1', DPKG_DEB_COMPRESSOR_LEVEL: '1' };
  await run('env', ['-C', checkout, 'npm', 'run', script, '--', ...args], { env, timeoutMs });
  rmSync(checkout, { recursive: true });
}

/** The packages of a checkout with secrets, and with the Node of the tests. All files of a run share one build. */
export async function buildPackages() {
  const folder = join(process.env.RACKWATCH_TEST_FOLDER ?? temporaryFolder(), 'packages');
  const lock = `${folder}.lock`;
  // Only the call that creates the folder returns its path.
  await until(() => mkdirSync(lock, { recursive: true }), { what: 'another test has built the packages', timeoutMs });
  try {
    if (!existsSync(join(folder, 'SHA256SUMS'))) {
      const checkout = temporaryFolder();
      copyWithSecrets(checkout);
      await buildIn(checkout, 'package', [folder, process.execPath]);
    }
    return { folder, deb: fileIn(folder, '.deb'), tarball: fileIn(folder, '.tar.gz') };
  } finally {
    rmSync(lock, { recursive: true });
  }
}

/** The Debian package that an earlier commit builds with the dependencies of this checkout, whose types it may not match. */
export async function buildReleasedPackage(commit: string): Promise<string> {
  const [checkout, folder] = [temporaryFolder(), temporaryFolder()];
  await run('sh', ['-c', 'git -C "$0" archive "$1" | tar x -C "$2"', root, commit, checkout]);
  const configFile = join(checkout, 'tsconfig.json');
  const config = JSON.parse(readFileSync(configFile, 'utf8'));
  config.compilerOptions.noCheck = true;
  writeFileSync(configFile, JSON.stringify(config));
  await buildIn(checkout, 'package', [folder]);
  return fileIn(folder, '.deb');
}
