import { addressBits, canonicalAddress, parsePrefix } from '../model/routing/prefix.ts';
import type { Visit } from './context.ts';

/** As Cisco, HP, Windows and DHCP servers print them. Only the prefixes of LXD and Incus tell twelve digits from a serial number. */
const MAC_ADDRESS =
  /^(?:[\da-f]{4}[.-]){2}[\da-f]{4}$|^[\da-f]{6}-[\da-f]{6}$|^(?:[\da-f]{2}-){5}[\da-f]{2}$|^(?:00163e|10666a)[\da-f]{6}$/;

/** As BSD's tools print them, without leading zeros. */
const SHORT_MAC_ADDRESS = /^(?:[\da-f]{1,2}:){5}[\da-f]{1,2}$/;

/** The host in a URL, an SSH login, a sentence or a log line. A name needs a letter that the start of an IPv6 address can't have. */
const hostIn = (word: string): string =>
  (URL.parse(word)?.hostname || word)
    .replace(/(?<=.)[,;]$/, '')
    .replace(/^\w+@(?=[\w[])|^::ffff:(?=\d+\.)/, '')
    .replace(/(?<=^[\w.-]*[g-z][\w.-]*):\d+$/, '');

/** An address in the form in which the systems report it, without a port, a zone or the length of its network. */
function toReportedForm(word: string): string {
  if (MAC_ADDRESS.test(word)) return word.replaceAll(/\W/g, '').replaceAll(/..(?!$)/g, '$&:');
  if (SHORT_MAC_ADDRESS.test(word)) return word.replaceAll(/\b\w\b/g, '0$&');
  const [, ipv6, ipv4] = /^\[(.+)\](?::\d+)?$|^([\d.]+)[:#]\d+$/.exec(word) ?? [];
  const text = (ipv6 ?? ipv4 ?? word).replace(/%\w+$/, '');
  const [prefix, address] = [parsePrefix(text), canonicalAddress(text.replace(/\/\d+$/, ''))];
  if (!prefix || !address) return word;
  const isNetwork = prefix.length < addressBits[prefix.family] && prefix.text.startsWith(`${address}/`);
  return isNetwork ? prefix.text : address;
}

export const searchWords = ({ query }: Pick<Visit, 'query'>): readonly string[] =>
  (query.get('q') ?? '').toLowerCase().split(/\s+/).filter(Boolean).map(hostIn).map(toReportedForm);

/** IPv6 and MAC addresses, which contain many short names by chance. */
const HEXADECIMAL = /\b[\da-f]{1,4}:[\da-f]{0,4}:[\da-f:]*/g;

/** A short number after a word, as in `bay 3`, must be a whole number. Serial numbers have every digit. */
export function containsAll(text: string, words: readonly string[]): boolean {
  const lower = text.toLowerCase();
  return words.every((word, index) => {
    if (!lower.includes(word)) return false;
    const previous = words[index - 1];
    if (previous && /^\d{1,2}$/.test(word))
      return new RegExp(`(?:(?<!\\w|\\d\\.)|${RegExp.escape(previous)})${word}(?!\\w|\\.\\d)`).test(lower);
    return !/^[a-f]+$/.test(word) || lower.replaceAll(HEXADECIMAL, '').includes(word);
  });
}
