import { type StatisticFamily, statisticFamily, statisticsToSamples } from '../../../config/service-statistics.ts';
import { type ServiceClient, serviceLabels } from '../../../config/services.ts';
import { emitKnown, gauge } from '../../../engine/metric.ts';
import type { Collector } from '../../../engine/source.ts';
import { readStatistics } from '../../../protocols/control/statistics.ts';
import { readZoneStatus, type ZoneStatus } from '../../../protocols/control/zone-status.ts';
import type { NsdFacts } from '../facts.ts';

const up = gauge('nsd_up', {
  help: '1 if NSD answers on its control channel, 0 if not.',
  labels: serviceLabels,
});
const zoneState = gauge('nsd_zone_state', {
  help: 'Always 1, with the current state of the zone in the label `state`.',
  labels: [...serviceLabels, 'zone', 'state'],
});

const zoneSerial = gauge('nsd_zone_serial', {
  help: 'SOA serial of a transferred zone by kind: served, commit or notified.',
  labels: [...serviceLabels, 'zone', 'kind'],
});

const validCatalog = gauge('nsd_catalog_valid', {
  help: '1 if NSD accepts the content of the catalog zone, 0 if not.',
  labels: [...serviceLabels, 'zone'],
});

/** The names are the same as on NSD's own metrics endpoint, which Debian's package has enabled since NSD 4.12. */
const family = (name: string, ...rest: [statistic: string, help: string, label?: string]) =>
  statisticFamily(`nsd_${name}`, ...rest);

/** https://nlnetlabs.nl/documentation/nsd/nsd-control/#statistic-counters */
export const families: readonly StatisticFamily[] = [
  family('queries_total', 'server*.queries', 'Queries, by the process that answered.', 'server'),
  family('queries_by_type_total', 'num.type.*', 'Queries by type.', 'type'),
  family('queries_by_class_total', 'num.class.*', 'Queries by class.', 'class'),
  family('queries_by_opcode_total', 'num.opcode.*', 'Queries by opcode.', 'opcode'),
  family('queries_by_rcode_total', 'num.rcode.*', 'Queries by the response code of their answer.', 'rcode'),
  family('queries_with_edns_total', 'num.edns', 'Queries with EDNS.'),
  family('queries_with_edns_failed_total', 'num.ednserr', 'Queries with invalid EDNS.'),
  family('queries_dropped_total', 'num.dropped', 'Dropped queries.'),
  family('queries_rx_failed_total', 'num.rxerr', 'Errors while receiving queries.'),
  family('answers_tx_failed_total', 'num.txerr', 'Errors while sending responses.'),
  family('answers_without_aa_total', 'num.answer_wo_aa', 'Responses without the AA flag, such as referrals.'),
  family('answers_truncated_total', 'num.truncated', 'Truncated responses.'),
  family('size_db_in_mem_bytes', 'size.db.mem', 'Memory used by the zone data.'),
  family('size_xfrd_in_mem_bytes', 'size.xfrd.mem', 'Memory used by the process that transfers zones.'),
  // `*` is the `zonestats` name from nsd.conf. It can contain dots, and several zones can share it.
  family('zonestats_queries_total', '*.num.queries', 'Queries by `zonestats` name of nsd.conf.', 'zone'),
];

/** If NSD does not answer, the collector still succeeds and sets `nsd_up` to 0. */
export const statistics: Collector<ServiceClient, NsdFacts> = {
  name: 'statistics',
  scope: 'service',
  help: 'Statistics of NSD and state of its zones: `nsd-control stats_noreset` and `zonestatus`.',
  metrics: [up, zoneState, zoneSerial, validCatalog, ...families.map(({ metric }) => metric)],
  async collect({ client: { channel, service }, emit, log, signal }) {
    const { hasTimedOut, silence, text } = await channel.ask(signal);
    emit(up, service, text === undefined ? 0 : 1);
    if (text === undefined) {
      log.info({ reason: silence }, 'NSD does not answer');
      return { service, answers: false, ...(hasTimedOut && { hasTimedOut }) };
    }
    for (const { labels, metric, value } of statisticsToSamples(families, readStatistics(text)))
      emit(metric, { ...service, ...labels }, value);
    const zones = readZoneStatus(text);
    for (const { isValidCatalog, serials, state, zone } of zones) {
      emit(zoneState, { ...service, zone, state }, 1);
      emitKnown(emit, validCatalog, { ...service, zone }, isValidCatalog);
      for (const [kind, serial] of Object.entries(serials)) emit(zoneSerial, { ...service, zone, kind }, serial);
    }
    const namesOf = (list: readonly ZoneStatus[]) => list.map(({ zone }) => zone);
    return {
      service,
      answers: true,
      zones: namesOf(zones),
      invalidCatalogs: namesOf(zones.filter(({ isValidCatalog }) => isValidCatalog === false)),
      expired: namesOf(zones.filter(({ state }) => state === 'expired')),
    };
  },
};
