import * as z from 'zod';

/** The content of a token of `lxc config trust add`, `incus config trust add` or `lxc auth identity create`. */
export interface TrustToken {
  /** The whole token, which the server expects. */
  readonly text: string;
  /** SHA-256 of the server's certificate. */
  readonly fingerprint: string;
  /** `HOST:PORT` */
  readonly addresses: readonly string[];
  readonly expiresAtMs: number | undefined;
  /** Whether it belongs to a pending identity of LXD's fine-grained authorization. */
  readonly isForIdentity: boolean;
}

/** A JSON object in base64. The commands print a heading before it, which may have been copied too. */
const tokenPattern = /\beyJ[\w+/=-]{16,}/;

export const containsToken = (text: string): boolean => tokenPattern.test(text);

const contentSchema = z.object({
  client_name: z.string().optional(),
  server_name: z.string().optional(),
  fingerprint: z.string().regex(/^[0-9a-f]{64}$/),
  addresses: z.array(z.string()).max(256).nullable(),
  secret: z.string().min(1),
  expires_at: z.string().optional(),
  type: z.string().optional(),
});

export const newTokenHint =
  'create one with "lxc config trust add --name rackwatch" or "incus config trust add rackwatch"';

export const listenHint =
  'If the server does not listen on the network yet, run "lxc config set core.https_address=:8443" on it, or the same with incus.';

/** @throws an error that quotes nothing of the text */
export function parseToken(input: string): TrustToken {
  const [text = ''] = tokenPattern.exec(input) ?? [];
  const content = decode(text);
  if (!content) throw new Error(`this is not a trust token, or part of it is missing: ${newTokenHint}. ${listenHint}`);
  // The server would accept it, and rackwatch would use up the token of a new member.
  if (content.server_name !== undefined) throw new Error(`this token is for a new cluster member: ${newTokenHint}`);
  // Without an expiry, the date is in the year 1.
  const expiresAtMs = Date.parse(content.expires_at ?? '');
  return {
    text,
    fingerprint: content.fingerprint,
    addresses: (content.addresses ?? []).filter((address) => /^(\[[\da-f:.]+\]|[\w.-]+):\d{1,5}$/i.test(address)),
    expiresAtMs: expiresAtMs > 0 ? expiresAtMs : undefined,
    isForIdentity: Boolean(content.type),
  };
}

function decode(text: string) {
  try {
    return contentSchema.parse(JSON.parse(Buffer.from(text, 'base64').toString('utf8')));
  } catch {
    return undefined;
  }
}
