import { test } from 'vitest';
import { answer } from '../../../src/demo/frr/answers.ts';
import { type DemoRouter, RoutingModel, routers } from '../../../src/demo/frr/model.ts';
import { RackState } from '../../../src/demo/state.ts';
import { createClock } from '../manual-clock.ts';
import { causeFault, expectSameChanges, type Fields, readFixture } from './recorded-fault.ts';
import { frrFaults } from './tables/frr.ts';

/** Returns the response of the first or second router: its JSON, or else its text. */
type Ask = (router: 1 | 2, command: string) => unknown;

const PROVIDER = '192.0.2.1';

type Item = Readonly<Record<string, string | number | boolean | undefined>>;

function bgpFields(ask: Ask, prefix: string): Fields {
  const summary = ask(1, 'show bgp vrf all ipv4 unicast summary json');
  if (typeof summary === 'string') return { 'error of vtysh': summary };
  const peer = (summary as { default: { peers: Record<string, Item> } }).default.peers[PROVIDER] ?? {};
  const { routes } = ask(1, 'show bgp ipv4 unicast json') as { routes: Record<string, Item[]> };
  return {
    // A session that is down alternates between Idle, Connect and Active.
    established: peer['state'] === 'Established',
    peerState: peer['peerState'],
    'receives prefixes': peer['pfxRcd'] !== 0,
    'sends prefixes': peer['pfxSnt'] !== 0,
    'open connections': Number(peer['connectionsEstablished']) - Number(peer['connectionsDropped']),
    'default route is valid': routes['0.0.0.0/0']?.[0]?.['valid'],
    'route of a host is valid': routes[prefix]?.[0]?.['valid'],
  };
}

/** @param prefix a prefix that a host announces */
function fieldsOf(ask: Ask, prefix: string): Fields {
  const bfd = (ask(1, 'show bfd peers json') as Item[]).find(({ peer }) => peer === PROVIDER);
  const vrrpOf = (router: 1 | 2) => (ask(router, 'show vrrp json') as [{ v4: Item; v6: Item }])[0];
  return {
    ...bgpFields(ask, prefix),
    'bgpd in watchfrr': /^ +bgpd +(\w+)/m.exec(ask(1, 'show watchfrr') as string)?.[1],
    'BFD status': bfd?.['status'],
    'BFD fields': ['local', 'interface', 'uptime', 'downtime'].filter((name) => bfd?.[name] !== undefined).join(),
    'VRRP of IPv4': `${vrrpOf(1).v4['status']} ${vrrpOf(2).v4['status']}`,
    'VRRP of IPv6': `${vrrpOf(1).v6['status']} ${vrrpOf(2).v6['status']}`,
    carrier: (ask(2, 'show interface uplink json') as { uplink: Item }).uplink['operationalStatus'],
  };
}

function recorded(path: string): Fields {
  const responses = JSON.parse(readFixture(path)) as Record<string, Record<string, unknown>>;
  return fieldsOf((router, command) => responses[`r${router}`]?.[command], '10.20.0.3/32');
}

const simulated = (state: RackState): Fields =>
  fieldsOf((router, command) => {
    const [text] = answer(new RoutingModel(state), routers[router - 1] as DemoRouter, command);
    return /^[[{]/.test(text) ? JSON.parse(text) : text;
  }, '203.0.113.25/32');

test.each(frrFaults.recorded)('$scenario changes the responses as in FRR', ({ bad, good, scenario }) => {
  const state = new RackState(createClock());
  const before = simulated(state);
  causeFault(state, scenario);
  expectSameChanges([recorded(good), recorded(bad)], [before, simulated(state)]);
});
