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
  /** Whether this is the pending key of a token, and the configuration may still name another one. */
  readonly isNew?: boolean;
}

export const MAX_BODY_BYTES = 64 * 1024 * 1024;

/** The identity, and how to verify the server. */
export const connectionOf = ({ caFile, certificate, fingerprint, keyFile, serverName }: LxdAccess) => ({
  identity: certificate && keyFile ? readIdentity(certificate, keyFile) : undefined,
  pin: fingerprint,
  ca: caFile && readText(caFile),
  serverName,
});

export const connectTo = (access: LxdAccess): LxdCluster =>
  new LxdCluster({ ...connectionOf(access), endpoints: [access.endpoint], maxBodyBytes: MAX_BODY_BYTES });
