import { formatStatistics, startControlSockets } from './control-sockets.ts';
import { zoneSerial, zones } from './dns/zones.ts';
import type { RackState } from './state.ts';
import type { SimulatedSystem } from './system.ts';
import { busySecondsToday } from './wave.ts';

const QUERIES_PER_SECOND = 40;

/** Simulates NSD in the instances dns1 to dns3. Their counters restart at midnight. */
export const startNsd = (state: RackState): Promise<SimulatedSystem> =>
  startControlSockets(state, {
    instanceNames: /^dns\d$/,
    answer: ({ key }, command) => {
      if (state.faults.deadDnsServers.has(key)) return undefined;
      if (command === 'NSDCT1 stats_noreset') return describeQueries(busySecondsToday(`${key}/nsd`, state.clock.now()));
      if (command === 'NSDCT1 zonestatus') return describeZones(state, key);
      return `error unknown command '${command}'\n`;
    },
  });

function describeZones(state: RackState, server: string): string {
  const { expiredZones, staleZones } = state.faults;
  const status = expiredZones.has(server) ? 'expired' : staleZones.has(server) ? 'refreshing' : 'ok';
  const serial = `"${zoneSerial(state, server)} since ${new Date(state.clock.now()).toISOString().slice(0, 19)}"`;
  const details = `\tstate: ${status}\n\tserved-serial: ${serial}\n\tcommit-serial: ${serial}\n`;
  return zones.map((zone) => `zone:\t${zone}\n${details}`).join('');
}

function describeQueries(loadSeconds: number): string {
  const queries = Math.floor(loadSeconds * QUERIES_PER_SECOND);
  return formatStatistics({
    'server0.queries': queries,
    'num.queries': queries,
    'num.type.A': Math.floor(queries * 0.7),
    'num.type.AAAA': Math.floor(queries * 0.3),
    'num.rcode.NOERROR': Math.floor(queries * 0.9),
    'num.rcode.NXDOMAIN': Math.floor(queries * 0.1),
    'num.edns': Math.floor(queries * 0.8),
    'num.dropped': 0,
    'size.db.mem': 2_621_440,
    'size.xfrd.mem': 1_165_656,
  });
}
