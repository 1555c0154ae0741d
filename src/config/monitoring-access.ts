import { basic } from '../protocols/http/authorization.ts';
import { loadHttpOptions } from './http-access.ts';
import { ALERTS_USER, alertsPasswordFileOf, findPassword, METRICS_USER, metricsPasswordFileOf } from './logins.ts';
import type { Config } from './schema.ts';

const logins = {
  prometheus: { user: METRICS_USER, fileOf: metricsPasswordFileOf },
  alertmanager: { user: ALERTS_USER, fileOf: alertsPasswordFileOf },
};

type Program = keyof typeof logins;

/** The Authorization header for the Prometheus or Alertmanager that `configure` sets up. Undefined before it has run. */
export function readGeneratedLogin({ file }: Pick<Config, 'file'>, program: Program): string | undefined {
  const { fileOf, user } = logins[program];
  const password = findPassword(file && fileOf(file));
  return password && basic(user, password.reveal());
}

/** Options of a client for the program on this host. It may be another one than ours, so it gets no login of `links`. */
export const localOptions = (config: Pick<Config, 'file'>, program: Program) => ({
  fallbackAuthorization: () => readGeneratedLogin(config, program),
});

/** Options of a client for the address in `links`, which can be our program or its reverse proxy. @throws as `loadHttpOptions` */
export const loadLinkOptions = (config: Pick<Config, 'file' | 'links'>, program: Program) => ({
  ...loadHttpOptions(config.links),
  ...localOptions(config, program),
});
