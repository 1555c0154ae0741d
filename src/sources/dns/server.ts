import { randomBytes } from 'node:crypto';
import type { Clock, MonotonicMs } from '../../engine/clock.ts';
import type { Memory } from '../../engine/memory.ts';
import { askDns, askDnsByTcp, type TimedAnswer } from '../../protocols/dns/ask.ts';
import type { DnsQuestion, SignatureValidity } from '../../protocols/dns/message.ts';
import { withTimeout } from '../../protocols/with-timeout.ts';
import type { AuthoritativeGroup, ResolverGroup } from './config.ts';
import { newerBy, type ServerFacts, type ServerRole, type ZoneSerial, type ZoneVersion } from './facts.ts';
import { recallSerials, rememberSerials } from './stored-serials.ts';

/** A zone or name to query. `kind` determines the expected response: SERVFAIL for `bogus` (an invalid signature). */
export interface Subject {
  readonly domain: string;
  readonly kind: 'zone' | 'name' | 'bogus';
}

export interface DnsServer {
  readonly project: string;
  readonly name: string;
  readonly member: string;
  readonly role: ServerRole;
  readonly group: string;
  /** Empty until LXD reports an address for the instance. */
  readonly address: string;
  readonly port: number;
  readonly subjects: readonly Subject[];
  /** Zones whose DS records in the parent zone are compared with their DNSKEYs. Empty if no resolver is configured. */
  readonly delegatedZones: readonly string[];
}

export interface Reply extends Subject {
  readonly answer?: TimedAnswer;
  readonly error?: unknown;
}

interface Delegation {
  /** DS records from the parent zone (resolver), or computed from the server's keys (authoritative server). */
  readonly records: readonly string[];
  /** Signature of the DNSKEY records. It uses a separate key, so it can expire before the zone's other signatures. */
  readonly signature: SignatureValidity | undefined;
}

type Capabilities = Pick<ServerFacts, 'answersTcp' | 'resolvesUncached'>;

/** How long delegations and successful tests of TCP and recursion are cached. Failures are retried in each cycle. */
const CACHE_MS = 60_000;
/** How long earlier serials are kept. Longer than it takes to transfer a new version of a zone to all servers. */
const HISTORY_MS = 10 * 60_000;

/** Queries one server and keeps the history of its serials. */
export class DnsClient {
  readonly server: DnsServer;
  #serials: Map<string, ZoneSerial> | undefined;
  readonly #delegations = new Map<string, Delegation & { readonly readAtMs: number }>();
  #lastTest: { readonly capabilities: Capabilities; readonly testedAtMs: number } | undefined;

  constructor(server: DnsServer) {
    this.server = server;
  }

  /** Sends all queries concurrently. Never rejects: errors are part of the result. */
  queryAll(signal: AbortSignal): Promise<readonly Reply[]> {
    return Promise.all(
      this.server.subjects.map(async (subject) => {
        try {
          return { ...subject, answer: await this.#query(subject, signal) };
        } catch (error) {
          return { ...subject, error };
        }
      }),
    );
  }

  /** Tries other types if a name has no A record, such as an IPv6-only host, a service, or a name in a reverse zone. */
  async #query(subject: Subject, signal: AbortSignal): Promise<TimedAnswer> {
    const question = questionOf(subject);
    const answer = await askDns(this.server, question, signal);
    if (subject.kind !== 'name') return answer;
    for (const type of ['AAAA', 'MX', 'SRV', 'PTR'] as const) {
      if (answer.code !== NOERROR || answer.recordCount > 0) return answer;
      const otherAnswer = await askDns(this.server, { ...question, type }, signal);
      if (otherAnswer.recordCount > 0) return otherAnswer;
    }
    return answer;
  }

