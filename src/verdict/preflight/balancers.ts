import type { Service as Program } from '../../config/services.ts';
import { groupBy } from '../../engine/list-at.ts';
import { type Backend, backendsOf } from '../../model/backends.ts';
import { instancesByUuid } from '../../model/index-of-instances.ts';
import { networkTitle } from '../../model/index-of-networks.ts';
import { currentList } from '../../model/known-list.ts';
import { type Host, hostOfInstance } from '../../model/survival/hosts.ts';
import { thingId } from '../../model/things.ts';
import { haproxyFacts } from '../../sources/haproxy/facts.ts';
import { ovnFacts } from '../../sources/ovn/facts.ts';
import type { Cluster } from './reboot.ts';
import type { Service, ServiceKind, Unit } from './service.ts';

const common = { kind: 'service', services: 'HAProxy backends' } as const;
const balancers: ServiceKind = { ...common, units: 'load balancers', check: 'HaproxyDown' };
const servers: ServiceKind = { ...common, units: 'servers', check: 'HaproxyNoServers' };
const ovnBalancers: ServiceKind = {
  kind: 'service',
  services: 'OVN load balancers',
  units: 'backends',
  check: 'OvnLoadBalancerDown',
};

/** A backend server whose address belongs to no instance is not affected by an evacuation. */
const outside = (name: string): Host => ({ name, member: '' });

/** Each backend needs a load balancer that reaches a server, and a server. */
export function listHaproxyServices(cluster: Cluster): readonly Service[] {
  const groups = groupBy(backendsOf(cluster.facts), (backend) => identifyService(cluster, backend));
  return [...groups.values()].flatMap((backends) => {
    const { name, proxy } = backends[0] as Backend;
    const service = { title: `the backend ${name}`, thing: thingId('backend', name) };
    const minimum = cluster.rows.find((row) => row.component === 'backend' && row.name === name)?.minimum ?? 1;
    const programs = backends.flatMap((backend) => backend.balancers);
    return [
      { ...service, of: balancers, units: programs.map((program) => toBalancer(cluster, program, proxy)) },
      { ...service, of: servers, minimum, units: backends.flatMap((backend) => listServers(cluster, backend)) },
    ];
  });
}

/**
 * Backends of the same name without a common server are still one service if their load balancers share an anycast
 * address, or if their servers are no instances, such as a local cache on each load balancer.
 */
function identifyService({ locate }: Cluster, backend: Backend): string {
  const nics = backend.balancers.flatMap((program) => locate(program).instance?.nics ?? []);
  const routes = [...new Set(nics.flatMap(({ externalRoutes }) => externalRoutes))].toSorted();
  const isShared = routes.length > 0 || backend.servers.every(({ instance }) => !instance);
  return JSON.stringify(isShared ? [backend.project, backend.proxy, routes] : [backend.name]);
}

function toBalancer({ facts, locate }: Cluster, program: Program, proxy: string): Unit {
  const { frontends = [], servers: all = [] } =
    facts.of(haproxyFacts).find((target) => target.facts.service === program)?.facts ?? {};
  const named = frontends.filter(({ name }) => name !== '');
  const accepts = named.length === 0 || named.some(({ isOpen }) => isOpen !== false);
  return {
    name: program.name,
    thing: thingId('program', 'haproxy', program.project, program.name),
    host: locate(program),
    works: accepts && all.some(({ backend, isUp }) => backend === proxy && isUp),
  };
}

/** A server that only some load balancers reach may be reached by none of those that remain. */
const listServers = ({ locate }: Cluster, backend: Backend): readonly Unit[] =>
  backend.servers.map(({ instance, isFailing, isUp, name }) => ({
    name,
    host: instance ? locate(instance) : outside(name),
    works: isUp && (isFailing ? undefined : true),
  }));

/** Load balancers with health checks. OVN does not know the state of other backends. */
export function listOvnBalancers({ facts }: Cluster): readonly Service[] {
  const keyOf = ({ backend, network }: { backend: string; network: string }) => `${network} ${backend}`;
  const uuids = new Map(currentList(facts, ovnFacts, 'backends').map((one) => [keyOf(one), one.instanceUuid]));
  const failed = new Set(currentList(facts, ovnFacts, 'failedBackends').map((one) => `${keyOf(one)} ${one.protocol}`));
  return currentList(facts, ovnFacts, 'virtualServices').map(({ backends, network, protocol, vip }) => ({
    of: ovnBalancers,
    title: `${vip} of ${networkTitle(facts, network)}`,
    thing: thingId('balanced', network, vip, protocol),
    units: backends.map((backend) => {
      const instance = instancesByUuid(facts).get(uuids.get(keyOf({ backend, network })) ?? '');
      const host = instance ? hostOfInstance(instance) : outside(backend);
      return { name: host.name, host, works: !failed.has(`${keyOf({ backend, network })} ${protocol}`) };
    }),
  }));
}
