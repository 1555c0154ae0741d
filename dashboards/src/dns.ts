import * as answers from './dns/answers.ts';
import * as health from './dns/health.ts';
import * as nsd from './dns/nsd.ts';
import * as unbound from './dns/unbound.ts';
import { defineDashboard } from './kit/dashboard.ts';
import { type FaultScope, faultRow, stateOf } from './kit/findings.ts';
import { line, row, top } from './kit/layout.ts';
import { job, variable } from './kit/shared.ts';

const faults: FaultScope = {
  subjects: 'services',
  part: 'services',
  checks: { pattern: '(Dns|Nsd|Unbound).+', isRead: `dns_up{${job}}` },
};

export const dns = defineDashboard({
  name: 'dns',
  description: 'Responses of each DNS server, age of its zones, and the servers behind the anycast address.',
  variables: [variable('name', 'Instance', 'dns_up', { matchers: `${job}, role!="anycast"` })],
  rows: [
    top(
      line(3, [stateOf(faults), 4], health.anycast, health.serversDown, health.wrongResponses, health.outdatedZones),
      line(7, nsd.queries, unbound.queries, answers.responseTime),
      line(9, answers.servers, answers.serversBehindAnycastAddress),
    ),
    row(
      'Resolvers (unbound)',
      line(7, unbound.cacheHitRate, unbound.failures, unbound.recursion, unbound.pendingRequests),
    ),
    row('Zones', line(5, nsd.zones), line(10, answers.zonesAndNames)),
    faultRow(faults, line(7, unbound.droppedQueries)),
  ],
});
