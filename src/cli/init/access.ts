import type { X509Certificate } from 'node:crypto';
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { connect } from 'node:tls';
import { describeError } from '../../engine/errors.ts';
import { normalizeFingerprint } from '../../protocols/tls/fingerprint.ts';
import { readIdentity } from '../../protocols/tls/identity.ts';
import { stripBrackets } from '../listen-address.ts';
import type { CliOptions } from '../options.ts';
import type { Prompt } from './prompt.ts';

export interface LxdAccess {
  readonly endpoint: string;
  readonly certificate?: string;
  readonly keyFile?: string;
  /** SHA-256 of the server's certificate. */
  readonly fingerprint?: string;
}

const socketPaths = [
  '/var/snap/lxd/common/lxd/unix.socket',
  '/var/lib/lxd/unix.socket',
  '/var/lib/incus/unix.socket',
  '/run/incus/unix.socket',
];
const certificateFolders = ['snap/lxd/common/config', '.config/lxc', '.config/incus'];

/** Finds the user's `client.crt`. The `catch` is for containers without a home directory, where `homedir` throws. */
function findCertificateFolder(): string {
  try {
    const folders = certificateFolders.map((path) => join(homedir(), path));
    return folders.find((folder) => existsSync(join(folder, 'client.crt'))) ?? DEFAULT_FOLDER;
  } catch {
    return DEFAULT_FOLDER;
  }
}

const DEFAULT_FOLDER = '/etc/rackwatch';

/** Prompts for the values that the command line lacks, and asks the user to confirm the server's certificate. */
export async function chooseAccess(options: CliOptions, prompt: Prompt): Promise<LxdAccess> {
  const socket = socketPaths.find((path) => existsSync(path));
  const proposedEndpoint = socket ? `unix://${socket}` : 'https://127.0.0.1:8443';
  const endpoint = parseEndpoint(
    options.endpoint ?? (await prompt.ask('LXD or Incus endpoint', proposedEndpoint, '--endpoint')),
  );
  if (endpoint.startsWith('unix://')) return { endpoint };
  const folder = findCertificateFolder();
  const chooseFile = async (path: string | undefined, question: string, name: string, option: string) =>
    resolve(path ?? (await prompt.ask(question, join(folder, name), option)));
  const certificate = await chooseFile(options.certificate, 'Client certificate', 'client.crt', '--certificate');
  const keyFile = await chooseFile(options.key, 'Its key', 'client.key', '--key');
  if (!existsSync(certificate)) {
    process.stderr.write(certificateInstructions(certificate, keyFile));
    throw new Error(`${certificate} does not exist: the commands above create it`);
  }
  readIdentity(certificate, keyFile);
  const fingerprint = await readFingerprint(endpoint);
  const question = `The certificate of ${endpoint} has the SHA-256 fingerprint\n  ${fingerprint}\nCompare it with "lxc info" or "incus info" on a member. Is it correct?`;
  if (!(await prompt.confirm(question, 'Accepted without a check (--yes).')))
    throw new Error(`the certificate of ${endpoint} was not confirmed`);
  return { endpoint, certificate, keyFile, fingerprint };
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
const certificateInstructions = (certificate: string, key: string): string => `Create a client certificate:

  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:secp384r1 -sha384 -nodes -days 3650 \\
    -subj /CN=rackwatch -keyout ${key} -out ${certificate}

Trust it on a member of the cluster. LXD 5.21.3, 6.2 and newer can grant read-only rights:

  lxc auth group create monitoring
  lxc auth group permission add monitoring server viewer
  lxc auth identity create tls/rackwatch ${certificate} --group monitoring

Older LXD and Incus grant all rights, or all rights in some projects (--restricted --projects NAME):

  lxc config trust add ${certificate} --name rackwatch
  incus config trust add-certificate ${certificate} --name rackwatch

`;

const TIMEOUT_MS = 5000;

/** Reads the SHA-256 fingerprint of the server's certificate from the TLS handshake. */
function readFingerprint(endpoint: string): Promise<string> {
  const { hostname, port } = new URL(endpoint);
  return new Promise((resolve, reject) => {
    const socket = connect({
      host: stripBrackets(hostname),
      port: Number(port || 443),
      rejectUnauthorized: false,
      timeout: TIMEOUT_MS,
    });
    const fail = (reason: string) => {
      socket.destroy();
      reject(new Error(`cannot reach ${endpoint}: ${reason}`));
    };
    socket.once('secureConnect', () => {
      const { fingerprint256 } = socket.getPeerX509Certificate() as X509Certificate;
      socket.destroy();
      resolve(normalizeFingerprint(fingerprint256));
    });
    socket.once('timeout', () => fail('timed out'));
    socket.once('error', (error) => fail(describeError(error)));
  });
}
