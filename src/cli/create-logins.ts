import { randomBytes } from 'node:crypto';
import { chmodSync, existsSync, mkdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { compareSync, hashSync } from 'bcryptjs';
import { isMap, parseDocument } from 'yaml';
import {
  alertsPasswordFileOf,
  findPassword,
  METRICS_USER,
  metricsPasswordFileOf,
  OWN_USER,
  passwordFileOf,
} from '../config/logins.ts';
import type { Config } from '../config/schema.ts';
import { loadWebConfig } from '../http/web-config.ts';
import { readText } from '../protocols/text-file.ts';
import { chooseGroup } from './configure/written-files.ts';
import { setOwner } from './owner.ts';
import { print } from './print.ts';
import { replaceFile } from './replace-file.ts';

/** 120 random bits cannot be guessed at any cost, and a low one keeps wrong passwords cheap for the server. */
const PASSWORD_BYTES = 15;
export const BCRYPT_COST = 6;

/** `serve` must be able to read the file, whatever the umask is, and also if root writes to the folder of a user. */
function createPrivateFile(file: string, text: string, configFile: string): void {
  const folder = dirname(file);
  const group = chooseGroup(dirname(configFile));
  if (!existsSync(folder)) {
    mkdirSync(folder, { mode: 0o750, recursive: true });
    const { mode } = statSync(folder);
    if ((mode & 0o750) !== 0o750) chmodSync(folder, mode | 0o750);
    setOwner(folder, { model: configFile, group });
  }
  replaceFile(file, text, 0o640, group);
  setOwner(file, { model: configFile, group });
}

/** Returns the saved password, or saves a new one. */
function preparePassword(file: string, configFile: string, isDryRun = false): string {
  const saved = findPassword(file)?.reveal();
  if (saved) return saved;
  const password = randomBytes(PASSWORD_BYTES).toString('hex');
  try {
    if (!isDryRun) createPrivateFile(file, `${password}\n`, configFile);
  } catch (cause) {
    throw new Error(`cannot save a new password; if the folder is read-only, put a random one into ${file}`, { cause });
  }
  return password;
}

/** Keeps the other lines of the web configuration. */
function setUser(webConfig: string, user: string, password: string, configFile: string): void {
  const document = parseDocument(existsSync(webConfig) ? readText(webConfig) : '');
  if (!isMap(document.get('basic_auth_users'))) document.set('basic_auth_users', document.createNode({}));
  document.setIn(['basic_auth_users', user], hashSync(password, BCRYPT_COST));
  const text = document.toString({ lineWidth: 0 });
  if (existsSync(webConfig)) replaceFile(webConfig, text);
  else createPrivateFile(webConfig, text, configFile);
}

/** Adds the logins of people and of Prometheus to a web configuration, which need not exist. */
export function createLogins(configFile: string, webConfig: string): void {
  setUser(webConfig, OWN_USER, preparePassword(passwordFileOf(webConfig), configFile), configFile);
  setUser(webConfig, METRICS_USER, preparePassword(metricsPasswordFileOf(configFile), configFile), configFile);
}

/** Naming a file that does not exist is how a hand-written configuration asks for a login. @returns lines to print */
export function createMissingWebConfig({ file, web_config_file: webConfig }: Config): readonly string[] {
  if (file === undefined || webConfig === undefined || existsSync(webConfig)) return [];
  createLogins(file, webConfig);
  return [`Written: ${webConfig}. Log in as ${OWN_USER} with the password in ${passwordFileOf(webConfig)}.`];
}

/** The passwords of a Prometheus, an Alertmanager and a Grafana that `configure` sets up. */
export interface Passwords {
  readonly metrics: string;
  readonly alerts: string;
  readonly person: string;
  readonly personFile: string;
  /** The hashes of the people in the web configuration of rackwatch, by user. */
  readonly people: ReadonlyMap<string, string>;
}

/** Saves the passwords that are missing. If rackwatch requires a password, makes it accept that of Prometheus. */
export function preparePasswords({ file, web_config_file: webConfig }: Config, isDryRun = false): Passwords {
  if (file === undefined) throw new Error('the configuration has no file, beside which its passwords are saved');
  const people = new Map(webConfig === undefined ? [] : loadWebConfig(webConfig).users);
  const metrics = preparePassword(metricsPasswordFileOf(file), file, isDryRun);
  const hash = people.get(METRICS_USER);
  if (webConfig !== undefined && people.size > 0 && !(hash && compareSync(metrics, hash))) {
    if (!isDryRun) setUser(webConfig, METRICS_USER, metrics, file);
    print(`${isDryRun ? 'Would update' : 'Updated'}: ${webConfig}, with the login of ${METRICS_USER}.`);
  }
  people.delete(METRICS_USER);
  const ownFile = passwordFileOf(webConfig ?? file);
  // Grafana takes no hash, and a hand-written web configuration has nothing else.
  const personFile =
    people.size === 0 || existsSync(ownFile) ? ownFile : join(dirname(file), 'secrets/grafana.password');
  const alerts = preparePassword(alertsPasswordFileOf(file), file, isDryRun);
  return { metrics, alerts, person: preparePassword(personFile, file, isDryRun), personFile, people };
}
