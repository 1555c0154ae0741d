import { spawn } from 'node:child_process';
import { run, until } from '../../../support/labs/lab.ts';
import { ntfyPrograms } from '../../../support/labs/needs.ts';
import { start } from '../../../support/labs/process.ts';
import { bootDebian } from '../booted-debian.ts';

/** Where the host is plugged in. */
export interface Network {
  readonly bridge: string;
  /** Network namespace of the bridge, unless it is on this machine. */
  readonly namespace?: string;
  readonly address: string;
}

/** A question and its answer. */
export type Dialogue = readonly (readonly [question: string, answer: string])[];

const HOME = '/home/ops';

/** Boots a tree with its own systemd and network namespace, with ntfy, and with a user who may use sudo. */
export async function bootMonitoringHost(tree: string, { address, bridge, namespace }: Network) {
  const { hostPath, inside: asRoot, pid, stop } = await bootDebian(tree);
  const enter = ['--target', pid, '--all', '--root', '--wd', 'env', '-i', 'PATH=/usr/sbin:/usr/bin', 'TERM=xterm'];
  const asUser = (commands: string, cwd: string) => [
    ...enter,
    'runuser',
    '-l',
    'ops',
    '-c',
    `set -e; cd ${cwd}\n${commands}`,
  ];
  const ip = (...args: readonly string[]) => run('ip', [...(namespace ? ['-n', namespace] : []), ...args]);
  await ip('link', 'add', `rwmon${pid}`, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', pid);
  await ip('link', 'set', `rwmon${pid}`, 'master', bridge, 'up');
  await asRoot(`ip address add ${address}/24 dev eth0; ip link set eth0 up
    echo "127.0.0.1 localhost $(hostname)" >/etc/hosts
    useradd --create-home --shell /bin/bash ops; echo 'ops ALL=NOPASSWD: ALL' >/etc/sudoers.d/ops`);
  const serve = ['serve', '--config', '/dev/null', '--listen-http', '127.0.0.1:2586'];
  const ntfy = start('ntfy', 'nsenter', ['--target', pid, '--net', ntfyPrograms[0] ?? '', ...serve]);
  await until(() => asRoot('curl -fs 127.0.0.1:2586/v1/health'), { what: 'ntfy is ready' });
  return {
    home: hostPath(HOME),
    hostPath,
    asRoot,
    run: (commands: string, cwd = HOME) => run('nsenter', asUser(commands, cwd), { timeoutMs: 600_000 }),
    /** Runs commands until the host stops. */
    start: (commands: string, cwd = HOME) => void spawn('nsenter', asUser(commands, cwd), { stdio: 'ignore' }),
    /** Runs commands in a terminal, and returns all that it has shown. */
    type: (commands: string, dialogue: Dialogue) =>
      converse(asUser(`script --quiet --return --command '${commands}' /dev/null`, HOME), dialogue),
    async readTopic(url: string): Promise<readonly { readonly title: string; readonly message: string }[]> {
      const lines = (await asRoot(`curl -fsS '${url}/json?poll=1'`)).split('\n');
      return lines.filter(Boolean).map((line) => JSON.parse(line));
    },
    stop: () => ntfy.stop().then(stop),
  };
}

export type MonitoringHost = Awaited<ReturnType<typeof bootMonitoringHost>>;

async function converse(args: readonly string[], dialogue: Dialogue): Promise<string> {
  const child = spawn('nsenter', args);
  let screen = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk) => {
      screen += String(chunk);
    });
  const ended = new Promise((resolve) => child.on('close', resolve));
  let answeredUpTo = 0;
  for (const [question, answer] of dialogue) {
    await until(() => screen.includes(question, answeredUpTo), { what: question, timeoutMs: 180_000 }).catch(
      (cause) => {
        throw new Error(screen, { cause });
      },
    );
    answeredUpTo = screen.length;
    child.stdin.write(`${answer}\r`);
  }
  if ((await ended) !== 0) throw new Error(screen);
  return screen;
}
