import type { Config } from '../config/schema.ts';
import { loadWebConfig } from '../http/web-config.ts';
import { isLoopback, splitAddress } from './listen-address.ts';

/** Whether clients need a password or a verified certificate. @throws ConfigError */
export function requiresLogin(webConfigFile: string | undefined): boolean {
  if (webConfigFile === undefined) return false;
  const { tlsConfig, users } = loadWebConfig(webConfigFile);
  return users.size > 0 || tlsConfig?.client_auth_type === 'RequireAndVerifyClientCert';
}

/** This is no warning, because `check --strict` would then fail for configurations that it has accepted before. */
export const describeOpenPort = ({ listen, web_config_file: webConfig }: Config): readonly string[] =>
  isLoopback(splitAddress(listen).host) || requiresLogin(webConfig)
    ? []
    : [`listen: every host that reaches ${listen} can read the pages without a login; web_config_file adds one`];
