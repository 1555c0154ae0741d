import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { fingerprintOfFile } from '../../../src/protocols/tls/fingerprint.ts';
import type { Member, Release } from './incus.ts';
import { run } from './lab.ts';

/** `s1` is the standalone server. */
type Server = Member | 's1';

/** The first shell block below a heading of the manual's Permissions page. */
export function commandsInManual(heading: string): string {
  const manual = readFileSync(new URL('../../../docs/guides/permissions.md', import.meta.url), 'utf8');
  const commands = /```sh\n(.*?)```/s.exec(manual.split(`# ${heading}\n`)[1] ?? '')?.[1];
  if (!commands) throw new Error(`docs/guides/permissions.md has no commands under "${heading}"`);
  return commands;
}

/** Rejects if one of the commands fails. */
export const runOnServer = (release: Release, server: Server, commands: string): Promise<string> =>
  run('bash', [fileURLToPath(new URL('newer/incus/cli.sh', import.meta.url)), release, server, 'sh', '-ec', commands]);

/** Limits a trusted certificate to reading, with the commands in the manual. */
export const applyReadOnlyRecipe = (release: Release, server: Server, certificateFile: string): Promise<string> =>
  runOnServer(
    release,
    server,
    commandsInManual('Read-only access on Incus').replace('FINGERPRINT', fingerprintOfFile(certificateFile)),
  );
