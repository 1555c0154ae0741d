import { createHash } from 'node:crypto';

/**
 * Identifies the files of a program: `rackwatch-digest-CLUSTER-FILES[-SECRETS]`. Prometheus has it as an annotation of
 * Watchdog, and Alertmanager as the name of an empty receiver.
 */
export interface Digest {
  /** One Alertmanager can serve several clusters. */
  readonly cluster: string;
  /** Of the files, with a placeholder for each secret. */
  readonly files: string;
  /** Undefined without secrets, and if they or their key cannot be read. */
  readonly secrets?: string | undefined;
}

export const PART_LENGTH = 12;

const pattern = /rackwatch-digest-([\da-f]{12})-([\da-f]{12})(?:-([\da-f]{12}))?/g;

export const hashOf = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, PART_LENGTH);

export const formatDigest = ({ cluster, files, secrets }: Digest): string =>
  ['rackwatch-digest', cluster, files, secrets].filter(Boolean).join('-');

export const findDigests = (text: string): readonly Digest[] =>
  [...text.matchAll(pattern)].map(([, cluster = '', files = '', secrets]) => ({ cluster, files, secrets }));

export const withoutDigests = (text: string): string => text.replaceAll(pattern, '');

export const isSameDigest = (a: Digest, b: Digest): boolean =>
  a.cluster === b.cluster && a.files === b.files && (!a.secrets || !b.secrets || a.secrets === b.secrets);
