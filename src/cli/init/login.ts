import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { findOwnPassword, OWN_USER, passwordFileOf } from '../../config/logins.ts';
import type { Config } from '../../config/schema.ts';
import { createLogins } from '../create-logins.ts';
import { isExposed, requiresLogin, WEB_CONFIG } from '../open-port.ts';
import type { Prompt } from './prompt.ts';
import type { Settings } from './render.ts';

/** Creates a login unless there is one or the user refuses it. @param webConfig the configured `web_config_file` */
export async function offerLogin(prompt: Prompt, file: string, webConfig: string | undefined): Promise<Settings> {
  if (hasLogin(webConfig)) return {};
  const answer = await prompt.ask('Other hosts can reach this address. Require a login', 'yes');
  return /^no?$/i.test(answer) ? { login: 'none' } : addLogin(file, webConfig);
}

const hasLogin = (webConfig: string | undefined): boolean =>
  webConfig !== undefined && existsSync(webConfig) && requiresLogin(webConfig);

/** Keeps a login that exists. */
export function addLogin(file: string, webConfig: string | undefined): Settings {
  if (hasLogin(webConfig)) return {};
  createLogins(file, webConfig ?? join(dirname(file), WEB_CONFIG));
  return webConfig === undefined ? { web_config_file: WEB_CONFIG, accept_by_http: true } : { accept_by_http: true };
}

/** @param isNew whether the user has just chosen the address. Later runs and scripts do not show the password. */
export function describeLogin(config: Config, isNew: boolean): readonly string[] {
  const { listen, login, web_config_file: webConfig } = config;
  if (!requiresLogin(webConfig)) {
    if (!isExposed(listen)) return [];
    return login === 'none'
      ? [`! listen: every host that reaches ${listen} can read the pages without a login`]
      : [`! listen: serve refuses ${listen} without a login. "rackwatch check" shows the fixes.`];
  }
  const password = findOwnPassword(webConfig);
  if (!webConfig || !password) return [];
  const file = passwordFileOf(webConfig);
  return isNew
    ? [
        `Log in as ${OWN_USER} with the password ${password.reveal()}`,
        `The password will not be shown again. rackwatch commands read it from ${file}.`,
      ]
    : [`Log in as ${OWN_USER} with the password in ${file}.`];
}
