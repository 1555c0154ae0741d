import { type Clock, toWall } from '../../../engine/clock.ts';
import { codeOf, SourceError } from '../../../engine/errors.ts';
import { merge } from '../../../engine/merge.ts';
import { type Emit, emitKnown, gauge, info } from '../../../engine/metric.ts';
import type { Collector, TargetSettings } from '../../../engine/source.ts';
import { findFirstToExpire } from '../../../protocols/dns/message.ts';
import { asGatewayName } from '../../../protocols/lxd/bridge-dns.ts';
import type { DnsFacts, ZoneSerial } from '../facts.ts';
import { type DnsClient, type DnsServer, isCorrect, type Reply } from '../server.ts';

const serverLabels = ['project', 'name', 'member', 'role'] as const;
/** A query is for a zone or a domain name, so only one of the labels `zone` and `domain` is set. */
const subjectLabels = [...serverLabels, 'zone', 'domain'] as const;

const serverGauge = (name: string, help: string) => gauge(name, { help, labels: serverLabels });
const subjectGauge = (name: string, help: string) => gauge(name, { help, labels: subjectLabels });

const up = serverGauge('dns_up', '1 if the server answers any query, even with an error.');
const serverInfo = info('dns_server_info', {
  help: 'Address and NSID of the server.',
  labels: [...serverLabels, 'address', 'nsid'],
});
const tcp = serverGauge('dns_tcp_up', '1 if the server responds over TCP, 0 if not.');
const recursion = serverGauge('dns_recursion_up', '1 if the resolver can resolve names that are not cached, 0 if not.');
const signatureExpiry = gauge('dns_zone_signature_expiry_timestamp_seconds', {
  help: 'Expiry of the signature of the SOA record, in seconds since the epoch.',
  labels: [...serverLabels, 'zone'],
});
const responseTime = subjectGauge('dns_response_seconds', 'Response time, as measured by a client.');
const responseCode = subjectGauge(
  'dns_response_code',
  'Response code (RFC 1035, RFC 6895): 0 NOERROR, 2 SERVFAIL, 3 NXDOMAIN, 5 REFUSED.',
);
const correct = subjectGauge('dns_answer_correct', '1 if the answer is as expected, 0 if it is wrong or missing.');
const unanswered = gauge('dns_unanswered', {
  help: '1 for a query without a response, with the reason.',
  labels: [...subjectLabels, 'reason'],
});
const serial = gauge('dns_zone_serial', {
  help: 'Serial of the zone on the server.',
  labels: [...serverLabels, 'zone'],
});

/** A missing response is a result, not an error of the collector. */
export const answers: Collector<DnsClient, DnsFacts, TargetSettings> = {
  name: 'answers',
  scope: 'server',
  help: 'Responses of each server for the configured zones and names.',
  metrics: [up, tcp, recursion, signatureExpiry, serverInfo, responseTime, responseCode, correct, unanswered, serial],
  async collect({ client, clock, config, emit, memory, signal }) {
    const { address, group, member, name, project, role } = client.server;
    if (address === '') throw new SourceError('not_found', `LXD reports no address for ${name}`);
    const [replies, capabilities, delegations] = await Promise.all([
      client.queryAll(signal),
      client.testCapabilities(signal, clock.monotonic(), config.timeout),
      client.readDelegations(signal, clock.monotonic()),
    ]);
    const responses = replies.flatMap(({ answer }) => answer ?? []);
    const isUp = responses.length > 0;
    const hasTimedOut = !isUp && replies.every(({ error }) => codeOf(error) === 'timeout');
    const nsid = responses.find((answer) => answer.nsid !== undefined)?.nsid;
    const labels = { project, name, member, role };
    emit(up, labels, isUp ? 1 : 0);
    emitKnown(emit, tcp, labels, capabilities.answersTcp);
    emitKnown(emit, recursion, labels, capabilities.resolvesUncached);
    if (isUp) emit(serverInfo, { ...labels, address, nsid: nsid ?? '' }, 1);
    for (const reply of replies) emitReply(reply, labels, emit);
    const serials = Array.from(
      client.recordSerials(replies, memory, clock),
      ([domain, zone]) => [domain, inWallTime(zone, clock)] as const,
    );
    const gatewayName = findGatewayName(client.server);
    return {
      server: {
        ...labels,
        group,
        ...(gatewayName && { gateway: { name: gatewayName, address } }),
        ...capabilities,
        hasAnswered: isUp,
        ...(hasTimedOut && { hasTimedOut }),
        ...(nsid === undefined ? {} : { nsid }),
      },
      serials: new Map(serials),
      signatures: new Map(
        replies.flatMap(({ answer, domain }) => {
          const signatures = [answer?.signature, delegations.get(domain)?.signature];
          const firstToExpire = findFirstToExpire(signatures.filter((signature) => signature !== undefined));
          return firstToExpire ? [[domain, firstToExpire] as const] : [];
        }),
      ),
      delegations: new Map([...delegations].map(([zone, { records }]) => [zone, records])),
      isCorrectByDomain: new Map(replies.map((reply) => [reply.domain, isCorrect(reply)])),
    };
  },
};

function findGatewayName({ project, role, subjects }: DnsServer): string | undefined {
  const [only, other] = subjects;
  return role === 'resolver' && project === '' && only && !other ? asGatewayName(only.domain) : undefined;
}

function emitReply(reply: Reply, server: Readonly<Record<(typeof serverLabels)[number], string>>, emit: Emit): void {
  const { answer, domain, error, kind } = reply;
  const labels = merge(server, kind === 'zone' ? { zone: domain, domain: '' } : { zone: '', domain });
  emit(correct, labels, isCorrect(reply) ? 1 : 0);
  if (!answer) {
    emit(unanswered, { ...labels, reason: codeOf(error) }, 1);
    return;
  }
  emit(responseTime, labels, answer.seconds);
  emit(responseCode, labels, answer.code);
  emitKnown(emit, serial, merge(server, { zone: domain }), answer.serial);
  emitKnown(emit, signatureExpiry, merge(server, { zone: domain }), answer.signature?.until);
}

const inWallTime = (zone: ZoneSerial, clock: Clock): ZoneSerial => ({
  ...zone,
  sinceMs: toWall(clock, zone.sinceMs),
  ...(zone.earlier && { earlier: zone.earlier.map((version) => inWallTime(version, clock)) }),
});
