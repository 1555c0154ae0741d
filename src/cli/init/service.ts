import { statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { shellWord } from '../../verdict/acceptances/command.ts';
import { configOfInit, SERVICE_FOLDER } from '../default-config.ts';
import { sudo, suggestCommand } from '../suggest-command.ts';

/** For a user who may have forgotten sudo, before the token is spent. */
export function mentionService(): void {
  const ofRoot = configOfInit(true);
  if (ofRoot !== configOfInit())
    process.stdout.write(`This sets up the current folder. For the service, run: ${suggestCommand('init', ofRoot)}\n`);
}

/** The command that starts rackwatch. The user of the service cannot open a socket that `init` has opened as root. */
export function describeStart(file: string, endpoint: string): readonly string[] {
  if (dirname(resolve(file)) !== SERVICE_FOLDER) return [`Next: ${suggestCommand('serve', file)}`];
  const restart = `${sudo}systemctl restart rackwatch`;
  const [, socket] = /^unix:\/\/(.+)/.exec(endpoint) ?? [];
  if (socket === undefined) return [`Next: ${restart}`];
  if (statSync(socket, { throwIfNoEntry: false })?.gid === 0)
    return [
      `! The service cannot open ${socket}: give it a group other than root, and add the user rackwatch.`,
      `Next: ${restart}`,
    ];
  return [`Next: ${sudo}usermod -aG "$(${sudo}stat -Lc %G ${shellWord(socket)})" rackwatch && ${restart}`];
}
