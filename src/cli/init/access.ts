import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Config } from '../../config/schema.ts';
import { describeError } from '../../engine/errors.ts';
import { findLocalSocket } from '../../protocols/lxd/sockets.ts';
import { normalizeFingerprint } from '../../protocols/tls/fingerprint.ts';
import { shakeHands } from '../../protocols/tls/handshake.ts';
import { readIdentity } from '../../protocols/tls/identity.ts';
import { SERVICE_FOLDER } from '../default-config.ts';
import type { CliOptions } from '../options.ts';
import {
  type ConfiguredAccess,
  configuredAccess,
  hasOtherCertificate,
  reachAt,
  reachConfigured,
} from './configured-access.ts';
import { enrol, resumeEnrolment } from './enrol.ts';
import { type Lookups, systemLookups } from './lookups.ts';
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

/**
 * Gets access by a token, by the existing configuration or by a certificate. Prompts for what the command line lacks.
 * @param folder where a new key is saved
 */
export async function chooseAccess(
  options: CliOptions,
  prompt: Prompt,
  folder: string,
  config?: Config,
  lookups: Lookups = systemLookups,
): Promise<LxdAccess> {
  const known = config && configuredAccess(config);
  const useToken = (text: string, endpoint?: string) => accessByToken(text, endpoint, folder, known);
  if (options.token !== undefined) return useToken(await tokenOf(options, prompt), options.endpoint);
  const hasOptions = (options.endpoint ?? options.certificate ?? options.key) !== undefined;
  const existing = await findExistingAccess(options, prompt, folder, known, lookups);
  if (existing) return existing;
  const token = prompt.isInteractive && !hasOptions ? await askForToken(prompt) : '';
  if (token !== '') return useToken(token);
  const answer = options.endpoint ?? (await prompt.ask('LXD or Incus endpoint', proposeEndpoint(), '--endpoint'));
  if (isTokenHeading(answer)) return useToken(await readToken(prompt));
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
  if (endpoint === undefined) return (await resumeEnrolment(folder)) ?? (known && reachConfigured(known, lookups));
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
  const answer = await prompt.askSecret('Token, or Enter to use a socket or certificate');
  return isTokenHeading(answer) ? readToken(prompt) : answer;
}

/** The line that `lxc` and `incus` print before the token. */
const isTokenHeading = (line: string): boolean => /\btoken:$/.test(line);

async function readToken(prompt: Prompt): Promise<string> {
  const line = await prompt.askSecret('Token');
  return isTokenHeading(line) ? readToken(prompt) : line;
}

async function accessByToken(text: string, endpoint: string | undefined, folder: string, known?: ConfiguredAccess) {
  const token = parseToken(text);
  const endpoints = (endpoint === undefined ? token.addresses : [endpoint]).map(parseEndpoint);
  if (known?.certificate && (await hasOtherCertificate(known, token.fingerprint, endpoints)))
    throw new Error(
      'the token is for a different server certificate than the configured one: use another --config, or run "rackwatch trust" if the certificate was replaced',
    );
  return enrol(token, endpoints, folder);
}

async function accessByCertificate(endpoint: string, options: CliOptions, prompt: Prompt): Promise<LxdAccess> {
  if (endpoint.startsWith('unix://')) return { endpoint };
  const folder = findCertificateFolder();
  const chooseFile = async (path: string | undefined, question: string, name: string, option: string) =>
    resolve(path ?? (await prompt.ask(question, join(folder, name), option)));
  const certificate = await chooseFile(options.certificate, 'Client certificate', 'client.crt', '--certificate');
  const keyFile = await chooseFile(options.key, 'Client key', 'client.key', '--key');
  if (!existsSync(certificate)) {
    process.stderr.write(certificateInstructions(certificate, keyFile));
    throw new Error(`${certificate} does not exist: the commands above create it`);
  }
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

/** Commands that create a client certificate with the least rights that each release supports. */
const certificateInstructions = (
  certificate: string,
  key: string,
): string => `With a trust token, init --token creates the certificate. Otherwise, create it yourself:

  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:secp384r1 -sha384 -nodes -days 3650 \\
    -subj /CN=rackwatch -keyout ${key} -out ${certificate}

Trust it on a member of the cluster. LXD 5.21.3, 6.2 and newer can grant read-only permissions:

  lxc auth group create monitoring
  lxc auth group permission add monitoring server viewer
  lxc auth identity create tls/rackwatch ${certificate} --group monitoring

Older LXD and Incus grant full access, either to everything or to selected projects (--restricted --projects NAME):

  lxc config trust add ${certificate} --name rackwatch
  incus config trust add-certificate ${certificate} --name rackwatch

If your Incus can make the certificate read-only afterwards, init prints the commands for that.

${listenHint}

`;
