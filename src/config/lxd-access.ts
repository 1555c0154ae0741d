import * as z from 'zod';
import { LxdCluster } from '../protocols/lxd/cluster.ts';
import {
  type AccessConfig,
  identityKeys,
  loadHttpOptions,
  serverNameKey,
  serverTrustKeys,
  tokenKeys,
} from './http-access.ts';
import { hasValidPort, invalidPortMessage } from './port.ts';
import { withoutLogin } from './web-url.ts';

const endpoint = z
  .string()
  .regex(/^(https:\/\/[^\s/]+\/?|unix:\/\/\/\S+)$/, 'not an endpoint: https://HOST:PORT or unix:///PATH/unix.socket')
  .refine(hasValidPort, invalidPortMessage)
  .transform((url) => withoutLogin(url).replace(/\/$/, ''))
  .describe('https://HOST:PORT, or unix:///PATH for the socket of a member on this host.');

export const lxdAccessKeys = {
  endpoints: z
    .array(endpoint)
    .min(1)
    .describe(
      'Members that rackwatch asks for the list of all members. One is enough; with several, discovery still works if one is down.',
    ),
  certificate: identityKeys.certificate.describe(
    'Client certificate (PEM) that the cluster trusts. Not needed for a unix socket.',
  ),
  key_file: identityKeys.key_file,
  ...tokenKeys,
  ca_file: serverTrustKeys.ca_file,
  server_name: serverNameKey.describe(
    'Name that the certificate of every member must have, instead of its address: `acme.domain`. Also sent as SNI.',
  ),
  server_certificate: serverTrustKeys.server_certificate.describe(
    'Pinned certificate (PEM) of the cluster: cluster.crt of any member.',
  ),
  server_fingerprint: serverTrustKeys.server_fingerprint.describe(
    "SHA-256 fingerprint of the cluster's certificate, instead of the file.",
  ),
};

type LxdAccess = AccessConfig & { readonly endpoints?: readonly string[] | undefined };

/** Whether LXD can authenticate us by certificate, token or unix socket. Otherwise it returns almost nothing. */
export const hasCredentials = ({ certificate, endpoints = [], token, token_file }: LxdAccess): boolean =>
  (certificate ?? token ?? token_file) !== undefined || endpoints.every((url) => url.startsWith('unix:'));

/** Maximum size of one response: a list of members or instances, or the output of a program. */
const MAX_BODY_BYTES = 16 * 2 ** 20;

/** Creates a client that finds instances or runs commands in them. @throws if a certificate cannot be read */
export const openCluster = (access: LxdAccess, maxBodyBytes = MAX_BODY_BYTES): LxdCluster =>
  new LxdCluster({ ...loadHttpOptions(access), endpoints: access.endpoints ?? [], maxBodyBytes });
