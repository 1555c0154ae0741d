import { rejects, throws } from 'node:assert/strict';
import { once } from 'node:events';
import { appendFileSync, cpSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import type { Config } from '../../src/config/schema.ts';
import { createIdentity } from '../../src/self-signed.ts';
import { temporaryFolder } from '../support/temporary.ts';
import type { Load } from './modules.ts';

/** Records a `configure` with another name of the cluster, which fails after its first file. */
export async function interruptConfigure(load: Load, file: string, config: Config, destination: string): Promise<void> {
  const { configureFolder } = await load('cli/configure/folder');
  const folder = dirname(file);
  // It cannot delete a folder.
  mkdirSync(join(folder, 'alerts/prometheus-ha.yml.new'));
  throws(() => configureFolder(file, { ...config, links: { ...config.links, cluster: 'interrupted' } }), /\.yml\.new/);
  for (const path of ['.checksums.json.pending', 'alerts/prometheus.yml'])
    cpSync(join(folder, path), join(destination, path));
}

/** Records a `configure` that finds an edited file, and an `init` that changes the configuration. */
export async function recordEdits(load: Load, file: string, config: Config, destination: string): Promise<void> {
  const [{ configureFolder }, { ConfigFile }] = await Promise.all(
    ['cli/configure/folder', 'cli/init/config-file'].map(load),
  );
  const folder = dirname(file);
  rmSync(join(folder, 'alerts/prometheus-ha.yml.new'), { recursive: true });
  appendFileSync(join(folder, 'alerts/prometheus.yml'), '# edited\n');
  configureFolder(file, { ...config, links: { ...config.links, cluster: 'edited' } });
  const saved = new ConfigFile(file);
  saved.update(`${saved.read()}# changed\n`);
  for (const path of [
    '.checksums.json',
    '.setup.v1.json',
    'alerts/prometheus.yml',
    'alerts/prometheus.yml.new',
    'rackwatch.yaml.old',
  ])
    cpSync(join(folder, path), join(destination, path));
}

/** Records the pending key of an `init` whose token gets no response. A placeholder replaces the private key. */
export async function interruptEnrolment(load: Load, destination: string): Promise<void> {
  const [{ enrol }, { setPendingKey }] = await Promise.all(['cli/init/enrol', 'cli/init/pending-key'].map(load));
  const { certificate: cert, fingerprint, key } = await createIdentity({ commonName: 'lxd', usage: 'server' });
  const server = createServer({ cert, key }, ({ method, socket }, response) =>
    method === 'POST' ? socket.destroy() : response.end('{"type":"sync","metadata":{"auth":"untrusted"}}'),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const endpoint = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const folder = temporaryFolder();
  try {
    await rejects(
      enrol({ text: 'hunter2', fingerprint }, [endpoint], folder),
      /did not respond when init sent the token/,
    );
    const pending = JSON.parse(readFileSync(join(folder, '.pending-key.json'), 'utf8'));
    setPendingKey(destination, { ...pending, identity: { ...pending.identity, key: 'not recorded' } });
  } finally {
    server.close();
    rmSync(folder, { recursive: true });
  }
}
