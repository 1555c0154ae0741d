import { formatStatistics, startControlSockets } from './control-sockets.ts';
import type { RackState } from './state.ts';
import type { SimulatedSystem } from './system.ts';
import { busySeconds, busySecondsToday } from './wave.ts';

const QUERIES_PER_SECOND = 120;
/** Fraction of queries that miss the cache and need recursion. */
const MISS_RATIO = 0.15;
/** The simulated resolvers restart at midnight. */
const DAY_SECONDS = 86_400;

/** Simulates unbound in the instances dns1 to dns3. */
export const startUnbound = (state: RackState): Promise<SimulatedSystem> =>
  startControlSockets(state, {
    instanceNames: /^dns\d$/,
    answer: ({ key }, command) => {
      if (state.faults.deadDnsServers.has(key)) return undefined;
      if (command !== 'UBCT1 stats_noreset') return `error unknown command '${command}'\n`;
      const now = state.clock.now();
      const cutOffAt = state.faults.cutOffResolvers.get(key) ?? now;
      return renderStatistics((now / 1000) % DAY_SECONDS, busySecondsToday(key, now), busySeconds(key, cutOffAt, now));
    },
  });

/** @param cutOffSeconds time since the upstream servers stopped answering */
function renderStatistics(uptimeSeconds: number, loadSeconds: number, cutOffSeconds: number): string {
  const queries = Math.floor(loadSeconds * QUERIES_PER_SECOND);
  const misses = Math.floor(queries * MISS_RATIO);
  const failures = Math.floor(cutOffSeconds * QUERIES_PER_SECOND * MISS_RATIO);
  return formatStatistics({
    'thread0.num.queries': queries,
    'thread0.num.cachehits': queries - misses,
    'thread0.num.cachemiss': misses,
    'thread0.num.prefetch': Math.floor(queries / 100),
    'thread0.num.recursivereplies': misses - failures,
    'thread0.num.queries_ip_ratelimited': 0,
    'thread0.num.queries_discard_timeout': 0,
    'thread0.num.queries_wait_limit': 0,
    'thread0.num.queries_timed_out': 0,
    'thread0.num.queries_replyaddr_limit': 0,
    'thread0.requestlist.exceeded': Math.floor(failures / 4),
    'thread0.requestlist.overwritten': Math.floor(failures / 8),
    'thread0.requestlist.current.all': cutOffSeconds > 0 ? 1024 : 3,
    'thread0.requestlist.current.user': cutOffSeconds > 0 ? 900 : 2,
    'total.recursion.time.avg': 0.041,
    'total.recursion.time.median': 0.024,
    'time.now': uptimeSeconds,
    'time.up': uptimeSeconds,
    'histogram.000000.000000.to.000000.000001': 0,
    'histogram.000000.016384.to.000000.032768': Math.floor(misses * 0.6),
    'histogram.000000.032768.to.000000.065536': misses - Math.floor(misses * 0.6),
    'num.answer.rcode.NOERROR': Math.floor(queries * 0.9) - failures,
    'num.answer.rcode.NXDOMAIN': Math.floor(queries * 0.099),
    'num.answer.rcode.SERVFAIL': Math.floor(queries * 0.001) + failures,
    'num.answer.secure': Math.floor(queries * 0.2),
    'num.answer.bogus': Math.floor(queries * 0.0001),
    'num.query.type.A': Math.floor(queries * 0.6),
    'num.query.type.AAAA': Math.floor(queries * 0.4),
    'mem.cache.rrset': 4_194_304,
    'mem.cache.message': 2_097_152,
  });
}
