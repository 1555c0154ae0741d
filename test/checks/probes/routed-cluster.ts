import { expect } from 'vitest';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import type { ObservedCluster } from '../../insights/targets.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { start, viewsOf } from '../../verdict/assessing.ts';
import { guest, network } from '../../verdict/guests.ts';
import { provider } from '../../verdict/small-cluster.ts';
import { cluster } from './cluster.ts';

/** Two OVN networks with their gateways, and a bridge. Each has an instance with a forward on the members a, b and c. */
const gateways = { web: 'a', db: 'b', br: undefined };
export const members = ['a', 'b', 'c'];
const services = Object.entries(gateways).flatMap(([net, gateway], netIndex) =>
  members.map((member, index) => ({
    ...{ net, gateway, member, name: `${net}-${member}` },
    ipv6: `2001:db8:${netIndex + 1}::${index + 2}`,
    inner: `10.0.${netIndex}.${index + 2}`,
    address: `203.0.113.${netIndex + 1}${index}`,
    nexthop: gateway ? `198.51.100.${netIndex + 1}` : addressOf(member),
  })),
);
export type Service = (typeof services)[number];

function addressOf(member: string): string {
  return `10.9.0.${members.indexOf(member) + 1}`;
}

export const timeout = { failure: { step: 'connect', reason: 'times out', isTimeout: true } } as const;
export const tooLarge = {
  failure: { step: 'processing', reason: 'times out', isTimeout: true },
  onlyLargeFail: true,
} as const;
export const refusal = { failure: { step: 'connect', reason: 'refuses connections', isRefused: true } } as const;

const providers = { '192.0.2.1': 'ipv4', '192.0.2.2': 'ipv4', '2001:db8:ff::1': 'ipv6' };

const proxy = { device: 'http', address: '10.9.0.1', listen: [[80, 80]], target: [[80, 80]] };

export interface Faults {
  readonly fails?: ((service: Service) => boolean) | undefined;
  readonly how?: object;
  /** The instance br-a also has a proxy device, whose probe fails. */
  readonly hasProxy?: boolean;
  /** The address of a further probe, which fails and leads to no instance. */
  readonly outside?: string;
  readonly overLimit?: readonly string[];
  readonly wrongNexthop?: (service: Service) => boolean;
  readonly lostRouter?: string;
  readonly isRouterSilent?: boolean;
  readonly tunnels?: readonly string[];
  readonly lostProviders?: readonly (keyof typeof providers)[];
  readonly deadDaemon?: string;
  /** The name of an instance. */
  readonly fullDisk?: string;
  /** A further network has the uplink address of web. */
  readonly hasTwin?: boolean;
  /** Each instance also has a configured probe of its IPv6 address. */
  readonly failsOverIpv6?: (service: Service) => boolean;
}

function networkOf(net: string) {
  const own = services.filter((one) => one.net === net);
  const [{ gateway, inner, nexthop }] = own as [Service];
  const forwards = own.map(({ address, inner: target_address, member }) => ({
    listen_address: address,
    location: gateway ? '' : member,
    ports: [{ protocol: 'tcp', listen_port: '80', target_address }],
  }));
  const config = {
    ...{ 'ipv4.address': inner.replace(/\d+$/, '1/24'), 'ipv4.nat': 'true', 'ipv4.routes': '203.0.113.0/24' },
    ...(gateway
      ? { network: 'UPLINK', 'volatile.network.ipv4.address': nexthop }
      : { 'bgp.peers.r.address': '10.9.0.9', 'bgp.peers.r.asn': '65000' }),
  };
  return network({ forwards, network: { name: net, type: gateway ? 'ovn' : 'bridge', config } });
}

function routerWith({ deadDaemon, isRouterSilent, lostProviders = [], overLimit = [], wrongNexthop }: Faults) {
  const transit = Object.entries(providers).map(([name, family]) => {
    const established = !lostProviders.some((lost) => lost === name);
    const withRoutes = established ? { received: [family], advertised: [family] } : undefined;
    return provider({ name, established, families: { [family]: established }, withRoutes });
  });
  const daemons = ['zebra', 'bgpd', 'staticd'].map((name) => ({ name, up: name !== deadDaemon }));
  const sessions = members.map((member) => {
    const isUp = !overLimit.includes(member);
    const state = { established: isUp, families: { ipv4: isUp }, limitHit: !isUp, withRoutes: undefined };
    return provider({ name: addressOf(member), description: member, role: 'host', ...state });
  });
  const pathsOf = (service: Service) =>
    (service.gateway ? members : [service.member])
      .filter((member) => !overLimit.includes(member))
      .map((member) => ({
        ...{ peer: addressOf(member), valid: true },
        nexthops: [member === 'a' && wrongNexthop?.(service) ? addressOf(member) : service.nexthop],
      }));
  const paths = new Map(services.map((service) => [`${service.address}/32`, pathsOf(service)]));
  return {
    target: 'r',
    up: !isRouterSilent,
    facts: { daemons, peers: [...transit, ...sessions], routes: { complete: ['ipv4', 'ipv6'], paths } },
  };
}

