import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Config } from '../../config/schema.ts';
import { SERVICE_FOLDER } from '../../config/state-location.ts';
import { describeError } from '../../engine/errors.ts';
import { findLocalSocket } from '../../protocols/lxd/sockets.ts';
import { normalizeFingerprint } from '../../protocols/tls/fingerprint.ts';
import { shakeHands } from '../../protocols/tls/handshake.ts';
import { readIdentity } from '../../protocols/tls/identity.ts';
import type { CliOptions } from '../options.ts';
import {
  type ConfiguredAccess,
  configuredAccess,
  hasOtherCertificate,
  reachAt,
  reachConfigured,
} from './configured-access.ts';
import { enrol, resumeEnrolment, type TokenCheck } from './enrol.ts';
import type { Lookups } from './lookups.ts';
import type { LxdAccess } from './lxd-access.ts';
import type { Prompt } from './prompt.ts';
import { containsToken, listenHint, newTokenHint, parseToken } from './token.ts';

const certificateFolders = ['snap/lxd/common/config', '.config/lxc', '.config/incus'];

/** Finds the user's `client.crt`. The `catch` is for containers without a home directory, where `homedir` throws. */
function findCertificateFolder(): string {
  try {
    const folders = certificateFolders.map((path) => join(homedir(), path));
    return folders.find((folder) => existsSync(join(folder, 'client.crt'))) ?? SERVICE_FOLDER;
  } catch {
    return SERVICE_FOLDER;
  }
}

export interface AccessContext {
  /** Where a new key is saved. */
  readonly folder: string;
  /** As it was before this run. */
  readonly config: Config | undefined;
  readonly lookups: Lookups;
  readonly prompt: Prompt;
}

/** Gets access by a token, by the existing configuration or by a certificate. Prompts for what the command line lacks. */
export async function chooseAccess(options: CliOptions, context: AccessContext, check: TokenCheck): Promise<LxdAccess> {
  const { config, folder, lookups, prompt } = context;
  const known = config && configuredAccess(config);
  const useToken = (text: string, endpoint?: string) => accessByToken(text, endpoint, context, check);
  if (options.token !== undefined) return useToken(await tokenOf(options, prompt), options.endpoint);
  const hasOptions = (options.endpoint ?? options.certificate ?? options.key) !== undefined;
  const existing = await findExistingAccess(options, prompt, folder, known, lookups);
  if (existing) return existing;
  const token = prompt.isInteractive && !hasOptions ? await askForToken(prompt) : '';
  if (token !== '') return useToken(token);
  const answer = options.endpoint ?? (await prompt.ask('LXD or Incus endpoint', proposeEndpoint(), '--endpoint'));
  if (tokenHeading.test(answer)) return useToken(await readToken(prompt));
  return containsToken(answer) ? useToken(answer) : accessByCertificate(parseEndpoint(answer), options, prompt);
}

/** The key of an earlier run, unless the command line names another one. */
async function findExistingAccess(
  { certificate, endpoint, key }: CliOptions,
  prompt: Prompt,
  folder: string,
  known: ConfiguredAccess | undefined,
  lookups: Lookups,
): Promise<LxdAccess | undefined> {
  if ((certificate ?? key) !== undefined) return undefined;
  if (endpoint === undefined)
    return (await resumeEnrolment(folder, known)) ?? (known && reachConfigured(known, lookups));
  if (!known || containsToken(endpoint)) return undefined;
  const url = parseEndpoint(endpoint);
  // A script that repeats its first run pipes the paths of a certificate and a key, so it must get these questions.
  const isPiped = !prompt.isInteractive && !prompt.acceptsDefaults;
  return isPiped && known.endpoints.includes(url) ? undefined : reachAt(url, known, lookups);
}

async function tokenOf({ certificate, fingerprint, key, token = '' }: CliOptions, prompt: Prompt): Promise<string> {
  if (certificate ?? key) throw new Error('--token creates a key: omit --certificate and --key');
  if (fingerprint !== undefined) throw new Error('the token contains the fingerprint: omit --fingerprint');
  return token === '-' ? readToken(prompt) : token;
}

