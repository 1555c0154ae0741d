import { copyFileSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { run, until } from '../../support/labs/lab.ts';
import { treeOf } from '../../support/labs/needs.ts';
import { expectPagesWithFiles } from '../../support/page-files.ts';
import { temporaryFolder } from '../../support/temporary.ts';

const scripts = fileURLToPath(new URL('../../support/labs/debian/', import.meta.url));
const environment = ['env', '-i', 'PATH=/usr/local/bin:/usr/sbin:/usr/bin', 'DEBIAN_FRONTEND=noninteractive'];

/** Boots a tree of newer/tree.sh without a network. Commands run in /root, which gets these files. */
export const bootDebian = (tree: string, ...files: readonly string[]) => boot(tree, files, {});

/** The system and the test reach each other's servers on 127.0.0.1. */
export const bootDebianOnLoopback = (tree: string, ...files: readonly string[]) =>
  boot(tree, files, { SHARE_NETWORK: '1' });

async function boot(tree: string, files: readonly string[], env: Readonly<Record<string, string>>) {
  const folder = temporaryFolder();
  const pid = (await run('bash', [`${scripts}boot.sh`, treeOf(tree), folder], { env })).trim();
  const hostPath = (path: string) => `/proc/${pid}/root${path}`;
  const inside = (commands: string) =>
    run('nsenter', ['--target', pid, '--all', '--root', '--wd', ...environment, 'sh', '-ec', `cd /root\n${commands}`]);
  const get = (path: string) => inside(`curl -fsS 'http://127.0.0.1:9947${path}'`);
  for (const file of [...files, `${scripts}demo-lxd.mjs`]) copyFileSync(file, hostPath(`/root/${basename(file)}`));
  return {
    pid,
    hostPath,
    inside,
    get,
    /** Starts the simulated cluster of an installed package, and returns the options of `init` for it. */
    async startCluster(installed: string): Promise<string> {
      await inside(`systemd-run ${installed}/node/node /root/demo-lxd.mjs ${installed} /srv`);
      return until(() => inside('cat /srv/options'), { what: 'the simulated cluster', timeoutMs: 180_000 });
    },
    async expectPages(): Promise<void> {
      const what = 'the service shows the cluster';
      await until(async () => (await get('/instances')).includes('bastion'), { what, timeoutMs: 180_000 });
      await expectPagesWithFiles(get);
    },
    /** The namespaces and all mounts end with their first process. */
    stop: () => void process.kill(Number(readFileSync(join(folder, 'pid'), 'utf8')), 'SIGKILL'),
  };
}

export type BootedDebian = Awaited<ReturnType<typeof bootDebian>>;
