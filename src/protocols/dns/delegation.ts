import { createHash } from 'node:crypto';
import type { DnskeyData, DsData } from 'dns-packet';

/** Hash algorithm of each DS digest type. https://www.iana.org/assignments/ds-rr-types */
const hashAlgorithms: ReadonlyMap<number, string> = new Map([
  [1, 'sha1'],
  [2, 'sha256'],
  [4, 'sha384'],
]);
const SHA1 = 1;

/** Formats a DS record as in a zone file: `60485 5 1 2bb183af…`. */
const formatRecord = ({ algorithm, digest, digestType, keyTag }: DsData): string =>
  `${keyTag} ${algorithm} ${digestType} ${digest.toString('hex')}`;

/**
 * Selects the DS records that validating resolvers use. They ignore unknown digest types, and SHA-1 if a stronger
 * digest exists. An empty result means an unsigned zone. https://www.rfc-editor.org/rfc/rfc4509#section-3
 */
export function selectDsRecords(records: readonly DsData[]): readonly string[] {
  const supported = records.filter(({ digestType }) => hashAlgorithms.has(digestType));
  const strong = supported.filter(({ digestType }) => digestType !== SHA1);
  return (strong.length > 0 ? strong : supported).map(formatRecord);
}

/** Computes one DS record per digest type for a key. https://www.rfc-editor.org/rfc/rfc4034#section-5.1.4 */
export function computeDsRecords(zone: string, { algorithm, flags, key }: DnskeyData): readonly string[] {
  const data = Buffer.concat([Buffer.of(flags >> 8, flags & 0xff, 3, algorithm), key]);
  const keyTag = computeKeyTag(data);
  return [...hashAlgorithms].map(([digestType, hash]) => {
    const digest = createHash(hash).update(encodeName(zone)).update(data).digest();
    return formatRecord({ keyTag, algorithm, digestType, digest });
  });
}

const encodeName = (zone: string): Buffer => {
  const labels = zone.toLowerCase().split('.').filter(Boolean);
  return Buffer.concat([...labels.flatMap((label) => [Buffer.of(label.length), Buffer.from(label)]), Buffer.of(0)]);
};

/** https://www.rfc-editor.org/rfc/rfc4034#appendix-B */
function computeKeyTag(data: Buffer): number {
  const sum = data.reduce((total, byte, index) => total + (index % 2 === 0 ? byte << 8 : byte), 0);
  return (sum + (sum >> 16)) & 0xffff;
}
