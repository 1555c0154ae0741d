import { LxdCluster } from '../../protocols/lxd/cluster.ts';
import { readIdentity } from '../../protocols/tls/identity.ts';

export interface LxdAccess {
  readonly endpoint: string;
  readonly certificate?: string;
  readonly keyFile?: string;
  /** SHA-256 of the server's certificate. */
  readonly fingerprint?: string;
  /** Whether this run has created the key with a token. */
  readonly isNew?: boolean;
}

export const MAX_BODY_BYTES = 64 * 1024 * 1024;

export const connectTo = ({ certificate, endpoint, fingerprint, keyFile }: LxdAccess): LxdCluster =>
  new LxdCluster({
    endpoints: [endpoint],
    identity: certificate && keyFile ? readIdentity(certificate, keyFile) : undefined,
    pin: fingerprint,
    maxBodyBytes: MAX_BODY_BYTES,
  });