function proposeEndpoint(): string {
  const socket = findLocalSocket(existsSync);
  return socket ? `unix://${socket.path}` : 'https://127.0.0.1:8443';
}

async function askForToken(prompt: Prompt): Promise<string> {
  process.stdout.write(`rackwatch needs a trust token: ${newTokenHint}.\n${listenHint}\n`);
  return readToken(prompt, 'Token, or Enter to use a socket or certificate');
}

/** The line that `lxc` and `incus` print before the token. */
const tokenHeading = /\btoken:$/;

export const readToken = (prompt: Prompt, question = 'Token'): Promise<string> =>
  prompt.askSecret(question, tokenHeading);

export async function accessByToken(
  text: string,
  endpoint: string | undefined,
  { config, folder }: AccessContext,
  check: TokenCheck,
) {
  const known = config && configuredAccess(config);
  const token = parseToken(text);
  const endpoints = (endpoint === undefined ? token.addresses : [endpoint]).map(parseEndpoint);
  if (known?.certificate && (await hasOtherCertificate(known, token.fingerprint, endpoints)))
    throw new Error(
      'the token is for a different server certificate than the configured one: use another --config, or run "rackwatch trust" if the certificate was replaced',
    );
  return enrol(token, endpoints, folder, { check, configured: known });
}

async function accessByCertificate(endpoint: string, options: CliOptions, prompt: Prompt): Promise<LxdAccess> {
  if (endpoint.startsWith('unix://')) return { endpoint };
  const folder = findCertificateFolder();
  const chooseFile = async (path: string | undefined, question: string, name: string, option: string) =>
    resolve(path ?? (await prompt.ask(question, join(folder, name), option)));
  const certificate = await chooseFile(options.certificate, 'Client certificate', 'client.crt', '--certificate');
  const keyFile = await chooseFile(options.key, 'Client key', 'client.key', '--key');
  if (!existsSync(certificate))
    throw new Error(
      `${certificate} does not exist. With a trust token, init --token creates its own key: ${newTokenHint}.\n${listenHint}`,
    );
  readIdentity(certificate, keyFile);
  const { fingerprint } = await shakeHands(endpoint).catch((error: unknown) => {
    throw new Error(`${describeError(error)}. ${listenHint}`);
  });
  await verifyFingerprint(endpoint, fingerprint, options.fingerprint, prompt);
  return { endpoint, certificate, keyFile, fingerprint };
}

async function verifyFingerprint(endpoint: string, actual: string, given: string | undefined, prompt: Prompt) {
  if (given !== undefined) {
    if (normalizeFingerprint(given.trim()) === actual) return;
    throw new Error(`the certificate of ${endpoint} does not match --fingerprint. Its fingerprint is ${actual}`);
  }
  const question = `The certificate of ${endpoint} has the SHA-256 fingerprint\n  ${actual}\nCompare it with "lxc info" or "incus info" on a member. Is it correct?`;
  if (!(await prompt.confirm(question, '--fingerprint with the value from that command')))
    throw new Error(`the certificate of ${endpoint} was not confirmed`);
}

/** Adds the scheme https and port 8443 if they are missing. */
export function parseEndpoint(text: string): string {
  if (/^unix:\/\/\/./.test(text)) return text;
  const withScheme = /^[a-z]+:\/\//i.test(text) ? text : `https://${text}`;
  const url = URL.canParse(withScheme) ? new URL(withScheme) : undefined;
  const isAddress = /[.:]|^localhost$/.test(url?.hostname ?? '') || text.includes(':');
  if (url?.protocol !== 'https:' || !isAddress || url.pathname !== '/')
    throw new Error(`invalid LXD or Incus endpoint: ${text}: use https://HOST:8443 or unix:///PATH/unix.socket`);
  // Read the port from the text, because `url.port` is empty for 443.
  const [, port = '8443'] = /:(\d+)\/?$/.exec(text) ?? [];
  return `https://${url.hostname}:${port}`;
}
