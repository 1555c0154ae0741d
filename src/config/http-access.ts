import * as z from 'zod';
import { basic, bearer } from '../protocols/http/authorization.ts';
import type { HttpOptions } from '../protocols/http/client.ts';
import { readText } from '../protocols/text-file.ts';
import { fingerprintOfFile } from '../protocols/tls/fingerprint.ts';
import { readIdentity } from '../protocols/tls/identity.ts';
import { secretEnv, secretFile } from './secret.ts';

const optionalPath = (help: string) => z.string().min(1).optional().describe(help);

/** Configuration keys for the verification of a TLS server, the same in every source. */
export const serverTrustKeys = {
  ca_file: optionalPath('CA certificates (PEM) to verify the server with, instead of those of the host.'),
  server_certificate: optionalPath(
    'Pinned certificate (PEM) of the server. CA, name and validity period are not checked.',
  ),
  server_fingerprint: z
    .string()
    .regex(/^([0-9a-fA-F]{2}:?){31}[0-9a-fA-F]{2}$/, 'not a SHA-256 fingerprint')
    .optional()
    .describe('SHA-256 fingerprint of the pinned certificate, instead of the file.'),
};

export const serverNameKey = z
  .string()
  .regex(/^(?![\d.]+$)\w[\w.-]*$/, 'not a host name')
  .optional();

export const identityKeys = {
  certificate: optionalPath('Client certificate (PEM).'),
  key_file: optionalPath('Private key (PEM) of the client certificate.'),
};

export const passwordKeys = {
  user: z.string().min(1).optional().describe('User for HTTP basic authentication.'),
  password_file: secretFile().optional().describe('File with the password.'),
  password: secretEnv().optional().describe('The password from the environment: `{ env: NAME }`.'),
};

export const tokenKeys = {
  token_file: secretFile().optional().describe('File with a bearer token. It is read for each request.'),
  token: secretEnv().optional().describe('The bearer token from the environment: `{ env: NAME }`.'),
};

const accessSchema = z.object({ ...serverTrustKeys, ...identityKeys, ...passwordKeys, ...tokenKeys });
export type AccessConfig = Readonly<z.output<typeof accessSchema> & { server_name?: string | undefined }>;

type Key = keyof AccessConfig;

const exclusiveKeys: readonly (readonly Key[])[] = [
  ['ca_file', 'server_certificate', 'server_fingerprint'],
  ['password_file', 'password'],
  ['token_file', 'token'],
];

/** Validates combinations of TLS and authentication keys. Pass it to Zod's `superRefine`. */
export function checkAccess(config: AccessConfig, context: z.core.$RefinementCtx): void {
  const report = (key: Key, message: string) => context.addIssue({ code: 'custom', path: [key], message });
  if ((config.certificate === undefined) !== (config.key_file === undefined))
    report('certificate', 'certificate and key_file must be set together');
  for (const keys of exclusiveKeys) {
    const [first, second] = keys.filter((key) => config[key] !== undefined);
    if (first && second) report(second, `${first} and ${second} are mutually exclusive`);
  }
  const hasPassword = config.password_file !== undefined || config.password !== undefined;
  if ((config.user !== undefined) !== hasPassword)
    report('user', 'user and a password (password_file or password) must be set together');
  if (hasPassword && (config.token_file ?? config.token) !== undefined)
    report(config.token_file ? 'token_file' : 'token', 'a password and a token are mutually exclusive');
}

/** Reads the CA or pinned certificate that verifies the server. @throws an error with the name of the file */
export const loadTrustOptions = ({ ca_file, server_certificate, server_fingerprint }: AccessConfig) => ({
  ca: ca_file && readText(ca_file),
  pin: server_certificate ? fingerprintOfFile(server_certificate) : server_fingerprint,
});

/** Reads the certificates and returns the options of an HTTP client. @throws an error with the name of the file */
export function loadHttpOptions(
  config: AccessConfig,
): Pick<HttpOptions, 'identity' | 'ca' | 'pin' | 'serverName' | 'authorization'> {
  const { certificate, key_file, user } = config;
  const password = config.password_file ?? config.password;
  const token = config.token_file ?? config.token;
  return {
    identity: certificate && key_file ? readIdentity(certificate, key_file) : undefined,
    ...loadTrustOptions(config),
    serverName: config.server_name,
    ...(user !== undefined && password ? { authorization: () => basic(user, password.reveal()) } : {}),
    ...(token ? { authorization: () => bearer(token.reveal()) } : {}),
  };
}
