import type { FactsView } from '../../engine/insight.ts';
import { type DatabaseFacts, type NorthdFacts, ovnFacts } from '../../sources/ovn/facts.ts';
import { knownList } from '../known-list.ts';
import { gatewayRedundancies } from './gateways.ts';
import { type Component, majorityOf, type Quorum, type RedundancyRow, toRow } from './row.ts';

/** Database servers, northd and gateways of all OVN targets. */
export const ovnRows = (facts: FactsView, nowMs: number): RedundancyRow[] => [
  ...(knownList(facts, ovnFacts, 'databases') ?? []).flatMap((database) => {
    const quorum = databaseQuorum(database);
    return quorum ? [toRow(databaseComponents[database.db], quorum)] : [];
  }),
  ...facts.of(ovnFacts).flatMap(({ facts: { northd } }) => (northd ? countNorthd(northd) : [])),
  ...gatewayRedundancies(facts, nowMs).map(
    ({ available, expected, network }): RedundancyRow => ({
      component: 'ovn_gateway',
      name: network,
      current: available.length,
      expected,
      minimum: 1,
    }),
  ),
];

const databaseComponents = { northbound: 'ovn_nb', southbound: 'ovn_sb' } as const satisfies Record<string, Component>;

/**
 * Counts the configured servers of the database, except relays, which have no vote. A clustered database needs a
 * majority, and a standalone database needs one server. If one server is connected to a majority, the quorum exists,
 * even if the other servers are unreachable for rackwatch or not configured. Returns undefined if no server responds,
 * because rackwatch itself may be disconnected.
 */
export function databaseQuorum({ servers }: DatabaseFacts): Quorum | undefined {
  const voters = servers.filter(({ model }) => model !== 'relay');
  if (!voters.some(({ up }) => up)) return undefined;
  const working = voters.filter(({ connected, up }) => up && connected).map(({ server }) => server);
  const required = voters.some(({ model }) => model === 'standalone') ? 1 : majorityOf(voters.length);
  const minimum = Math.min(required, working.length || required);
  return { working, expected: voters.length, minimum };
}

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
