import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';
import { incusLab } from '../labs/incus.ts';
import { startRackwatch } from '../labs/rackwatch.ts';
import { labFolder, namespaceName, namespaceOf, OUTSIDE, ROUTER, runIn } from './lab.ts';

const program = fileURLToPath(new URL('../../../dist/main.js', import.meta.url));

/**
 * Runs `init` with a token on the host beside the cluster. Then adds what `init` and the manual leave to the user:
 * the router, which is no instance, and one URL beyond the provider. All delays and intervals keep their defaults.
 */
export async function setUpRackwatch() {
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-faults-'));
  const file = join(folder, 'rackwatch.yaml');
  const token = (await incusLab('106').incus('m1', 'config', 'trust', 'add', 'rackwatch')).trim();
  await runIn(
    namespaceOf('lan'),
    process.execPath,
    program,
    'init',
    '--yes',
    '--full-access',
    '--token',
    token,
    '--config',
    file,
  );
  const config = parse(readFileSync(file, 'utf8'));
  const { incus, probes } = config.sources;
  config.sources.frr = {
    routers: [{ name: ROUTER, sockets: join(labFolder, 'ovn/fab') }],
    roles: { transit: [64500], host: [65010] },
  };
  probes.targets = [`http://${OUTSIDE}/`];
  // `serve` gets its file in another folder.
  incus.certificate = join(folder, incus.certificate);
  incus.key_file = join(folder, incus.key_file);
  return {
    /** Each start has a new state, so that no case counts the losses of an earlier one. */
    serve: () => startRackwatch(config, namespaceName('lan')),
    remove: () => rmSync(folder, { recursive: true }),
  };
}
