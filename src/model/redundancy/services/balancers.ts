import type { Service as Program } from '../../../config/services.ts';
import { haproxyFacts } from '../../../sources/haproxy/facts.ts';
import { ovnFacts } from '../../../sources/ovn/facts.ts';
import { instancesByUuid } from '../../instances/index-of-instances.ts';
import { currentList } from '../../known-list.ts';
import { networkTitle } from '../../network/index-of-networks.ts';
import { type Backend, backendsOf } from '../../services/backends.ts';
import { thingOf } from '../../things.ts';
import { hostOfInstance } from '../survival/hosts.ts';
import type { Service, ServiceKind, Survey, Unit } from './service.ts';

const common = { kind: 'service', services: 'HAProxy backends' } as const;
const balancers: ServiceKind = { condition: { ...common, units: 'load balancers', check: 'HaproxyDown' } };
const servers: ServiceKind = {
  component: 'backend',
  resource: 'backend',
  condition: { ...common, units: 'servers', check: 'HaproxyNoServers' },
  isMobile: true,
};
const ovnBalancers: ServiceKind = {
  condition: { kind: 'service', services: 'OVN load balancers', units: 'backends', check: 'OvnLoadBalancerDown' },
  isMobile: true,
};

/** Each backend needs at least one working server, and at least one load balancer that reaches a server. */
export function listHaproxyServices(survey: Survey): readonly Service[] {
  const groups = Map.groupBy(backendsOf(survey.facts), (backend) => identifyService(survey, backend));
  return [...groups.values()].flatMap((backends) => {
    const { name, proxy } = backends[0] as Backend;
    const subject = { title: `the backend ${name}`, thing: thingOf('backend', name) };
    const programs = backends.flatMap((backend) => backend.balancers);
    const services = backends.map((backend) => toService(survey, backend));
    return [
      { of: balancers, subject, units: programs.map((program) => toBalancer(survey, program, proxy)) },
      { of: servers, name, subject, units: services.flatMap(({ units }) => units), isUncounted: true },
      ...services,
    ];
  });
}

/**
 * Backends with the same name but no common server are still one service if their load balancers share an anycast
 * address, or if their servers are not instances, such as a local cache on each load balancer.
 */
function identifyService({ locate }: Survey, backend: Backend): string {
  const nics = backend.balancers.flatMap((program) => locate(program).instance?.nics ?? []);
  const routes = [...new Set(nics.flatMap(({ externalRoutes }) => externalRoutes))].toSorted();
  const isShared = routes.length > 0 || backend.servers.every(({ instance }) => !instance);
  return JSON.stringify(isShared ? [backend.project, backend.proxy, routes] : [backend.name]);
}

function toBalancer({ facts, locate }: Survey, program: Program, proxy: string): Unit {
  const { frontends = [], servers: all = [] } =
    facts.of(haproxyFacts).find((target) => target.facts.service === program)?.facts ?? {};
  const named = frontends.filter(({ name }) => name !== '');
  const accepts = named.length === 0 || named.some(({ isOpen }) => isOpen !== false);
  return {
    name: program.name,
    thing: thingOf('program', 'haproxy', program.project, program.name),
    host: locate(program),
    works: accepts && all.some(({ backend, isUp }) => backend === proxy && isUp),
  };
}

/** Servers in maintenance are not expected, as long as two remain. */
const toService = ({ locate }: Survey, backend: Backend): Service => ({
  of: servers,
  name: backend.name,
  units: backend.servers.map(({ instance, isFailing, isUp, name }) => ({
    name,
    host: instance ? locate(instance) : { name },
    works: isUp,
    // A server that only some load balancers reach may be reached by none of those that remain.
    isUnproven: isFailing,
  })),
  expected: Math.max(2, backend.servers.filter(({ isAdminDown }) => !isAdminDown).length),
  isUncounted: backend.servers.length < 2,
  needs: [thingOf('backend', backend.name)],
});

/** Load balancers with health checks. OVN does not know the state of other backends. */
export function listOvnBalancers({ facts }: Survey): readonly Service[] {
  const keyOf = ({ backend, network }: { backend: string; network: string }) => `${network} ${backend}`;
  const uuids = new Map(
    currentList(facts, ovnFacts, 'backends').map((backend) => [keyOf(backend), backend.instanceUuid]),
  );
  const failed = new Set(
    currentList(facts, ovnFacts, 'failedBackends').map((backend) => `${keyOf(backend)} ${backend.protocol}`),
  );
  return currentList(facts, ovnFacts, 'virtualServices').map(({ backends, network, protocol, vip }) => ({
    of: ovnBalancers,
    subject: { title: `${vip} of ${networkTitle(facts, network)}`, thing: thingOf('balanced', network, vip, protocol) },
    units: backends.map((backend) => {
      const instance = instancesByUuid(facts).get(uuids.get(keyOf({ backend, network })) ?? '');
      const host = instance ? hostOfInstance(instance) : { name: backend };
      return { name: host.name, host, works: !failed.has(`${keyOf({ backend, network })} ${protocol}`) };
    }),
  }));
}
