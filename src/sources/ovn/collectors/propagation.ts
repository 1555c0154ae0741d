import { type Emit, emitKnown, gauge, info } from '../../../engine/metric.ts';
import type { RowOf } from '../../../protocols/ovsdb/tables.ts';
import type { OvnCollector } from '../client.ts';
import { memberOf } from '../lxd-names.ts';
import type { northboundTables } from '../northbound.ts';
import { withFqdnMembers } from './member-names.ts';
import { collectOverdueChanges, type Databases, overdueMetrics } from './overdue-changes.ts';

/** Sequence numbers in NB_Global, in the order in which a change passes through OVN (ovn-nb(5)). */
const stages = (
  [
    ['nb_cfg', 'in the northbound database', 'ovn-northd started to process the newest nb_cfg'],
    ['sb_cfg', 'that ovn-northd has processed', 'ovn-northd finished writing sb_cfg to the southbound database'],
    ['hv_cfg', 'that all chassis have applied', 'the slowest chassis applied hv_cfg'],
  ] as const
).map(([column, qualifier, event]) => ({
  column,
  sequenceGauge: gauge(`ovn_${column}`, { help: `Sequence number of the newest configuration ${qualifier}.` }),
  timestampGauge: gauge(`ovn_${column}_timestamp_seconds`, {
    help: `Time at which ${event}, in seconds since the epoch.`,
  }),
}));
const northdDelay = gauge('ovn_northd_delay_seconds', {
  help: 'Time that ovn-northd took to process the newest configuration.',
});
const slowestDelay = gauge('ovn_hv_delay_seconds', {
  help: 'Time from when ovn-northd started to process the newest configuration until all chassis had applied it.',
});
const chassisDelay = gauge('ovn_chassis_delay_seconds', {
  help: 'Time from when ovn-northd started to process the newest configuration until the chassis had applied it.',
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
    ...stages.map(({ sequenceGauge }) => sequenceGauge),
    ...stages.map(({ timestampGauge }) => timestampGauge),
    ...[northdDelay, slowestDelay, chassisDelay, northdInfo, ...overdueMetrics],
  ],
  isNeeded: ({ northbound }) => northbound.length > 0,
  async collect({ client, clock, config, emit, memory, signal }) {
    const [northbound, southbound] = await Promise.all([client.readNorthbound(signal), client.readSouthbound(signal)]);
    const [nbGlobal] = northbound?.table('NB_Global').rows.values() ?? [];
    if (!northbound || !nbGlobal) return undefined;
    for (const { column, sequenceGauge, timestampGauge } of stages) {
      emit(sequenceGauge, {}, nbGlobal[column]);
      const timeMs = nbGlobal[`${column}_timestamp`];
      if (timeMs > 0) emit(timestampGauge, {}, timeMs / 1000);
    }
    emitKnown(emit, northdDelay, {}, delaySeconds(nbGlobal, nbGlobal.sb_cfg, nbGlobal.sb_cfg_timestamp));
    emitKnown(emit, slowestDelay, {}, delaySeconds(nbGlobal, nbGlobal.hv_cfg, nbGlobal.hv_cfg_timestamp));
    const databases = southbound && { northbound, southbound, members: withFqdnMembers(southbound, config.members) };
    if (databases) emitChassisDelays(emit, nbGlobal, databases);
    const version = nbGlobal.options.get('northd_internal_version');
    if (version) emit(northdInfo, { version }, 1);
    const overdue = databases && collectOverdueChanges(client, databases, { clock, emit, memory });
    return {
      ...overdue,
      northdProgress: nbGlobal.nb_cfg > nbGlobal.sb_cfg ? nbGlobal.sb_cfg : 'done',
      ...(nbGlobal.sb_cfg_timestamp > 0 ? { newestConfigAtSeconds: nbGlobal.sb_cfg_timestamp / 1000 } : {}),
    };
  },
};

type NbGlobal = RowOf<typeof northboundTables.NB_Global>;

/**
 * Returns the time from when ovn-northd started to process the newest configuration until a component applied it, or
 * undefined if it has not done so yet. The timestamps can come from different hosts, so a negative delay counts as 0.
 */
function delaySeconds(nbGlobal: NbGlobal, appliedSequence: number, appliedAtMs: number): number | undefined {
  if (appliedSequence !== nbGlobal.nb_cfg || appliedAtMs === 0 || nbGlobal.nb_cfg_timestamp === 0) return undefined;
  return Math.max(0, appliedAtMs - nbGlobal.nb_cfg_timestamp) / 1000;
}

function emitChassisDelays(emit: Emit, nbGlobal: NbGlobal, { members, southbound }: Databases): void {
  const chassisByName = new Map([...southbound.table('Chassis').rows.values()].map((row) => [row.name, row]));
  for (const { name, nb_cfg, nb_cfg_timestamp } of southbound.table('Chassis_Private').rows.values()) {
    const row = chassisByName.get(name);
    const seconds = delaySeconds(nbGlobal, nb_cfg, nb_cfg_timestamp);
    if (row) emitKnown(emit, chassisDelay, { chassis: name, member: memberOf(members, row) }, seconds);
  }
}
