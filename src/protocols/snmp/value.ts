import ipaddr from 'ipaddr.js';
import snmp, { type Varbind } from 'net-snmp';

/** Octet strings are not decoded, because their meaning depends on the column. Object identifiers are strings. */
export type SnmpValue = number | bigint | Buffer | string;

/** Compares object identifiers and row indexes numerically, which is the order of an SNMP walk. */
export const { compare: compareOids } = new Intl.Collator('en', { numeric: true });

/** Returns undefined if the agent reports that the value does not exist. */
export function readValue({ type, value }: Varbind): SnmpValue | undefined {
  const { Counter64, EndOfMibView, NoSuchInstance, NoSuchObject } = snmp.ObjectType;
  if (type === NoSuchObject || type === NoSuchInstance || type === EndOfMibView) return undefined;
  if (type === Counter64 && Buffer.isBuffer(value)) return toBigInt(value);
  return typeof value === 'number' || typeof value === 'string' || Buffer.isBuffer(value) ? value : undefined;
}

/** Big-endian, one to nine bytes: BER omits leading zero bytes, but prepends one if the highest bit is set. */
function toBigInt(bytes: Buffer): bigint {
  return bytes.reduce((sum, byte) => (sum << 8n) | BigInt(byte), 0n);
}

export function toNumber(value: SnmpValue | undefined): number | undefined {
  return typeof value === 'number' || typeof value === 'bigint' ? Number(value) : undefined;
}

const utf8 = new TextDecoder('utf-8', { fatal: true });

/** Decodes free text, such as a port description, from UTF-8 or Latin-1, and removes padding. */
export function toText(value: SnmpValue | undefined): string {
  if (typeof value === 'string') return value;
  if (!Buffer.isBuffer(value)) return '';
  return decode(value)
    .replace(/[\0\s]+$/, '')
    .trimStart();
}

function decode(bytes: Buffer): string {
  try {
    return utf8.decode(bytes);
  } catch {
    return bytes.toString('latin1');
  }
}

/** Formats as `0c:c4:7a:00:00:11`. Some agents return text, with or without separators and leading zeros. */
export function toMac(value: SnmpValue | undefined): string {
  if (!Buffer.isBuffer(value)) return '';
  const text = value.toString('latin1').trim().toLowerCase();
  const isText = /^([\da-f]{1,2}[:-]){5}[\da-f]{1,2}$|^([\da-f]{4}[.-]?){2}[\da-f]{4}$/.test(text);
  const padded = text.replaceAll(/(?<![\da-f])[\da-f](?![\da-f])/g, '0$&');
  const digits = isText ? padded.replaceAll(/[:.-]/g, '') : value.toString('hex');
  return digits.replaceAll(/(..)(?=.)/g, '$1:');
}

// IANAAddressFamilyNumbers.
const [IPV4, IPV6] = [1, 2];

/** Decodes an IP address that is prefixed with one byte for its family. Some agents return the address as text. */
export function toAddress(value: SnmpValue | undefined): string {
  if (!Buffer.isBuffer(value)) return '';
  const [family, ...bytes] = value;
  const isBinary = (family === IPV4 && bytes.length === 4) || (family === IPV6 && bytes.length === 16);
  return isBinary ? ipaddr.fromByteArray(bytes).toString() : toText(value);
}
