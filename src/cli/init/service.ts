import { readFileSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { SERVICE_FOLDER } from '../../config/state-location.ts';
import { shellWord } from '../../engine/shell-word.ts';
import { packageFolder } from '../configure/shipped.ts';
import { configOfInit } from '../default-config.ts';
import { type Host, hasServiceUnit, isServiceConfig, runsSystemd } from '../host.ts';
import { print } from '../print.ts';
import { sudo, suggestCommand } from '../suggest-command.ts';
import { restartUnit } from '../units.ts';
import type { Prompt } from './prompt.ts';

const socketOf = (endpoint: string) => /^unix:\/\/(.+)/.exec(endpoint)?.[1];

/** For a user who may have forgotten sudo, before the token is spent. */
export function mentionService(): void {
  const ofRoot = configOfInit(true);
  if (ofRoot !== configOfInit())
    process.stdout.write(
      `This sets up rackwatch in the current directory. To set up the service instead, run: ${suggestCommand('init', ofRoot)}\n`,
    );
}

/** The command that starts rackwatch. The user of the service cannot open a socket that `init` has opened as root. */
export function describeStart(file: string, endpoint: string): readonly string[] {
  if (dirname(resolve(file)) !== SERVICE_FOLDER) return [`Next: ${suggestCommand('serve', file)}`];
  const restart = `${sudo}systemctl restart rackwatch`;
  const socket = socketOf(endpoint);
  if (socket === undefined) return [`Next: ${restart}`];
  if (statSync(socket, { throwIfNoEntry: false })?.gid === 0)
    return [
      `! The service cannot open ${socket}: give it a group other than root, and add the rackwatch user to that group.`,
      `Next: ${restart}`,
    ];
  return [`Next: ${sudo}usermod -aG "$(${sudo}stat -Lc %G ${shellWord(socket)})" rackwatch && ${restart}`];
}

/** Why `init` cannot start services for this configuration. */
export function findServiceObstacle(file: string, host: Host): string | undefined {
  if (!host.isRoot) return 'it needs root: use sudo';
  if (!runsSystemd(host)) return 'systemd is not running on this host';
  if (!isServiceConfig(file, host)) return `the service reads ${host.serviceConfig}, not ${resolve(file)}`;
  if (!hasServiceUnit(host))
    return 'there is no rackwatch.service: install the Debian package, or the service from the tarball';
  return undefined;
}

/** @returns whether the user of the service may open the endpoint, or `joined` if it may after a restart */
export async function offerSocketGroup(
  endpoint: string,
  prompt: Prompt,
  host: Host,
  isRequested: boolean,
): Promise<boolean | 'joined'> {
  const socket = socketOf(endpoint);
  if (socket === undefined) return true;
  const group = await host.run('stat', '-Lc', '%G', socket);
  if ((await host.run('id', '-Gn', 'rackwatch')).split(' ').includes(group)) return true;
  const question = `Add the rackwatch user to the ${group} group, so that it can open the socket? This is equivalent to root access on this host.`;
  if (group !== 'root' && (isRequested || (await prompt.offer(question, '--join-socket-group')))) {
    await host.run('usermod', '-aG', group, 'rackwatch');
    return 'joined';
  }
  print('! The web UI will not show any servers until the service can open its socket.');
  print(...describeStart(host.serviceConfig, endpoint));
  return false;
}

/** The service writes its address once it listens, so another program on its port does not count as an answer. */
export const startService = (host: Host): Promise<boolean> =>
  restartUnit(host, 'rackwatch', async () => {
    const address = readFileSync(join(host.root, 'run/rackwatch/address'), 'utf8').trim();
    await host.run(process.execPath, join(packageFolder, 'dist/healthy.js'), address);
  });
