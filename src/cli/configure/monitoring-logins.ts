import { createHmac } from 'node:crypto';
import { join } from 'node:path';
import { encodeBase64, hashSync } from 'bcryptjs';
import { tryReadText } from '../../config/configured-file.ts';
import { ALERTS_USER, METRICS_USER, OWN_USER } from '../../config/logins.ts';
import type { Config } from '../../config/schema.ts';
import { type AlertingProgram, alertingPrograms } from '../../model/watching/delivery.ts';
import { BCRYPT_COST, type Passwords } from '../create-logins.ts';
import { LOGINS_FOLDER, METRICS_PASSWORD } from './scrape-access.ts';
import { toYamlFile } from './shipped.ts';
import type { GeneratedFile } from './written-files.ts';

/* The logins of the Prometheus and the Alertmanager that `configure` sets up. Paths are relative to prometheus.yml. */

/** How other programs log in to each of them. */
export const programLogins = {
  prometheus: { username: METRICS_USER, password_file: `${LOGINS_FOLDER}/${METRICS_PASSWORD}` },
  alertmanager: { username: ALERTS_USER, password_file: `${LOGINS_FOLDER}/alerts.password` },
} as const;

/** The value of `--web.config.file`. The programs read it for each request, so a change needs no reload. */
export const webFileOf = (program: AlertingProgram): string => `${LOGINS_FOLDER}/${program}-web.yml`;

/** @param folder of prometheus.yml */
export const hasUsers = (folder: string, program: AlertingProgram): boolean =>
  tryReadText(join(folder, webFileOf(program))).text?.includes('basic_auth_users') ?? false;

const SALT_BYTES = 16;

/** The salt is secret but stays the same, so that a second run changes no file. */
function hashOf(user: string, password: string, { alerts }: Passwords): string {
  const salt = encodeBase64(createHmac('sha256', alerts).update(user).digest(), SALT_BYTES);
  return hashSync(password, `$2b$${String(BCRYPT_COST).padStart(2, '0')}$${salt}`);
}

/** People have the logins of rackwatch. A reverse proxy passes on the login of `links`, so that one is valid too. */
function listPeople({ links }: Config, passwords: Passwords): Readonly<Record<string, string>> {
  const people = new Map(passwords.people);
  if (people.size === 0) people.set(OWN_USER, hashOf(OWN_USER, passwords.person, passwords));
  if (links.user && links.password_file && !people.has(links.user))
    people.set(links.user, hashOf(links.user, links.password_file.reveal(), passwords));
  return Object.fromEntries(people);
}

/** @param required the programs that ask for the login. The others ignore one that they are sent. */
export function renderMonitoringLogins(
  config: Config,
  passwords: Passwords,
  required: readonly AlertingProgram[],
): readonly GeneratedFile[] {
  const people = listPeople(config, passwords);
  return alertingPrograms.flatMap((program) => {
    const { password_file, username } = programLogins[program];
    const password = program === 'prometheus' ? passwords.metrics : passwords.alerts;
    const users = { ...people, [username]: hashOf(username, password, passwords) };
    return [
      { path: password_file, text: password },
      // For `--http.config.file` of promtool and amtool, whose releases resolve a relative password_file differently.
      { path: `${LOGINS_FOLDER}/${program}-client.yml`, text: toYamlFile({ basic_auth: { username, password } }) },
      { path: webFileOf(program), text: toYamlFile(required.includes(program) ? { basic_auth_users: users } : {}) },
    ].map((file) => ({ ...file, isSecret: true }));
  });
}
