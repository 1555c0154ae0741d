import { describeAdvertised, describeNeighbor, describePrefix, describeTable, summarizeBgp } from './bgp-answers.ts';
import type { DemoRouter, Family, RoutingModel } from './model.ts';

const VERSION_TEXT = 'FRRouting 8.4.4 (demo) on Linux(6.1.0).\nCopyright 1996-2005 Kunihiro Ishiguro, et al.\n';

/** Output and status of a command. The status is 0 (success), 1 (daemon not running) or 2 (unknown command). */
export type DemoAnswer = readonly [text: string, status: number];

export const daemonNames = ['watchfrr', 'zebra', 'bgpd', 'bfdd', 'vrrpd'] as const;

/** The daemon that handles the command; undefined if every daemon handles it. */
export function daemonOf(command: string): string | undefined {
  if (command.startsWith('show bgp ')) return 'bgpd';
  if (command.startsWith('show bfd ')) return 'bfdd';
  if (command.startsWith('show vrrp ')) return 'vrrpd';
  if (command === 'show watchfrr') return 'watchfrr';
  return /^show (ip|ipv6|interface|vrf)\b/.test(command) ? 'zebra' : undefined;
}

/** Response of FRR 8.4.4 to a command. */
export function answer(model: RoutingModel, router: DemoRouter, command: string): DemoAnswer {
  const daemon = daemonOf(command);
  // vtysh prints this message if the daemon's socket does not exist.
  if (daemon && !model.isDaemonRunning(router, daemon)) return [`${daemon} is not running\n`, 1];
  if (command === 'enable') return ['', 0];
  if (command === 'show version') return [VERSION_TEXT, 0];
  if (command === 'show watchfrr') return [describeDaemons(model, router), 0];
  if (command === 'show vrf') return ['', 0];
  if (command === 'show ip forwarding') return ['IP forwarding is on\n', 0];
  if (command === 'show ipv6 forwarding') return ['ipv6 forwarding is on\n', 0];
  const json = answerJson(model, router, command);
  return json === undefined ? [`% Unknown command: ${command}\n`, 2] : [`${JSON.stringify(json, undefined, 2)}\n`, 0];
}

function answerJson(model: RoutingModel, router: DemoRouter, command: string): object | undefined {
  const family: Family = /\bipv6\b/.test(command) ? 'ipv6' : 'ipv4';
  const extractArgument = (pattern: RegExp): string | undefined => pattern.exec(command)?.[1];
  if (command === 'show bgp vrfs json')
    return { vrfs: { default: { type: 'DFLT', numConfiguredPeers: model.peersOf(router).length } }, totalVrfs: 1 };
  if (/^show bgp vrf all ipv[46] unicast summary json$/.test(command)) return summarizeBgp(model, router, family);
  if (/^show bgp ipv[46] unicast json$/.test(command)) return describeTable(model, router, family);
  if (command.endsWith(' advertised-routes json')) return describeAdvertised(model, router, family);
  const neighbor = extractArgument(/^show bgp vrf default neighbors (\S+) json$/);
  if (neighbor !== undefined) return describeNeighbor(model, router, neighbor);
  const prefix = extractArgument(/^show bgp ipv[46] unicast (\S+) json$/);
  if (prefix !== undefined) return describePrefix(model, router, prefix);
  if (/^show (ip|ipv6) route summary json$/.test(command)) return summarizeRoutes(model, router, family);
  if (command === 'show vrrp json') return describeVrrp(model, router);
  if (command === 'show bfd peers json') return describeBfd(model, router);
  if (command === 'show bfd peers counters json') return describeBfdCounters(model, router);
  const device = extractArgument(/^show interface (\S+) json$/);
  if (device !== undefined)
    return { [device]: { administrativeStatus: 'up', operationalStatus: 'up', vrfName: 'default' } };
  return undefined;
}

const describeDaemons = (model: RoutingModel, router: DemoRouter): string =>
  [
    'watchfrr global phase: Idle',
    ' Min Restart Interval: 60',
    ' Restart Timeout: 20',
    ...['zebra', 'bgpd', 'staticd', 'bfdd', 'vrrpd']
      .filter((name) => model.isDaemonEnabled(router, name))
      .map((name) => `  ${name.padEnd(20)} ${model.isDaemonRunning(router, name) ? 'Up' : 'Down'}`),
    '',
  ].join('\n');

function summarizeRoutes(model: RoutingModel, router: DemoRouter, family: Family): object {
  const paths = model.pathsOf(router).filter((path) => path.family === family);
  const prefixCount = new Set(paths.map(({ prefix }) => prefix)).size;
  const row = (type: string, count: number) => ({ fib: count, rib: count, fibOffLoaded: 0, fibTrapped: 0, type });
  return {
    routes: [row('connected', 3), row('ebgp', prefixCount)],
    routesTotal: prefixCount + 3,
    routesTotalFib: prefixCount + 3,
  };
}

function describeVrrp(model: RoutingModel, router: DemoRouter): object[] {
  const isMaster = model.isVrrpMaster(router);
  const advertisements = Math.floor((model.state.clock.now() - model.startedAt(router)) / 1000);
  const describeFamily = (device: string, address: string, familyStats: object) => ({
    interface: device,
    status: isMaster ? 'Master' : 'Backup',
    effectivePriority: 200 - 10 * router.index,
    stats: {
      adverTx: isMaster ? advertisements : 0,
      adverRx: isMaster ? 0 : advertisements,
      transitions: isMaster ? 2 : 1,
      ...familyStats,
    },
    addresses: [address],
  });
  return [
    {
      vrid: 10,
      version: 3,
      shutdown: false,
      interface: 'uplink',
      advertisementInterval: 1000,
      v4: describeFamily('vrrp4-10', '172.17.0.1', { garpTx: isMaster ? 1 : 0 }),
      v6: describeFamily('vrrp6-10', '2001:db8:17::1', { neighborAdverTx: isMaster ? 1 : 0 }),
    },
  ];
}

/** BFD sessions with the transit providers, which bgpd creates. A peer that is shut down has no session. */
function bfdPeers(model: RoutingModel, router: DemoRouter) {
  if (!model.isDaemonEnabled(router, 'bgpd')) return [];
  return model
    .peersOf(router)
    .filter(({ idle, peerGroup }) => peerGroup === 'CORE' && idle !== 'Admin')
    .map((peer) => ({
      peer,
      sessionFields: {
        multihop: false,
        peer: peer.address,
        vrf: 'default',
        local: peer.address.replace(/\d$/, String(11 + router.index)),
        interface: 'tr',
      },
    }));
}

const describeBfd = (model: RoutingModel, router: DemoRouter): object[] =>
  bfdPeers(model, router).map(({ sessionFields, peer: { established, since } }) => {
    const seconds = Math.floor((model.state.clock.now() - since) / 1000);
    return {
      ...sessionFields,
      status: established ? 'up' : 'down',
      ...(established ? { uptime: seconds } : { downtime: seconds }),
    };
  });

const describeBfdCounters = (model: RoutingModel, router: DemoRouter): object[] =>
  bfdPeers(model, router).map(({ sessionFields, peer: { established, since } }) => {
    const packets = Math.floor((model.state.clock.now() - since) / 300);
    return {
      ...sessionFields,
      'control-packet-input': packets,
      'control-packet-output': packets,
      'session-up': 1,
      'session-down': established ? 0 : 1,
    };
  });
