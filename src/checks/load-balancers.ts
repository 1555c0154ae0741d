import type { FactsView } from '../engine/insight.ts';
import { type Backend, backendsOf } from '../model/backends.ts';
import { isRunning } from '../model/cluster-view.ts';
import { instancesByUuid } from '../model/index-of-instances.ts';
import { networkTitle } from '../model/index-of-networks.ts';
import { type Frontend, type HaproxyFacts, haproxyFacts } from '../sources/haproxy/facts.ts';
import type { InstanceFacts } from '../sources/lxd/facts.ts';
import { type BackendFacts, type OvnFacts, ovnFacts, type VirtualServiceFacts } from '../sources/ovn/facts.ts';
import { agentSilent, frontendStopped, oldWorkersAlert } from './alerts.ts';
import { type Check, type CheckInput, checkTargetsOf, defineCheck } from './check.ts';
import { enumerate, type Fault, plural } from './finding.ts';
import { checkControlChannel, dependenciesOf, memberAndDependenciesOf, programId } from './programs.ts';
import { thingId } from './things.ts';

/** Facts of a load balancer that answers. */
type Balancer = Partial<HaproxyFacts> & Pick<HaproxyFacts, 'service'>;

const balancersOf = ({ facts }: CheckInput): readonly Balancer[] =>
  facts
    .of(haproxyFacts)
    .flatMap(({ facts: { service, ...rest }, up }) => (up && service ? [{ ...rest, service }] : []));

const checkBalancers = (
  options: Pick<Check, 'name' | 'alert'>,
  find: (balancer: Balancer, all: readonly Balancer[]) => readonly Fault[],
): Check =>
  defineCheck({ ...options, part: 'services' }, (input) =>
    balancersOf(input).flatMap((balancer, _, all) => find(balancer, all)),
  );

const checkOvn = checkTargetsOf(ovnFacts, 'services');

const virtualServiceId = ({ protocol, vip }: VirtualServiceFacts): string => thingId('balanced', `${vip}/${protocol}`);

function findInstance(
  { backends = [] }: Partial<OvnFacts>,
  facts: FactsView,
  { backend, network }: Pick<BackendFacts, 'backend' | 'network'>,
): InstanceFacts | undefined {
  const found = backends.find((candidate) => candidate.backend === backend && candidate.network === network);
  return found && instancesByUuid(facts).get(found.instanceUuid);
}

export const loadBalancerChecks: readonly Check[] = [
  checkControlChannel('HaproxyDown', 'HAProxy', haproxyFacts),
  defineCheck({ name: 'HaproxyNoServers', part: 'services' }, (input) => {
    const backends = backendsOf(input.facts);
    return [
      ...backends.flatMap(findBackendOutage),
      ...balancersOf(input).flatMap((balancer) => findUnreachableBackends(balancer, backends)),
    ];
  }),
  defineCheck({ name: 'HaproxyServerDown', part: 'services' }, ({ facts }) =>
    backendsOf(facts)
      .filter(hasServerUp)
      .flatMap(({ name: backend, servers }) =>
        servers
          // Servers that are in maintenance or drained (`isAdminDown`) are not faulty.
          .filter(({ isAdminDown, isUp }) => !isUp && !isAdminDown)
          .map(({ instance, name }) => ({
            state: 'degraded',
            thing: thingId('backend', backend, name),
            name: `${name} of ${backend}`,
            text: `the server ${name} of the backend ${backend} is down`,
            plural: 'servers of backends are down',
            ...(instance && memberAndDependenciesOf(instance)),
          })),
      ),
  ),
  checkBalancers({ name: 'HaproxyFrontendStopped', alert: frontendStopped }, findStoppedFrontends),
  checkBalancers({ name: 'HaproxySessionsNearLimit' }, ({ frontends = [], service }) =>
    frontends.filter(isNearlyFull).map(({ limit = 0, name, sessions = 0 }) => {
      const subject = name === '' ? 'HAProxy' : `the frontend ${name}`;
      return createFault(service, name, {
        text: `${subject} on ${service.name} has ${sessions} of ${limit} connections`,
      });
    }),
  ),
  checkBalancers({ name: 'HaproxyReloadFailed' }, ({ failedReloads = 0, service }) => {
    const text = `HAProxy on ${service.name} rejects its new configuration`;
    return failedReloads > 0 ? [createFault(service, 'reload', { text })] : [];
  }),
  checkBalancers({ name: 'HaproxyOldWorkers', alert: oldWorkersAlert }, ({ oldWorkers = 0, service }) => {
    const text = `${plural(oldWorkers, 'old worker')} of HAProxy on ${service.name} still run after reloads`;
    return oldWorkers > MAX_OLD_WORKERS ? [createFault(service, 'workers', { state: 'info', text })] : [];
  }),
  checkBalancers({ name: 'HaproxyAgentSilent', alert: agentSilent }, ({ servers = [], service }) => {
    const silent = servers
      .filter(({ isAgentCheckFailing }) => isAgentCheckFailing)
      .map(({ backend, name }) => `${backend}/${name}`);
    const agents = silent.length === 1 ? 'agent of the server' : 'agents of the servers';
    const text = `HAProxy on ${service.name} does not reach the ${agents} ${enumerate(silent)}`;
    return silent.length > 0 ? [createFault(service, 'agents', { text })] : [];
  }),
  checkOvn(
    { name: 'OvnLoadBalancerDown', needs: ['load-balancers'], subject: 'the state of the load balancers' },
    (ovn, { facts }) =>
      (ovn.virtualServices ?? []).filter(hasNoOnlineBackend).map((virtualService) => {
        const { backends, network, protocol, vip } = virtualService;
        const instances = backends.map((backend) => findInstance(ovn, facts, { backend, network }));
        const stopped = instances.flatMap((instance) => (instance && !isRunning(instance) ? [instance] : []));
        return {
          state: 'broken',
          thing: virtualServiceId(virtualService),
          name: `${vip}/${protocol}`,
          text: `no backend of ${vip}/${protocol} answers its health check`,
          // Stopped instances explain the outage only if the instances of all backends are stopped.
          dependsOn: stopped.length < backends.length ? [] : stopped.flatMap(dependenciesOf),
        };
      }),
  ),
  checkTargetsOf(ovnFacts, 'network')({ name: 'OvnBackendDown' }, (ovn, { facts }) =>
    (ovn.failedBackends ?? []).map(({ backend, network, protocol, state }) => {
      const instance = findInstance(ovn, facts, { backend, network });
      const usesBackend = (service: VirtualServiceFacts) =>
        service.network === network && service.protocol === protocol && service.backends.includes(backend);
      return {
        state: 'degraded',
        thing: thingId('backend', network, backend, protocol),
        name: backend,
        text: `the backend ${backend} on ${networkTitle(facts, network)} is ${state}`,
        plural: 'backends of load balancers are down',
        dependsOn: dependenciesOf(instance),
        possibleCauses: (ovn.virtualServices ?? [])
          .filter(hasNoOnlineBackend)
          .filter(usesBackend)
          .map(virtualServiceId),
      };
    }),
  ),
];

