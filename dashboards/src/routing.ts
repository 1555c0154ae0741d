import { transitPeers } from './kit/common-panels.ts';
import { defineDashboard } from './kit/dashboard.ts';
import { type FaultScope, faultRow, stateOf } from './kit/findings.ts';
import { collapsed, line, row, top } from './kit/layout.ts';
import { variable } from './kit/shared.ts';
import * as failover from './routing/bfd-vrrp.ts';
import * as health from './routing/health.ts';
import * as routes from './routing/routes.ts';
import * as sessions from './routing/sessions.ts';

const faults: FaultScope = { subjects: 'routers and their sessions', part: 'routing' };

export const routing = defineDashboard({
  name: 'routing',
  description: 'BGP, BFD and VRRP of all routers, and missing or unexpected routes.',
  variables: [variable('router', 'Router', 'frr_status_up')],
  rows: [
    top(
      line(3, [stateOf(faults), 4], health.routersUnreachable, transitPeers, health.bgpSessionsDown, health.flaps),
      line(7, sessions.prefixesReceived, sessions.prefixesAdvertised),
      line(10, sessions.sessions),
    ),
    row('History of the sessions', line(16, [sessions.allSessions, 14], sessions.transit)),
    row('Routes', line(8, [routes.routesByProtocol, 10], [routes.routersByPrefix, 8], routes.spareAnycastOrigins)),
    faultRow(
      faults,
      line(6, routes.missingRoutes, routes.unexpectedRoutes),
      line(6, sessions.sessionsLost, sessions.sessionsShutDown),
      line(7, failover.flapsAndRestarts, routes.routesNotInFib),
    ),
    collapsed(
      'BFD, VRRP and RPKI',
      line(3, health.bfdSessionsDown, health.vrrpWithoutBackup),
      line(11, failover.bfd, failover.daemonsAndRpkiCaches),
      line(7, failover.vrrp, failover.vrrpMasters),
    ),
  ],
});
