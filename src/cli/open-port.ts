import { ConfigError } from '../config/problems.ts';
import type { Config } from '../config/schema.ts';
import { hasLogin, loadWebConfig } from '../http/web-config.ts';
import { isLoopback, splitAddress } from './listen-address.ts';

export const WEB_CONFIG = 'rackwatch-web.yml';

/** @throws ConfigError */
export const requiresLogin = (webConfigFile: string | undefined): boolean =>
  webConfigFile !== undefined && hasLogin(loadWebConfig(webConfigFile));

/** Any name but `localhost` counts, because its address can change. */
export const isExposed = (address: string): boolean => !isLoopback(splitAddress(address).host);

/**
 * Why `serve` refuses to listen. Empty if it does not.
 * @param listen the value of `--listen`
 * @throws ConfigError if the web configuration is invalid
 */
export function listOpenPortProblems(file: string, config: Config, listen?: string): readonly string[] {
  const { login, web_config_file: webConfig } = config;
  const address = listen ?? config.listen;
  if (requiresLogin(webConfig) || !isExposed(address) || login === 'none') return [];
  const addLogin =
    webConfig === undefined
      ? `add "web_config_file: ${WEB_CONFIG}" and run "rackwatch configure"`
      : `add "basic_auth_users: { rackwatch: BCRYPT_HASH }" to ${webConfig}`;
  return [
    `${file}: ${listen === undefined ? 'listen' : '--listen'}: other hosts can reach ${address}, so it needs a login. ` +
      `To create one, ${addLogin}. To let everyone who reaches the port read it, add "login: none" to this file.`,
  ];
}

/** @throws ConfigError */
export function refuseOpenPort(file: string, config: Config, listen?: string): void {
  const problems = listOpenPortProblems(file, config, listen);
  if (problems.length > 0) throw new ConfigError(problems);
}
