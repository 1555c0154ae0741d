import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { hashSync } from 'bcryptjs';
import { isMap, parseDocument } from 'yaml';
import type { Config } from '../../config/schema.ts';
import { readText } from '../../protocols/text-file.ts';
import { describeOpenPort, requiresLogin } from '../open-port.ts';
import { findOwnPassword, OWN_USER, passwordFileOf } from '../own-login.ts';
import { replaceFile } from '../replace-file.ts';
import { createSecretsFolder } from './files.ts';
import type { Prompt } from './prompt.ts';
import type { Settings } from './render.ts';

const WEB_CONFIG = 'rackwatch-web.yml';

/** 120 random bits cannot be guessed at any cost, and a low one keeps wrong passwords cheap for the server. */
const PASSWORD_BYTES = 15;
const BCRYPT_COST = 6;

/** Creates a login unless there is one or the user refuses it. @param webConfig the configured `web_config_file` */
export async function offerLogin(prompt: Prompt, folder: string, webConfig: string | undefined): Promise<Settings> {
  if (requiresLogin(webConfig)) return {};
  if (/^no?$/i.test(await prompt.ask('Other hosts can reach this address. Require a login', 'yes'))) return {};
  const file = webConfig ?? join(folder, WEB_CONFIG);
  const password = findOwnPassword(file)?.reveal() || randomBytes(PASSWORD_BYTES).toString('hex');
  createSecretsFolder(dirname(file));
  replaceFile(passwordFileOf(file), `${password}\n`, 0o640);
  const document = parseDocument(existsSync(file) ? readText(file) : '');
  if (!isMap(document.get('basic_auth_users'))) document.set('basic_auth_users', document.createNode({}));
  document.setIn(['basic_auth_users', OWN_USER], hashSync(password, BCRYPT_COST));
  replaceFile(file, document.toString({ lineWidth: 0 }), existsSync(file) ? undefined : 0o640);
  return webConfig === undefined ? { web_config_file: WEB_CONFIG, accept_by_http: true } : { accept_by_http: true };
}

/** @param isNew whether this run has opened the port. Later runs do not show the password. */
export function describeLogin(config: Config, isNew: boolean): readonly string[] {
  const { web_config_file: webConfig } = config;
  const password = requiresLogin(webConfig) && findOwnPassword(webConfig);
  if (!webConfig || !password) return describeOpenPort(config).map((line) => `! ${line}`);
  const file = passwordFileOf(webConfig);
  return isNew
    ? [
        `Log in as ${OWN_USER} with the password ${password.reveal()}`,
        `The password will not be shown again. rackwatch commands read it from ${file}.`,
      ]
    : [`Log in as ${OWN_USER} with the password in ${file}.`];
}
