import { type Emit, emitKnown, gauge, info } from '../../../engine/metric.ts';
import type { RowOf } from '../../../protocols/ovsdb/tables.ts';
import type { OvnClient, OvnCollector } from '../client.ts';
import type { OvnSettings } from '../config.ts';
import { memberOf } from '../lxd-names.ts';
import type { northboundTables } from '../northbound.ts';
import type { Southbound } from '../southbound.ts';
import { addFullNames } from './member-names.ts';

const stages = (
  [
    ['nb_cfg', 'the northbound database'],
    ['sb_cfg', 'ovn-northd'],
    ['hv_cfg', 'the slowest ovn-controller'],
  ] as const
).map(([column, component]) => ({
  column,
  config: gauge(`ovn_${column}`, { help: `Sequence number of the last configuration seen by ${component}.` }),
  timestamp: gauge(`ovn_${column}_timestamp_seconds`, {
    help: `Time at which the configuration ${column} reached ${component}, in seconds since the epoch.`,
  }),
}));
const northdDelay = gauge('ovn_northd_delay_seconds', {
  help: 'Time that ovn-northd took to process the newest configuration.',
});
const slowestDelay = gauge('ovn_hv_delay_seconds', {
  help: 'Time from the newest change in the northbound database until all chassis had applied it.',
});
const chassisDelay = gauge('ovn_chassis_delay_seconds', {
  help: 'Time from the newest change in the northbound database until the chassis had applied it.',
  labels: ['chassis', 'member'],
});
const northdInfo = info('ovn_northd_info', {
  help: 'Version of the active ovn-northd, from the northbound database.',
  labels: ['version'],
});

export const propagation: OvnCollector = {
  name: 'propagation',
  help: 'Progress of the newest configuration from the northbound database to the chassis.',
  metrics: [
    ...stages.map(({ config }) => config),
    ...stages.map(({ timestamp }) => timestamp),
    ...[northdDelay, slowestDelay, chassisDelay, northdInfo],
  ],
  isNeeded: ({ northbound }) => northbound.length > 0,
  async collect({ client, clock, config, emit, signal }) {
    const [northbound, southbound] = await Promise.all([client.readNorthbound(signal), client.readSouthbound(signal)]);
    const [global] = northbound?.table('NB_Global').rows.values() ?? [];
    if (!global) return undefined;
    for (const { column, config, timestamp } of stages) {
      emit(config, {}, global[column]);
      const timeMs = global[`${column}_timestamp`];
      if (timeMs > 0) emit(timestamp, {}, timeMs / 1000);
    }
    emitKnown(emit, northdDelay, {}, delaySeconds(global, global.sb_cfg, global.sb_cfg_timestamp));
    emitKnown(emit, slowestDelay, {}, delaySeconds(global, global.hv_cfg, global.hv_cfg_timestamp));
    if (southbound) emitChassisDelays(emit, global, southbound, addFullNames(southbound, config.members));
    const version = global.options.get('northd_internal_version');
    if (version) emit(northdInfo, { version }, 1);
    const northdWaitsSinceMs = findStallStart(client, global, clock.now());
    return {
      ...(northdWaitsSinceMs === undefined ? {} : { northdWaitsSinceMs }),
      ...(global.sb_cfg_timestamp > 0 ? { newestConfigAtSeconds: global.sb_cfg_timestamp / 1000 } : {}),
    };
  },
};

/** While ovn-northd is behind: the last configuration that it processed, and since when it has made no progress. */
const stalls = new WeakMap<OvnClient, { readonly processed: number; readonly sinceMs: number }>();

function findStallStart(client: OvnClient, { nb_cfg, sb_cfg }: NbGlobal, nowMs: number): number | undefined {
  if (nb_cfg <= sb_cfg) stalls.delete(client);
  else if (stalls.get(client)?.processed !== sb_cfg) stalls.set(client, { processed: sb_cfg, sinceMs: nowMs });
  return stalls.get(client)?.sinceMs;
}

type NbGlobal = RowOf<typeof northboundTables.NB_Global>;

/**
 * Seconds from a change until it was applied. The times are from two clocks, so a negative difference counts as 0.
 * Undefined until the newest configuration was applied.
 */
function delaySeconds({ nb_cfg, nb_cfg_timestamp }: NbGlobal, config: number, timeMs: number): number | undefined {
  if (config !== nb_cfg || timeMs === 0 || nb_cfg_timestamp === 0) return undefined;
  return Math.max(0, timeMs - nb_cfg_timestamp) / 1000;
}

function emitChassisDelays(
  emit: Emit,
  global: NbGlobal,
  southbound: Southbound,
  members: OvnSettings['members'],
): void {
  const chassis = new Map([...southbound.table('Chassis').rows.values()].map((row) => [row.name, row]));
  for (const { name, nb_cfg, nb_cfg_timestamp } of southbound.table('Chassis_Private').rows.values()) {
    const row = chassis.get(name);
    const seconds = delaySeconds(global, nb_cfg, nb_cfg_timestamp);
    if (row) emitKnown(emit, chassisDelay, { chassis: name, member: memberOf(members, row) }, seconds);
  }
}
