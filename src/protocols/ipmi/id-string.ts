import { isUtf8 } from 'node:buffer';

const BCD_PLUS = '0123456789 -.:,_';

/**
 * Decodes a string in a sensor data record or FRU inventory (IPMI 2.0 §43.15, Platform Management FRU 1.0 §13).
 * @param encoding top two bits of the type/length byte: 0 Unicode, 1 BCD plus, 2 packed 6-bit ASCII, 3 Latin-1 (many
 * boards send UTF-8 instead)
 */
export function decodeIdString(encoding: number, bytes: Buffer): string {
  if (encoding === 1) return sanitize([...bytes].map((byte) => bcd(byte >> 4) + bcd(byte & 0x0f)).join(''));
  if (encoding === 2) return sanitize(decodeSixBit(bytes));
  // The specification does not define an encoding for "Unicode". Boards use one or two bytes per character.
  const characters = encoding === 0 ? Buffer.from(bytes.filter((byte) => byte !== 0)) : bytes;
  return sanitize(characters.toString(isUtf8(characters) ? 'utf8' : 'latin1'));
}

const bcd = (nibble: number): string => BCD_PLUS[nibble] as string;

/** Six bits per character, starting at 20h, lowest bits first. */
function decodeSixBit(bytes: Buffer): string {
  let text = '';
  for (let bit = 0; bit + 6 <= bytes.length * 8; bit += 6) {
    const index = bit >> 3;
    const word = bytes.readUInt8(index) | ((bytes[index + 1] ?? 0) << 8);
    text += String.fromCharCode(0x20 + ((word >> (bit & 7)) & 0x3f));
  }
  return text;
}

/** Cuts the text at NUL, and removes control characters, because names are used as label values. */
const sanitize = (text: string): string => (text.split('\0')[0] as string).replaceAll(/\p{Cc}/gu, '').trim();

/** Decodes the name whose type/length byte is at `offset`. The name is cut off at the end of the record. */
export function decodeRecordName(record: Buffer, offset: number): string {
  const typeLength = record.readUInt8(offset);
  return decodeIdString(typeLength >> 6, record.subarray(offset + 1, offset + 1 + (typeLength & 0x1f)));
}
