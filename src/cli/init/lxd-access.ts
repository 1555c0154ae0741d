import { LxdCluster } from '../../protocols/lxd/cluster.ts';
import { readText } from '../../protocols/text-file.ts';
import { readIdentity } from '../../protocols/tls/identity.ts';

export interface LxdAccess {
  readonly endpoint: string;
  readonly certificate?: string;
  readonly keyFile?: string;
  /** SHA-256 of the server's certificate. */
  readonly fingerprint?: string | undefined;
  /** Without a fingerprint, these verify the server. */
  readonly serverName?: string | undefined;
  readonly caFile?: string | undefined;
  /** Whether the key was created with a token, and the configuration may still name another one. */
  readonly isNew?: boolean;
}

export const MAX_BODY_BYTES = 64 * 1024 * 1024;

export const connectTo = ({ caFile, certificate, endpoint, fingerprint, keyFile, serverName }: LxdAccess): LxdCluster =>
  new LxdCluster({
    endpoints: [endpoint],
    identity: certificate && keyFile ? readIdentity(certificate, keyFile) : undefined,
    pin: fingerprint,
    ca: caFile && readText(caFile),
    serverName,
    maxBodyBytes: MAX_BODY_BYTES,
  });
