import { type StatisticFamily, statisticFamily } from '../../config/service-statistics.ts';

/** Uses the same metric names as letsencrypt/unbound_exporter. */
const family = (name: string, ...rest: [statistic: string, help: string, label?: string, type?: 'untyped']) =>
  statisticFamily(`unbound_${name}`, ...rest);

const perThread = (name: string, statistic: string, help: string) =>
  family(name, `thread*.${statistic}`, help, 'thread');

/** https://nlnetlabs.nl/documentation/unbound/unbound-control/#statistic-counters */
export const families: readonly StatisticFamily[] = [
  perThread('queries_total', 'num.queries', 'Queries from clients.'),
  // Since unbound 1.23, these queries are not included in requestlist.exceeded.
  perThread('queries_discard_timeout_total', 'num.queries_discard_timeout', 'Queries dropped by `discard-timeout`.'),
  perThread('queries_wait_limit_total', 'num.queries_wait_limit', 'Queries dropped by `wait-limit`.'),
  perThread('queries_replyaddr_limit_total', 'num.queries_replyaddr_limit', 'Queries dropped by the replyaddr limit.'),
  perThread('queries_ip_ratelimited_total', 'num.queries_ip_ratelimited', 'Queries dropped by `ip-ratelimit`.'),
  perThread('queries_timed_out_total', 'num.queries_timed_out', 'Queries dropped by `sock-queue-timeout`.'),
  perThread('cache_hits_total', 'num.cachehits', 'Queries answered from the cache.'),
  perThread('cache_misses_total', 'num.cachemiss', 'Queries that needed recursion.'),
  perThread('prefetches_total', 'num.prefetch', 'Cache entries refreshed before their expiry.'),
  perThread('expired_total', 'num.expired', 'Responses from expired cache entries.'),
  perThread('recursive_replies_total', 'num.recursivereplies', 'Responses that needed recursion.'),
  perThread(
    'request_list_exceeded_total',
    'requestlist.exceeded',
    'Queries dropped because the request list was full.',
  ),
  perThread(
    'request_list_overwritten_total',
    'requestlist.overwritten',
    'Requests that were replaced by newer ones because the request list was full.',
  ),
  perThread('request_list_current_all', 'requestlist.current.all', 'Active requests, including internal ones.'),
  perThread('request_list_current_user', 'requestlist.current.user', 'Active requests of clients.'),
  family('recursion_time_seconds_avg', 'total.recursion.time.avg', 'Mean recursion time since the last reset.'),
  family(
    'recursion_time_seconds_median',
    'total.recursion.time.median',
    'Median recursion time since the last reset, averaged over all threads.',
  ),
  family('time_now_seconds', 'time.now', 'Current time of unbound, in seconds since the epoch.'),
  family('time_up_seconds_total', 'time.up', 'Time since unbound started.'),
  family('answer_rcodes_total', 'num.answer.rcode.*', 'Answers by response code.', 'rcode'),
  // The name has no `_total` suffix, to match unbound_exporter.
  family('answers_bogus', 'num.answer.bogus', 'Responses with invalid signatures.', undefined, 'untyped'),
  family('answers_secure_total', 'num.answer.secure', 'Responses with valid signatures.'),
  family('rrset_bogus_total', 'num.rrset.bogus', 'RRsets with invalid signatures.'),
  family('query_types_total', 'num.query.type.*', 'Queries by type.', 'type'),
  family('query_classes_total', 'num.query.class.*', 'Queries by class.', 'class'),
  family('query_opcodes_total', 'num.query.opcode.*', 'Queries by opcode.', 'opcode'),
  family('query_flags_total', 'num.query.flags.*', 'Queries by header flag.', 'flag'),
  family('query_edns_DO_total', 'num.query.edns.DO', 'Queries that request signatures.'),
  family('query_edns_present_total', 'num.query.edns.present', 'Queries with EDNS.'),
  family('query_ipv6_total', 'num.query.ipv6', 'Queries over IPv6.'),
  family('query_tcp_total', 'num.query.tcp', 'Queries over TCP, including TLS and HTTPS.'),
  family('query_tls_total', 'num.query.tls', 'Queries over TLS.'),
  family('query_https_total', 'num.query.https', 'Queries over HTTPS.'),
  family('query_tcpout_total', 'num.query.tcpout', 'Queries to other servers over TCP.'),
  family('query_udpout_total', 'num.query.udpout', 'Queries to other servers over UDP.'),
  family('unwanted_queries_total', 'unwanted.queries', 'Queries rejected by `access-control`.'),
  family('unwanted_replies_total', 'unwanted.replies', 'Unsolicited responses, which can indicate an attack.'),
  family('memory_caches_bytes', 'mem.cache.*', 'Memory used by each cache.', 'cache'),
  family('memory_modules_bytes', 'mem.mod.*', 'Memory used by each module.', 'module'),
  family('msg_cache_count', 'msg.cache.count', 'Messages in the cache.'),
  family('rrset_cache_count', 'rrset.cache.count', 'RRsets in the cache.'),
];
