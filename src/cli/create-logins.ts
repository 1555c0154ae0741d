import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { hashSync } from 'bcryptjs';
import { isMap, parseDocument } from 'yaml';
import type { Config } from '../config/schema.ts';
import { readText } from '../protocols/text-file.ts';
import { createSecretsFolder } from './init/files.ts';
import { findOwnPassword, OWN_USER, passwordFileOf } from './own-login.ts';
import { replaceFile } from './replace-file.ts';

/** 120 random bits cannot be guessed at any cost, and a low one keeps wrong passwords cheap for the server. */
const PASSWORD_BYTES = 15;
const BCRYPT_COST = 6;

/** Adds the login to a web configuration, which need not exist. Keeps a saved password. */
export function createLogin(file: string): void {
  const password = findOwnPassword(file)?.reveal() || randomBytes(PASSWORD_BYTES).toString('hex');
  createSecretsFolder(dirname(file));
  replaceFile(passwordFileOf(file), `${password}\n`, 0o640);
  const document = parseDocument(existsSync(file) ? readText(file) : '');
  if (!isMap(document.get('basic_auth_users'))) document.set('basic_auth_users', document.createNode({}));
  document.setIn(['basic_auth_users', OWN_USER], hashSync(password, BCRYPT_COST));
  replaceFile(file, document.toString({ lineWidth: 0 }), existsSync(file) ? undefined : 0o640);
}

/** Naming a file that does not exist is how a hand-written configuration asks for a login. @returns lines to print */
export function createMissingWebConfig({ web_config_file: file }: Config): readonly string[] {
  if (file === undefined || existsSync(file)) return [];
  createLogin(file);
  return [`Written: ${file}. Log in as ${OWN_USER} with the password in ${passwordFileOf(file)}.`];
}
