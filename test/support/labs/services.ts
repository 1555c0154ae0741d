import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { labRoot, script } from './lab.ts';

export const members = [1, 2, 3] as const;
export type Member = (typeof members)[number];
export type Program = 'nsd' | 'unbound';

/** Folder with files such as `unbound2.conf`, `unbound2.ctl` and `cert1/`. */
export const folder = join(process.env.RACKWATCH_NEWER ?? join(labRoot, 'newer'), 'services');

/** Starts NSD and unbound for three members, and HAProxy for two. The third member has the releases of Debian 13. */
export const startServices = (): Promise<string> => script('services', 'up.sh', { timeoutMs: 300_000 });
export const stopServices = (): Promise<string> => script('services', 'down.sh');

/** Changes the serial of a zone on the hidden primary. */
export const publish = (zone: string, serial: number): Promise<string> =>
  script('services', 'publish.sh', { args: [zone, String(serial)] });

export const addressOf = (program: Program, member: Member): string =>
  `127.53.${program === 'unbound' ? 0 : 1}.${member}`;

/** Configuration below `servers`. */
export const controlOf = (program: Program, member: Member) => ({
  name: `${program}${member}`,
  member: `lxd${member}`,
  ...(member === 2
    ? { socket: join(folder, `${program}2.ctl`) }
    : {
        address: addressOf(program, member),
        certificate: join(folder, `cert${member}`, `${program}_control.pem`),
        key_file: join(folder, `cert${member}`, `${program}_control.key`),
        server_certificate: join(folder, `cert${member}`, `${program}_server.pem`),
      }),
});

/** Process id from the pid file of a daemon. For NSD, it is the process that transfers zones. */
export const pidOf = (program: Program, member: Member): number =>
  Number(readFileSync(join(folder, `${program}${member}.pid`), 'utf8'));