const hasNoOnlineBackend = ({ online }: VirtualServiceFacts): boolean => online === 0;

/** Same threshold as HaproxySessionsNearLimit. */
const MAX_SESSION_RATIO = 0.9;
const isNearlyFull = ({ limit, sessions = 0 }: Frontend): boolean =>
  limit !== undefined && sessions / limit > MAX_SESSION_RATIO;

/** A few old workers remain while clients keep their connections, such as WebSockets. */
const MAX_OLD_WORKERS = 5;

/** A fault of one load balancer. `subject` is a proxy name, a topic such as `reload`, or empty for the process. */
const createFault = (
  service: HaproxyFacts['service'],
  subject: string,
  fault: Pick<Fault, 'text'> & Partial<Fault>,
) => ({
  state: 'degraded' as const,
  name: subject === '' ? service.name : `${subject} on ${service.name}`,
  thing: [programId('HAProxy', service), ...(subject === '' ? [] : [subject])].join('.'),
  ...memberAndDependenciesOf(service),
  ...fault,
});

const hasServerUp = ({ servers }: Backend): boolean => servers.some(({ isUp }) => isUp);

/** Reports a backend without a usable server. Clients get errors even if the servers are only in maintenance. */
function findBackendOutage(backend: Backend): readonly Fault[] {
  if (hasServerUp(backend)) return [];
  const { name, servers } = backend;
  const subject = servers.length === 1 ? 'the only server' : 'all servers';
  const state = servers.every(({ isAdminDown }) => isAdminDown) ? 'in maintenance or drained' : 'down';
  // Host failures explain the outage only if every server is on a host that is down, or is in maintenance.
  const isExplained = servers.every(({ isInstanceDown, isAdminDown }) => isInstanceDown || isAdminDown);
  return [
    {
      state: 'broken',
      thing: thingId('backend', name),
      name,
      isOutOfService: true,
      text: `${subject} of the backend ${name} ${servers.length === 1 ? 'is' : 'are'} ${state}`,
      dependsOn: isExplained ? servers.flatMap(({ instance }) => dependenciesOf(instance)) : [],
    },
  ];
}

/**
 * Reports backends that this load balancer cannot reach, although another load balancer can. Clients of this load
 * balancer get errors.
 */
function findUnreachableBackends({ servers = [], service }: Balancer, backends: readonly Backend[]): readonly Fault[] {
  const unreachable = new Set(servers.map(({ backend }) => backend));
  for (const { backend, isUp } of servers) if (isUp) unreachable.delete(backend);
  return backends
    .filter((backend) => backend.balancers.includes(service) && unreachable.has(backend.proxy) && hasServerUp(backend))
    .map(({ proxy }) =>
      createFault(service, proxy, { text: `${service.name} reaches no server of the backend ${proxy}` }),
    );
}

/** A stopped frontend is only `degraded` if clients can still use it on another load balancer of the project. */
function findStoppedFrontends({ frontends = [], service }: Balancer, all: readonly Balancer[]): readonly Fault[] {
  const openFrontends = new Set(
    all
      .filter((balancer) => balancer.service.project === service.project)
      .flatMap((balancer) => balancer.frontends ?? [])
      .flatMap(({ isOpen, name }) => (isOpen === false ? [] : [name])),
  );
  return frontends
    .filter(({ isOpen }) => isOpen === false)
    .map(({ name }) =>
      createFault(service, name, {
        state: openFrontends.has(name) ? 'degraded' : 'broken',
        text: `the frontend ${name} on ${service.name} is stopped and refuses clients`,
      }),
    );
}
