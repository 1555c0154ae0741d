import { randomInt } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { connect, isIPv6 } from 'node:net';
import { raceAbort } from '../../engine/abort.ts';
import { waitAtMost } from '../../engine/clock.ts';
import { codeOf, SourceError } from '../../engine/errors.ts';
import { runWithTimeout } from '../with-timeout.ts';
import { type DnsQuestion, type DnsResponse, decodeResponse, encodeQuestion } from './message.ts';

export interface DnsAddress {
  readonly address: string;
  readonly port: number;
}

export interface TimedAnswer extends DnsResponse {
  /** Response time, measured from sending the datagram or from opening the TCP connection. */
  readonly seconds: number;
}

/** Timeout of one attempt over UDP or TCP, similar to that of resolvers. */
const TIMEOUT_MS = 1500;

/**
 * Response codes of servers that do not support EDNS: FORMERR, SERVFAIL, NOTIMP and BADVERS.
 * https://www.rfc-editor.org/rfc/rfc2671#section-5.3
 */
const noEdnsCodes: readonly number[] = [1, 2, 4, 16];

/**
 * Sends a query over UDP, and over TCP if the response is truncated. Like resolvers, it repeats the query without EDNS
 * if the server does not support it.
 * @throws SourceError `timeout` or `protocol`, or a socket error such as ECONNREFUSED
 */
export async function askDns(
  server: DnsAddress,
  question: DnsQuestion,
  signal: AbortSignal,
  ask = askByUdpFirst,
): Promise<TimedAnswer> {
  const answer = await ask(server, question, signal);
  return noEdnsCodes.includes(answer.code) ? ask(server, { ...question, edns: false }, signal) : answer;
}

/**
 * Uses only TCP, which every server must support, and tries a second connection after any failure.
 * https://www.rfc-editor.org/rfc/rfc7766#section-5
 */
export const askDnsByTcp = (server: DnsAddress, question: DnsQuestion, signal: AbortSignal): Promise<TimedAnswer> =>
  askDns(server, question, signal, (...query) => askByTcp(...query).catch(() => askByTcp(...query)));

async function askByUdpFirst(server: DnsAddress, question: DnsQuestion, signal: AbortSignal): Promise<TimedAnswer> {
  const ask = async (variant: DnsQuestion) => {
    const answer = await askByUdp(server, variant, signal);
    if (answer !== 'truncated') return answer;
    return askByTcp(server, variant, signal).catch((error: unknown) => {
      // After a timeout, the whole query is repeated below. A further attempt here would double the wait.
      if (codeOf(error) === 'timeout') throw error;
      return askByTcp(server, variant, signal);
    });
  };
  try {
    return await ask(question);
  } catch (error) {
    const isTimeout = error instanceof SourceError && error.code === 'timeout';
    if (!isTimeout || signal.aborted) throw error;
  }
  // Some servers and firewalls drop queries with EDNS.
  return Promise.any([ask(question), ask({ ...question, edns: false })]).catch(({ errors }: AggregateError) => {
    throw errors[0];
  });
}

/** The socket is connected, so the kernel drops datagrams from other hosts and reports closed ports at once. */
function askByUdp(
  { address, port }: DnsAddress,
  question: DnsQuestion,
  signal: AbortSignal,
): Promise<TimedAnswer | 'truncated'> {
  if (signal.aborted) return Promise.reject(timeoutError());
  const id = randomInt(0x1_0000);
  const bytes = encodeQuestion(id, question);
  const socket = createSocket(isIPv6(address) ? 'udp6' : 'udp4');
  let decodeError: unknown;
  let sentAt = 0;
  const response = new Promise<TimedAnswer | 'truncated'>((resolve, reject) => {
    // This listener stays, because a late error without one would end the process.
    socket.on('error', reject);
    socket.on('connect', () => {
      sentAt = performance.now();
      socket.send(bytes);
    });
    socket.on('message', (message) => {
      try {
        const answer = decodeResponse(message, id, question);
        if (answer) resolve(answer === 'truncated' ? answer : withDuration(sentAt, answer));
      } catch (error) {
        // The invalid datagram may be forged, so keep waiting for the real response.
        decodeError = error;
      }
    });
    socket.connect(port, address);
  });
  const failure = () => decodeError ?? timeoutError();
  return raceAbort(waitAtMost(response, TIMEOUT_MS), signal, failure)
    .then((answer) => answer ?? Promise.reject(failure()))
    .finally(() => socket.close());
}

const askByTcp = (server: DnsAddress, question: DnsQuestion, signal: AbortSignal): Promise<TimedAnswer> =>
  runWithTimeout(signal, TIMEOUT_MS, (deadline) => exchangeByTcp(server, question, deadline));

/** Over TCP, each message has a two-byte length prefix. https://www.rfc-editor.org/rfc/rfc1035#section-4.2.2 */
async function exchangeByTcp(
  { address, port }: DnsAddress,
  question: DnsQuestion,
  deadline: AbortSignal,
): Promise<TimedAnswer> {
  // For an aborted signal, Node would open a connection and never close it.
  if (deadline.aborted) throw timeoutError();
  const id = randomInt(0x1_0000);
  const bytes = encodeQuestion(id, question);
  const length = Buffer.alloc(2);
  length.writeUInt16BE(bytes.length);
  const sentAt = performance.now();
  const socket = connect({ host: address, port, signal: deadline });
  socket.write(Buffer.concat([length, bytes]));
  let received = Buffer.alloc(0);
  try {
    for await (const chunk of socket) {
      received = Buffer.concat([received, chunk]);
      if (received.length < 2 || received.length < 2 + received.readUInt16BE(0)) continue;
      const answer = decodeResponse(received.subarray(2, 2 + received.readUInt16BE(0)), id, question);
      if (answer && answer !== 'truncated') return withDuration(sentAt, answer);
      throw new SourceError('protocol', 'the TCP response is truncated or for another query');
    }
  } catch (error) {
    throw deadline.aborted ? timeoutError() : error;
  }
  throw new SourceError('protocol', 'the connection was closed without a response');
}

const withDuration = (sentAt: number, answer: DnsResponse): TimedAnswer => ({
  seconds: (performance.now() - sentAt) / 1000,
  ...answer,
});

const timeoutError = (): SourceError => new SourceError('timeout', 'timed out');