function ovnWith({ lostRouter, tunnels = [] }: Faults) {
  const ports = services
    .filter(({ gateway }) => gateway)
    .map(({ member, name, net }) => ({ network: net, instanceUuid: name, device: 'eth0', state: 'up', member }));
  const bound = Object.entries(gateways)
    .filter(([net, member]) => member && net !== lostRouter)
    .map(([net, member]) => ({ network: net, logicalPort: net, active: { chassis: member, member }, candidates: [] }));
  const failed = tunnels.map(([member, peer]) => ({ member, peer, interface: 'ovn-0', up: false }));
  return { target: 'cluster', facts: { ports, gateways: bound, tunnels: failed } };
}

function probe({ fails, failsOverIpv6, hasProxy, how = timeout, outside }: Faults) {
  const results = services.map((service) => ({
    ...{ name: `${service.address}:80`, host: service.address, address: service.address },
    ...(fails?.(service) && how),
  }));
  const configure = (name: string, address: string, isFailing = true) =>
    results.push({ name, host: name, address, ...{ owner: '' }, ...(isFailing && how) });
  if (hasProxy) configure('proxy', proxy.address);
  if (outside) configure('site', outside);
  if (failsOverIpv6) for (const service of services) configure(service.ipv6, service.ipv6, failsOverIpv6(service));
  return results;
}

function instanceOf({ inner, ipv6, member, name, net }: Service, { failsOverIpv6, hasProxy }: Faults) {
  const facts = guest(name, inner, { network: net });
  const nics = facts.nics.map((nic) => ({ ...nic, addresses: failsOverIpv6 ? [inner, ipv6] : [inner] }));
  return { ...facts, member, nics, uuid: name, ...(hasProxy && name === 'br-a' && { proxies: [proxy] }) };
}

function observe(faults: Faults, results: readonly object[]): ObservedCluster {
  const { fullDisk, hasTwin } = faults;
  const instances = services.map((service) => instanceOf(service, faults));
  const networks = Object.keys(gateways).map(networkOf);
  const config = { network: 'UPLINK', 'volatile.network.ipv4.address': '198.51.100.1' };
  if (hasTwin) networks.push(network({ network: { name: 'twin', type: 'ovn', config } }));
  const disk = { project: 'p', name: fullDisk, mountOrDevice: 'root', isRoot: true, usedBytes: 95, sizeBytes: 100 };
  const facts = { networks, disks: fullDisk ? [disk] : [], projects: [{ name: 'p', ownNetworks: false }] };
  return { ...cluster({ instances, results, facts }), frr: [routerWith(faults)], ovn: [ovnWith(faults)] };
}

/** Starts with the healthy cluster, and reads it every 15 s. */
export function serve() {
  const stateFile = temporaryFile('state');
  let evaluator = start(stateFile);
  let nowMs = Date.UTC(2026, 0);
  const successes = new Map<string, number>();
  const hold = (faults: Faults, seconds = 90) => {
    const read = () => {
      nowMs += 15_000;
      const results = probe(faults);
      for (const result of results) if (!('failure' in result)) successes.set(result.name, nowMs);
      const dated = results.map((result) => ({ ...result, passedAtMs: successes.get(result.name) }));
      const { verdict } = evaluator.update(viewsOf(observe(faults, dated)), nowMs);
      const outages = evaluator.openOutages;
      const messages = outages.map(({ isCritical, texts }) => ({ isCritical, ...texts }));
      return { ...verdict, findings: findingsOf(verdict), messages };
    };
    for (let passed = 15; passed < seconds; passed += 15) read();
    return read();
  };
  const restart = async () => {
    await evaluator.close();
    evaluator = start(stateFile);
    successes.clear();
  };
  expect(hold({}).state).toBe('ok');
  return { hold, restart };
}

export const inWeb = ({ net }: Service) => net === 'web';
export const isBridgeOfA = ({ name }: Service) => name === 'br-a';
