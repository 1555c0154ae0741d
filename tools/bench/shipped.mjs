import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './release.mjs';

export const nodeVersionOfImage = () =>
  /^FROM node:(.+)-slim$/m.exec(readFileSync(join(root, 'Dockerfile'), 'utf8'))[1];

/** Downloads a version of Node once, and returns the path of its program. download.mjs calls it before the isolation. */
export function installNode(version) {
  const folder = join(root, 'node_modules/.cache', `node-${version}`);
  const program = join(folder, 'bin/node');
  if (!existsSync(program)) execFileSync(join(root, '.ci/install-node.sh'), [version, folder]);
  return program;
}

/** The command line and the environment of the image, for the build in a folder, with the Node of today's image. */
export function programOfImage(folder = root) {
  const dockerfile = readFileSync(join(folder, 'Dockerfile'), 'utf8');
  const [, ...args] = JSON.parse(/^ENTRYPOINT (.+)$/m.exec(dockerfile)[1]);
  return {
    node: installNode(nodeVersionOfImage()),
    flags: args.slice(0, -1),
    main: join(folder, args.at(-1).slice('/app'.length)),
    env: Object.fromEntries([...dockerfile.matchAll(/^ENV (\w+)=(.+)$/gm)].map(([, name, value]) => [name, value])),
  };
}

/** `MemoryMax` of the service in MB. The container of Compose has the same limit. */
export function memoryLimitOfService() {
  const unit = readFileSync(join(root, 'packaging/systemd/rackwatch.service'), 'utf8');
  return (Number(/^MemoryMax=(\d+)G$/m.exec(unit)[1]) * 2 ** 30) / 1e6;
}

/** Builds and unpacks the tarball, from which the Debian package is made. Returns the path of its command. */
export function installTarball(folder, node) {
  const options = { encoding: 'utf8', env: { ...process.env, GZIP_LEVEL: '1' } };
  const tarball = execFileSync(join(root, 'packaging/tarball.sh'), [folder, node], options).trim();
  execFileSync('tar', ['xzf', tarball, '--strip-components=1', '-C', folder]);
  return join(folder, 'bin/rackwatch');
}
