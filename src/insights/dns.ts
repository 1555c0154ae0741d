import { defineInsight } from '../engine/insight.ts';
import { gauge } from '../engine/metric.ts';
import { anycastAnswers, servedSerials, signedZones } from '../model/services/dns.ts';
import type { ServerFacts } from '../sources/dns/facts.ts';

const zoneLabels = ['project', 'name', 'member', 'role', 'zone'] as const;

const serialLagGauge = gauge('dns_zone_serial_lag', {
  help: 'Difference between the serial of the zone and the newest serial of any server.',
  labels: zoneLabels,
});
const anycastKnown = gauge('dns_anycast_server_known', {
  help: '1 if the server that answers at the anycast address is a configured server.',
  labels: ['name'],
});
const dsMatches = gauge('dns_zone_ds_matches', {
  help: '1 if a DS record of the parent matches a key of the zone, 0 if not.',
  labels: zoneLabels,
});

/** Compares all servers, because each server only reports its own version of a zone. */
export const dns = defineInsight({
  name: 'dns',
  help: 'Versions of the zones on all DNS servers, and the servers behind the anycast addresses.',
  metrics: [serialLagGauge, anycastKnown, dsMatches],
  derive({ emit, facts }) {
    const labelsOf = ({ member, name, project, role }: ServerFacts, zone: string) => ({
      project,
      name,
      member,
      role,
      zone,
    });
    for (const { serialLag, server, zone } of servedSerials(facts))
      emit(serialLagGauge, labelsOf(server, zone), serialLag);
    for (const { isTrusted, server, zone } of signedZones(facts))
      emit(dsMatches, labelsOf(server, zone), isTrusted ? 1 : 0);
    for (const { isKnown, server } of anycastAnswers(facts)) emit(anycastKnown, { name: server.name }, isKnown ? 1 : 0);
  },
});
