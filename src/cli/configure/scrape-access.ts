import { join } from 'node:path';
import { tryReadText } from '../../config/configured-file.ts';
import { METRICS_USER } from '../../config/logins.ts';
import type { Config } from '../../config/schema.ts';
import { loadWebConfig } from '../../http/web-config.ts';
import { localAddressOf, splitAddress } from '../listen-address.ts';
import { chooseTrust } from './server-trust.ts';
import type { GeneratedFile } from './written-files.ts';

/** Beside prometheus.yml. It has copies, because Prometheus runs as another user or in a container. */
export const LOGINS_FOLDER = 'logins';

export const METRICS_PASSWORD = 'metrics.password';
const CA_FILE = 'rackwatch-ca.crt';

/** What Prometheus needs to read rackwatch. */
export interface ScrapeAccess {
  /** For a job and for a service discovery. */
  readonly keys: { readonly basic_auth?: object; readonly tls_config?: object };
  /** The CA that the keys name, relative to prometheus.yml. */
  readonly files: readonly GeneratedFile[];
  /** What the operator has to do. */
  readonly problems: readonly string[];
}

export const openAccess: ScrapeAccess = { keys: {}, files: [], problems: [] };

/** @param folder where Prometheus finds the files @throws ConfigError */
export function planScrapeAccess(config: Config, folder = LOGINS_FOLDER): ScrapeAccess {
  const { listen, web_config_file: webConfig } = config;
  if (webConfig === undefined) return openAccess;
  const { tls, tlsConfig, users } = loadWebConfig(webConfig);
  const trust = tls && chooseTrust(String(tls.cert), splitAddress(localAddressOf(listen)).host, String(tls.ca));
  const files = trust?.ca ? [{ path: join(LOGINS_FOLDER, CA_FILE), text: trust.ca }] : [];
  const problems: string[] = [];
  if (trust && !trust.name)
    problems.push(
      `the certificate of ${webConfig} has no subjectAltName, so Prometheus refuses it: issue one that has`,
    );
  if (tlsConfig?.client_auth_type.startsWith('Require'))
    problems.push(
      `${webConfig} requires a client certificate: add cert_file and key_file to each tls_config of the jobs`,
    );
  const keys = {
    ...(users.has(METRICS_USER) && {
      basic_auth: { username: METRICS_USER, password_file: join(folder, METRICS_PASSWORD) },
    }),
    ...(trust && { tls_config: { ca_file: trust.ca && join(folder, CA_FILE), server_name: trust.name } }),
  };
  return { keys, files, problems };
}

/**
 * Up to 0.9, Prometheus had a copy of the password for people. It reads that copy for each scrape until it reloads, so
 * the run that replaces prometheus.yml keeps it.
 * @param folder of prometheus.yml
 * @param isReloadPending keeps it even if an earlier run has replaced that file
 */
export function keepOldPassword(folder: string, isReloadPending = false): readonly GeneratedFile[] {
  const named = /secrets\/rackwatch\.password(\.\d+)?/.exec(tryReadText(join(folder, 'prometheus.yml')).text ?? '');
  const path = named?.[0] ?? (isReloadPending ? 'secrets/rackwatch.password' : undefined);
  const text = path && tryReadText(join(folder, path)).text;
  return path && text ? [{ path, text, isSecret: true }] : [];
}

export const describeOldPassword = (folder: string, kept: readonly GeneratedFile[]): readonly string[] =>
  kept.map(
    ({ path }) =>
      `! ${join(folder, path)} has your password. Once Prometheus runs with the new prometheus.yml, run configure again, which deletes it.`,
  );
