import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { secretFile } from '../config/secret.ts';
import type { Secret } from '../protocols/secret.ts';

/** The user with which the commands and the generated Prometheus log in to rackwatch. */
export const OWN_USER = 'rackwatch';

/** The place is fixed, because the exporter toolkit's format has no key for a password file. */
export const passwordFileOf = (webConfigFile: string): string => join(dirname(webConfigFile), 'secrets/web.password');

/** The password of `OWN_USER`. Undefined if it was not saved, as with a web configuration that `init` did not write. */
export function findOwnPassword(webConfigFile: string | undefined): Secret | undefined {
  const file = webConfigFile && passwordFileOf(webConfigFile);
  return file && existsSync(file) ? secretFile().parse(file) : undefined;
}
