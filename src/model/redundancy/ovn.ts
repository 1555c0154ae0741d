import type { FactsView } from '../../engine/insight.ts';
import { type NorthdFacts, ovnFacts } from '../../sources/ovn/facts.ts';
import { networkTitle } from '../index-of-networks.ts';
import { databaseQuorum, knownDatabases } from '../ovn-voters.ts';
import { gatewayRedundancies } from './gateways.ts';
import { type Component, type RedundancyRow, toRow } from './row.ts';

/** Database servers, northd and gateways of all OVN targets. */
export const ovnRows = (facts: FactsView, nowMs: number): RedundancyRow[] => [
  ...knownDatabases(facts).flatMap((database) => {
    const quorum = databaseQuorum(database);
    return quorum ? [toRow(databaseComponents[database.db], quorum)] : [];
  }),
  ...facts.of(ovnFacts).flatMap(({ facts: { northd } }) => (northd ? countNorthd(northd) : [])),
  ...gatewayRedundancies(facts, nowMs).map(
    ({ available, expected, network }): RedundancyRow => ({
      component: 'ovn_gateway',
      name: network,
      title: networkTitle(facts, network),
      current: available.length,
      expected,
      minimum: 1,
    }),
  ),
];

const databaseComponents = { northbound: 'ovn_nb', southbound: 'ovn_sb' } as const satisfies Record<string, Component>;

/**
 * Counts the ovn-northd processes. rackwatch only sees the one whose control socket is configured. If it is in standby,
 * another one is active, so there are two. If it is active, the number of standbys is unknown, so there is no row. If
 * it is active but disconnected from a database, it blocks the standbys by holding the lock, so the count is 0.
 */
function countNorthd({ connected, status }: NorthdFacts): RedundancyRow[] {
  const row = { component: 'ovn_northd', expected: 2, minimum: 1 } as const;
  if (status === 'standby') return [{ ...row, current: connected ? 2 : 1 }];
  return status === 'active' && !connected ? [{ ...row, current: 0 }] : [];
}
