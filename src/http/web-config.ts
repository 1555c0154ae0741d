import { statSync } from 'node:fs';
import type { ServerOptions } from 'node:https';
import { dirname, resolve } from 'node:path';
import * as z from 'zod';
import { tryReadText } from '../config/configured-file.ts';
import { durationText } from '../config/duration.ts';
import { inspectFiles } from '../config/inspect.ts';
import { ConfigError, formatProblems, readYaml, validate } from '../config/problems.ts';
import { describeError } from '../engine/errors.ts';
import { durationMsOf } from '../engine/units.ts';
import { readText } from '../protocols/text-file.ts';
import { identifiesClients, isTlsEnabled, type TlsConfig, tlsOptions, tlsSchema } from './web-tls.ts';

/**
 * The web configuration of the Prometheus exporter toolkit, with the same format and behaviour.
 * https://github.com/prometheus/exporter-toolkit/blob/master/docs/web-configuration.md
 */

/** With a higher bcrypt cost, one comparison takes a minute and blocks other logins. */
const MAX_BCRYPT_COST = 18;

/** Headers that the toolkit allows, with their allowed values if it restricts them. */
const allowedHeaders: Readonly<Record<string, readonly string[] | undefined>> = {
  'Content-Security-Policy': undefined,
  'Strict-Transport-Security': undefined,
  'X-Content-Type-Options': ['nosniff', ''],
  'X-Frame-Options': ['deny', 'sameorigin', ''],
  'X-XSS-Protection': undefined,
};

const headersSchema = z.record(z.string(), z.string()).superRefine((configured, context) => {
  for (const [name, value] of Object.entries(configured)) {
    const report = (message: string) => context.addIssue({ code: 'custom', path: [name], message });
    const allowed = allowedHeaders[name];
    if (!Object.hasOwn(allowedHeaders, name))
      report(`cannot be set; allowed are: ${Object.keys(allowedHeaders).join(', ')}`);
    else if (allowed && !allowed.includes(value)) report(`not one of: ${allowed.filter(Boolean).join(', ')}`);
    else if (!/^[\t\x20-\x7e]*$/.test(value)) report('has characters that are not allowed in a header');
  }
});

const bcryptHash = z
  .string()
  .regex(/^\$2[aby]\$\d\d\$[./A-Za-z0-9]{53}$/, 'not a bcrypt hash')
  .refine((hash) => costOf(hash) >= 4 && costOf(hash) <= MAX_BCRYPT_COST, `the cost must be 4 to ${MAX_BCRYPT_COST}`);

const costOf = (hash: string): number => Number(hash.slice(4, 6));

/** Sections can be null, because YAML parses an empty section (or one with only comments) as null. */
const webSchema = z.strictObject({
  tls_server_config: tlsSchema.nullish(),
  // http2 is accepted but has no effect: the server only supports HTTP/1.1.
  http_server_config: z.strictObject({ http2: z.boolean().default(true), headers: headersSchema.nullish() }).nullish(),
  basic_auth_users: z.record(z.string(), bcryptHash).nullable().default({}),
  rate_limit: z
    .strictObject({ interval: durationText.transform(durationMsOf).default(0), burst: z.int().min(0).default(0) })
    .nullish(),
});

export interface WebConfig {
  readonly file: string;
  readonly tls?: ServerOptions;
  /** The parsed `tls_server_config`. `tls` has the same settings as Node options. */
  readonly tlsConfig?: TlsConfig | undefined;
  readonly headers: Readonly<Record<string, string>>;
  /** User names and bcrypt hashes. */
  readonly users: ReadonlyMap<string, string>;
  readonly rateLimit?: { readonly intervalMs: number; readonly burst: number } | undefined;
  /** The file itself, and its certificates and keys. */
  readonly files: readonly string[];
  /** Inode, size and modification time of these files, to detect changes. */
  readonly stamp: string;
}

/** Whether clients need a password or a verified certificate. */
export const hasLogin = (web: WebConfig | undefined): boolean =>
  web !== undefined && (web.users.size > 0 || (web.tlsConfig !== undefined && identifiesClients(web.tlsConfig)));

/** Paths in the file are relative to its directory, as in the toolkit. @throws ConfigError */
export function loadWebConfig(file: string): WebConfig {
  const parsed = validate(webSchema, readWebFile(file));
  const tls = parsed.tls_server_config && isTlsEnabled(parsed.tls_server_config) ? parsed.tls_server_config : undefined;
  const files = [file, ...tlsFiles(tls, file)];
  // Take the stamp before the certificates are read, so that a change during the read is detected later.
  const stamp = stampOf(files);
  const rate = parsed.rate_limit;
  return {
    file,
    files,
    stamp,
    users: new Map(Object.entries(parsed.basic_auth_users ?? {})),
    headers: Object.fromEntries(
      Object.entries(parsed.http_server_config?.headers ?? {}).filter(([, value]) => value !== ''),
    ),
    rateLimit: rate && rate.interval > 0 ? { intervalMs: rate.interval, burst: rate.burst } : undefined,
    ...(tls ? { tlsConfig: tls, tls: loadTlsOptions(tls, file) } : {}),
  };
}

/** An empty file would disable all protection, and may be the result of a full disk. */
function readWebFile(file: string) {
  const { fault, text } = tryReadText(file);
  if (fault !== undefined) throw new ConfigError([`${file} ${fault}`]);
  const yaml = readYaml(text, file);
  if (yaml.value === undefined || yaml.value === null)
    throw new ConfigError([`${file} is empty: restore it, or delete it and run "rackwatch configure" for a new login`]);
  return yaml;
}

/** Checks the file with its certificates and keys. @throws ConfigError if the file itself is invalid */
export function checkWebConfig(file: string, nowMs = Date.now()) {
  const yaml = readWebFile(file);
  validate(webSchema, yaml);
  // Inspect only this section: under basic_auth_users, a user name such as `conf` would be mistaken for a file setting.
  const { tls_server_config } = yaml.value as { readonly tls_server_config?: unknown };
  const { problems, warnings } = inspectFiles({ tls_server_config }, nowMs, dirname(file));
  // Loading also checks inline certificates and keys, which inspectFiles ignores.
  if (problems.length === 0) loadWebConfig(file);
  return { problems: formatProblems(yaml, problems), warnings: formatProblems(yaml, warnings) };
}

function loadTlsOptions(tls: TlsConfig, file: string): ServerOptions {
  try {
    return tlsOptions(tls, (path) => readTlsFile(resolve(dirname(file), path), file));
  } catch (error) {
    if (error instanceof ConfigError) throw error;
    throw new ConfigError([`${file}: tls_server_config: certificate and key cannot be used: ${describeError(error)}`]);
  }
}

const tlsFiles = (tls: TlsConfig | undefined, file: string): readonly string[] =>
  [tls?.cert_file, tls?.key_file, tls?.client_ca_file].flatMap((path) => (path ? resolve(dirname(file), path) : []));

function readTlsFile(path: string, file: string): string {
  try {
    return readText(path);
  } catch (error) {
    throw new ConfigError([`${file}: ${describeError(error)}`]);
  }
}

export const stampOf = (files: readonly string[]): string =>
  files
    .map((path) => {
      const stat = statSync(path, { throwIfNoEntry: false });
      return stat ? `${path} ${stat.ino} ${stat.size} ${stat.mtimeMs}` : path;
    })
    .join('\n');