  /** Tests TCP and recursion. Never rejects. @param timeoutMs of the cycle */
  async testCapabilities(signal: AbortSignal, nowMs: MonotonicMs, timeoutMs: number): Promise<Capabilities> {
    if (this.#lastTest && isFresh(this.#lastTest.testedAtMs, nowMs)) return this.#lastTest.capabilities;
    // If both attempts by TCP outlasted a short cycle, the answers by UDP would be lost too.
    const tcpSignal = withTimeout(signal, 0.9 * timeoutMs);
    const [answersTcp, resolvesUncached] = await Promise.all([this.#testTcp(tcpSignal), this.#testRecursion(signal)]);
    const capabilities = { answersTcp, ...(resolvesUncached === undefined ? {} : { resolvesUncached }) };
    this.#lastTest = answersTcp && resolvesUncached !== false ? { capabilities, testedAtMs: nowMs } : undefined;
    return capabilities;
  }

  async #testTcp(signal: AbortSignal): Promise<boolean> {
    const [subject] = this.server.subjects;
    if (!subject) return true;
    // Disables EDNS because some servers ignore it, and recursion because upstream servers may be slow.
    const question = { ...questionOf(subject), edns: false, recurse: false };
    return askDnsByTcp(this.server, question, signal).then(
      () => true,
      () => false,
    );
  }

  async #testRecursion(signal: AbortSignal): Promise<boolean | undefined> {
    if (this.server.role !== 'resolver') return undefined;
    const names = this.server.subjects.filter(({ kind }) => kind === 'name');
    const results = await Promise.all(names.map((subject) => this.#resolvesSubdomain(subject, signal)));
    return results.includes(true) || (results.includes(false) ? false : undefined);
  }

  /**
   * Queries a random subdomain of a configured name, so that the answer is not in the cache. NXDOMAIN is a success.
   * Returns undefined if the resolver refuses the query but is authoritative for the configured name, like dnsmasq for
   * its hosts. Such a resolver may have no upstream server on purpose.
   */
  async #resolvesSubdomain(subject: Subject, signal: AbortSignal): Promise<boolean | undefined> {
    const name = `${randomBytes(6).toString('hex')}.${subject.domain}`;
    const { code } = await askDns(this.server, { name, type: 'A', recurse: true }, signal).catch(() => noAnswer);
    if (code !== SERVFAIL && code !== REFUSED) return true;
    const isLocalName = code === REFUSED && (await this.#query(subject, signal).catch(() => noAnswer)).authoritative;
    return isLocalName ? undefined : false;
  }

  /** Returns the DS records of signed zones, by zone name. Never rejects. */
  async readDelegations(signal: AbortSignal, nowMs: MonotonicMs): Promise<ReadonlyMap<string, Delegation>> {
    const recurse = this.server.role === 'resolver';
    const delegations = await Promise.all(
      this.server.delegatedZones.map(async (name) => {
        const cached = this.#delegations.get(name);
        if (cached && isFresh(cached.readAtMs, nowMs)) return [[name, cached] as const];
        const question = { name, type: recurse ? 'DS' : 'DNSKEY', recurse } as const;
        const {
          code,
          dsRecords: records,
          signature,
        } = await askDns(this.server, question, signal).catch(() => noAnswer);
        if (!records || !(code === NOERROR || (recurse && code === NXDOMAIN))) return [];
        const delegation = { records, signature, readAtMs: nowMs };
        this.#delegations.set(name, delegation);
        return [[name, delegation] as const];
      }),
    );
    return new Map(delegations.flat());
  }

  /** Adds the current serials to the histories of their zones, whose times are monotonic. */
  recordSerials(replies: readonly Reply[], memory: Memory, clock: Clock): ReadonlyMap<string, ZoneSerial> {
    this.#serials ??= recallSerials(memory, clock);
    const answered = new Map<string, ZoneSerial>();
    for (const { answer, domain } of replies) {
      if (answer?.serial === undefined) continue;
      const current = { serial: answer.serial, sinceMs: clock.monotonic() };
      const previous = this.#serials.get(domain) ?? current;
      const zone = previous.serial === current.serial ? previous : addHistory(current, previous);
      this.#serials.set(domain, zone);
      answered.set(domain, { ...zone, primary: answer.primary });
    }
    rememberSerials(memory, this.#serials, clock);
    return answered;
  }
}

const isFresh = (timeMs: number, nowMs: MonotonicMs): boolean => nowMs - timeMs < CACHE_MS;

function addHistory(current: ZoneVersion, { earlier = [], decreasedFrom, ...previous }: ZoneSerial): ZoneSerial {
  const highestSerial = decreasedFrom ?? previous.serial;
  if (newerBy(highestSerial, current.serial) > 0) return { ...current, decreasedFrom: highestSerial };
  const versions = [...earlier, previous];
  // Also keeps the version that was being served HISTORY_MS ago.
  const oldestIndex = versions.findLastIndex(({ sinceMs }) => sinceMs <= current.sinceMs - HISTORY_MS);
  return { ...current, earlier: versions.slice(Math.max(0, oldestIndex)) };
}

const questionOf = ({ domain: name, kind }: Subject): DnsQuestion =>
  kind === 'zone' ? { name, type: 'SOA', recurse: false } : { name, type: 'A', recurse: true };

const NOERROR = 0;
/** https://www.rfc-editor.org/rfc/rfc4035#section-5.5 */
const SERVFAIL = 2;
const NXDOMAIN = 3;
const REFUSED = 5;
const noAnswer: Pick<TimedAnswer, 'authoritative' | 'code' | 'dsRecords' | 'signature'> = {
  authoritative: false,
  code: SERVFAIL,
};

export function isCorrect({ answer, kind }: Reply): boolean {
  if (!answer) return false;
  if (kind === 'bogus') return answer.code === SERVFAIL;
  if (answer.code !== NOERROR) return false;
  return kind === 'zone' ? answer.authoritative && answer.serial !== undefined : answer.recordCount > 0;
}

export const zoneSubjects = ({ zones }: AuthoritativeGroup): readonly Subject[] =>
  zones.map((domain) => ({ domain, kind: 'zone' }));

export const nameSubjects = ({ bogus_names, names }: ResolverGroup): readonly Subject[] => [
  ...names.map((domain) => ({ domain, kind: 'name' as const })),
  ...bogus_names.map((domain) => ({ domain, kind: 'bogus' as const })),
];
