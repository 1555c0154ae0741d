import { type Answer, type DecodedPacket, decode, encode, type OptAnswer, RECURSION_DESIRED } from 'dns-packet';
import { SourceError } from '../../engine/errors.ts';
import { computeDsRecords, selectDsRecords } from './delegation.ts';

export interface DnsQuestion {
  readonly name: string;
  readonly type: 'SOA' | 'A' | 'AAAA' | 'MX' | 'SRV' | 'PTR' | 'DNSKEY' | 'DS';
  /** Sets the RD flag: true for resolvers, which refuse queries without it, and false for authoritative servers. */
  readonly recurse: boolean;
  readonly edns?: boolean;
}

/** Validity period of a signature, in seconds since the epoch. */
export interface SignatureValidity {
  readonly from: number;
  readonly until: number;
}

export interface DnsResponse {
  /**
   * 0 NOERROR, 2 SERVFAIL, 3 NXDOMAIN, 5 REFUSED, 16 BADVERS. The lower four bits are from the header, the upper eight
   * from EDNS. https://www.rfc-editor.org/rfc/rfc6891#section-6.1.3
   */
  readonly code: number;
  readonly authoritative: boolean;
  /** Number of records of the requested type. */
  readonly recordCount: number;
  /** Serial number in the SOA record of the queried name. */
  readonly serial?: number;
  /** Name of the primary server, from the same record. */
  readonly primary?: string;
  /** Validity period of the SOA or DNSKEY signature that expires first. Absent if the zone is not signed. */
  readonly signature?: SignatureValidity;
  /** DS records as text. A DS query returns them from the parent zone. For DNSKEY, they are computed from the keys. */
  readonly dsRecords?: readonly string[];
  /** Identifier of the server (RFC 5001). */
  readonly nsid?: string;
}

/** Maximum UDP payload that avoids fragmentation. https://www.dnsflagday.net/2020/ */
const MAX_UDP_PAYLOAD_BYTES = 1232;
/** Cast, because the types of dns-packet lack this EDNS option code. https://www.rfc-editor.org/rfc/rfc5001 */
const NSID = 3 as number as OptAnswer['options'][number]['code'];
const MAX_NSID_LENGTH = 64;
/** https://www.rfc-editor.org/rfc/rfc3225#section-3 */
const DNSSEC_OK = 0x8000;

export const encodeQuestion = (id: number, { edns = true, name, recurse, type }: DnsQuestion): Buffer =>
  encode({
    type: 'query',
    id,
    flags: recurse ? RECURSION_DESIRED : 0,
    questions: [{ type, name, class: 'IN' }],
    additionals: edns ? [createOptRecord(signedTypes.includes(type))] : [],
  });

/** Record types for which signatures are requested. */
const signedTypes: readonly DnsQuestion['type'][] = ['SOA', 'DNSKEY'];

const createOptRecord = (requestSignatures: boolean): OptAnswer => ({
  type: 'OPT',
  name: '.',
  udpPayloadSize: MAX_UDP_PAYLOAD_BYTES,
  extendedRcode: 0,
  ednsVersion: 0,
  flags: requestSignatures ? DNSSEC_OK : 0,
  flag_do: requestSignatures,
  options: [{ code: NSID, data: Buffer.alloc(0) } as OptAnswer['options'][number]],
});

/**
 * Returns `truncated` if the query must be repeated over TCP. Returns undefined if the message does not match the query
 * and may therefore be forged.
 * @throws SourceError `protocol` if the message is invalid
 */
export function decodeResponse(
  bytes: Buffer,
  id: number,
  question: DnsQuestion,
): DnsResponse | 'truncated' | undefined {
  let message: DecodedPacket;
  try {
    message = decode(bytes);
  } catch (error) {
    throw new SourceError('protocol', 'the response is not a DNS message', { cause: error });
  }
  if (decode.bytes > bytes.length) throw new SourceError('protocol', 'the response ends in the middle of a record');
  if (message.type !== 'response' || message.id !== id || !matchesQuestion(message, question)) return undefined;
  if (message.flag_tc) return 'truncated';
  const records = (message.answers ?? []).filter(({ type }) => type === question.type);
  const soa = records.find((record) => record.type === 'SOA' && isSameName(record.name, question.name));
  const optRecord = message.additionals?.find((record): record is OptAnswer => record.type === 'OPT');
  const nsid = readNsid(optRecord);
  const signature = readSignature(message, question);
  const dsRecords = readDsRecords(question, records);
  return {
    code: ((optRecord?.extendedRcode ?? 0) << 4) | ((message.flags ?? 0) & 0xf),
    authoritative: message.flag_aa,
    recordCount: records.length,
    ...(soa?.type === 'SOA' && soa.data.serial !== undefined
      ? { serial: soa.data.serial, primary: normalizeName(soa.data.mname) }
      : {}),
    ...(signature ? { signature } : {}),
    ...(dsRecords ? { dsRecords } : {}),
    ...(nsid === undefined ? {} : { nsid }),
  };
}

function readDsRecords({ name, type }: DnsQuestion, answers: readonly Answer[]): readonly string[] | undefined {
  if (type === 'DS') return selectDsRecords(answers.flatMap((record) => (record.type === 'DS' ? [record.data] : [])));
  if (type !== 'DNSKEY') return undefined;
  return answers.flatMap((record) => (record.type === 'DNSKEY' ? computeDsRecords(name, record.data) : []));
}

function readSignature({ answers = [] }: DecodedPacket, { type }: DnsQuestion): SignatureValidity | undefined {
  const signatures = answers.flatMap((record) =>
    record.type === 'RRSIG' && record.data.typeCovered === type
      ? [{ from: record.data.inception, until: record.data.expiration }]
      : [],
  );
  return findFirstToExpire(signatures);
}

export const findFirstToExpire = (signatures: readonly SignatureValidity[]): SignatureValidity | undefined =>
  signatures.toSorted((a, b) => a.until - b.until)[0];

/** Servers that cannot parse the question may omit it in the response. */
function matchesQuestion({ questions = [] }: DecodedPacket, { name, type }: DnsQuestion): boolean {
  const [echoedQuestion] = questions;
  return echoedQuestion === undefined || (echoedQuestion.type === type && isSameName(echoedQuestion.name, name));
}

const isSameName = (a: string, b: string): boolean => normalizeName(a) === normalizeName(b);
const normalizeName = (name: string): string => name.toLowerCase().replace(/\.$/, '');

/** Returns the NSID as text if it is printable, as on most servers, and otherwise in hexadecimal. */
function readNsid(opt: OptAnswer | undefined): string | undefined {
  const data = opt?.options.find(({ code }) => code === NSID)?.data;
  if (!data || data.length === 0) return undefined;
  const isText = data.every((byte) => byte >= 0x20 && byte < 0x7f);
  return (isText ? data.toString('latin1') : data.toString('hex')).slice(0, MAX_NSID_LENGTH);
}
