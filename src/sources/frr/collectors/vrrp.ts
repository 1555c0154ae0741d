import { counter, type Emit, emitKnown, emitState, emitValues, gauge } from '../../../engine/metric.ts';
import { showInterface, showVrrp } from '../../../protocols/vty/commands.ts';
import type { FrrVirtualRouter } from '../facts.ts';
import type { FrrCollector, RouterClient } from '../router/client.ts';
import { type Device, parseDevice, parseVrrp, type VrrpRouter, vrrpStates } from '../router/vrrp.ts';

const labelNames = ['router', 'proto', 'vrid', 'interface', 'subinterface'] as const;

const vrrpGauge = (name: string, help: string) => gauge(name, { help, labels: labelNames });
const vrrpCounter = (name: string, help: string) => counter(name, { help, labels: labelNames });

const state = gauge('frr_vrrp_state', {
  labels: [...labelNames, 'state'],
  help: 'State of the virtual router (RFC 5798): 1 for the current state, 0 for the others.',
});
const carrier = vrrpGauge('frr_vrrp_carrier', '1 if the interface of the virtual router has a carrier.');
/** Keyed by the property of `VrrpRouter` that has the value. */
const metrics = {
  priority: vrrpGauge('frr_vrrp_priority', 'Configured priority.'),
  effectivePriority: vrrpGauge('frr_vrrp_effective_priority', 'Priority in the advertisements.'),
  transitions: vrrpCounter('frr_vrrp_state_transitions_total', 'State changes of the virtual router.'),
  advertisementsSent: vrrpCounter('frr_vrrp_advertisements_sent_total', 'Advertisements sent.'),
  advertisementsReceived: vrrpCounter('frr_vrrp_advertisements_received_total', 'Advertisements received.'),
  gratuitousArpSent: vrrpCounter('frr_vrrp_gratuitous_arp_sent_total', 'Gratuitous ARP packets sent.'),
  neighborAdvertisementsSent: vrrpCounter(
    'frr_vrrp_neighbor_advertisements_sent_total',
    'Unsolicited neighbour advertisements sent.',
  ),
} as const;

export const vrrp: FrrCollector = {
  name: 'vrrp',
  provesReachable: false,
  help: 'VRRP state, priority and transitions by virtual router and address family, and the carrier of its interface.',
  metrics: [state, carrier, ...Object.values(metrics)],
  entryKeys: { vrrp: ['interface', 'vrid', 'afi'] },
  async collect({ client, signal, emit, reportItemError, reportUnread }) {
    const { routers, unread } = parseVrrp(await client.router.readJsonIfRunning(showVrrp, signal));
    for (const { item, error } of unread) reportItemError(item, error);
    const devices = await readDevices(client, routers, signal);
    for (const [name, device] of devices) if (!device) reportUnread(`carrier of ${name}`, []);
    for (const router of routers) emitRouter(emit, client.name, router, devices.get(router.interface)?.hasCarrier);
    return { vrrp: routers.map((router) => toFacts(router, devices.get(router.interface))) };
  },
};

async function readDevices(
  { router }: RouterClient,
  routers: readonly VrrpRouter[],
  signal: AbortSignal,
): Promise<ReadonlyMap<string, Device | undefined>> {
  const interfaces = [...new Set(routers.map((virtualRouter) => virtualRouter.interface))];
  if (!(await router.isEnabled('zebra', signal))) return new Map();
  const masterInterfaces = new Set(
    routers.filter(({ state }) => state === 'Master').map((virtualRouter) => virtualRouter.interface),
  );
  const readDevice = async (name: string) => {
    const read = async () => parseDevice(await router.readJson(showInterface(name), signal), name);
    const key = `carrier of ${name}`;
    if (!masterInterfaces.has(name)) return router.readCached('zebra', key, signal, read);
    // Not cached in the state Master, because FRR also reports that state after a backup has lost its carrier.
    router.invalidate('zebra', key);
    return read();
  };
  // Fails if zebra is down or FRR is older than 8.1. The carrier is then unknown, and only the VRRP state is used.
  const readIfPossible = (name: string) => readDevice(name).catch(() => undefined);
  return new Map(await Promise.all(interfaces.map(async (name) => [name, await readIfPossible(name)] as const)));
}

function emitRouter(emit: Emit, router: string, virtualRouter: VrrpRouter, hasCarrier: boolean | undefined): void {
  const { proto, vrid, subinterface } = virtualRouter;
  const labels = { router, proto, vrid: String(vrid), interface: virtualRouter.interface, subinterface };
  emitState(emit, state, labels, 'state', vrrpStates, virtualRouter.state);
  emitKnown(emit, carrier, labels, hasCarrier);
  emitValues(emit, metrics, labels, virtualRouter);
}

const toFacts = (router: VrrpRouter, device: Device | undefined): FrrVirtualRouter => ({
  vrid: router.vrid,
  afi: router.proto === 'v4' ? 'ipv4' : 'ipv6',
  interface: router.interface,
  interfaceAddresses: device?.addresses ?? [],
  addresses: router.addresses,
  master: router.state === 'Master' && device?.hasCarrier !== false,
  state: router.state,
  shutdown: router.shutdown,
});
