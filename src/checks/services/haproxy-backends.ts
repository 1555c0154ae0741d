import type { FactsView } from '../../engine/insight.ts';
import { percent } from '../../engine/units.ts';
import { isInDoubt } from '../../model/members/index-of-members.ts';
import { type Backend, backendsOf } from '../../model/services/backends.ts';
import { partOf, thingOf } from '../../model/things.ts';
import { programThing } from '../../model/things-of-facts.ts';
import { haproxyFacts } from '../../sources/haproxy/facts.ts';
import { servedBy } from '../framework/affected-instances.ts';
import type { CheckContext } from '../framework/check.ts';
import { ifTwoSidesRepeat, type Side } from '../framework/conflicts.ts';
import {
  defineFault,
  type FaultDefinition,
  findingsOfCheck,
  mutedInMaintenance,
  mutedWithMember,
} from '../framework/definition.ts';
import { untilItsAlert } from '../framework/delay-rules.ts';
import { enumerate, type Fault, type Finding, labelSetsOf } from '../framework/finding.ts';
import { countLimit, ratioLimit } from '../framework/limit.ts';
import { groupSeries, type Measured, measuredCheck, totalRateOf } from '../framework/measured.ts';
import { type Balancer, balancersOf, createFault, forEachBalancer } from './haproxy.ts';
import { dependenciesOf, memberAndDependenciesOf } from './programs.ts';

const haproxyNoServers = defineFault({
  name: 'HaproxyNoServers',
  action: 'Start or enable a server of the backend(s) NAME',
  delays: [ifTwoSidesRepeat(listDisagreeing)],
  check: {
    part: 'services',
    find: (input) => {
      const backends = backendsOf(input.facts);
      return [
        ...backends.flatMap((backend) => findBackendOutage(backend, input.facts)),
        ...balancersOf(input).flatMap((balancer) => findUnreachableBackends(balancer, backends)),
      ];
    },
  },
  alert: {
    group: 'haproxy',
    component: 'services',
    severity: 'critical',
    for: ['2m', 'ignores a restart of the only server, or its move to another member'],
    thingLabels: ['project', 'proxy'],
    firesFor: findingsOfCheck('HaproxyNoServers', ({ subject }) => subject.kind === 'backend'),
    dashboard: ['rackwatch-haproxy', 'Backends down'],
  },
});

const hasServerUp = ({ servers }: Backend): boolean => servers.some(({ isUp }) => isUp);

/** Reports a backend without a usable server. Clients get errors even if the servers are only in maintenance. */
function findBackendOutage(backend: Backend, facts: FactsView): readonly Fault[] {
  if (hasServerUp(backend)) return [];
  const { name, project, proxy, servers } = backend;
  const subject = servers.length === 1 ? 'the only server' : 'all servers';
  const state = servers.every(({ isAdminDown }) => isAdminDown) ? 'in maintenance or drained' : 'down';
  // Host failures explain the outage only if every server is on a host that may be down, or is in maintenance.
  const isExplained = servers.every(
    ({ isAdminDown, isInstanceDown, member = '' }) => isInstanceDown || isAdminDown || isInDoubt(facts, member),
  );
  return [
    {
      state: 'broken',
      thing: thingOf('backend', name),
      labels: { project, proxy },
      name,
      isOutOfService: true,
      text: `${subject} of the backend ${name} ${servers.length === 1 ? 'is' : 'are'} ${state}`,
      affects: servedBy(servers.map(({ instance }) => instance)),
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

/** The load balancer that reaches no server, and the one that most recently reported a working server. */
function listDisagreeing(finding: Finding, facts: FactsView): readonly Side[] {
  const [{ name, project, proxy } = {}] = labelSetsOf(finding);
  const isOwn = (service?: Balancer['service']) => service?.name === name && service?.project === project;
  const { balancers } = backendsOf(facts).find((one) => one.proxy === proxy && one.balancers.some(isOwn)) ?? {};
  const targets = facts.of(haproxyFacts).filter(({ facts: { service } }) => service && balancers?.includes(service));
  const [other] = targets
    .filter(({ facts: { servers } }) => servers?.some(({ backend, isUp }) => isUp && backend === proxy))
    .sort((a, b) => a.ageSeconds - b.ageSeconds);
  return targets.filter((one) => one === other || isOwn(one.facts.service)).map(({ target }) => [haproxyFacts, target]);
}

/** Servers that are in maintenance or drained are not failing. */
function findFailingServers({ balancers, name: backend, project, proxy, servers }: Backend): readonly Fault[] {
  const failing = servers.filter(({ isFailing }) => isFailing);
  const byMember = Map.groupBy(failing, ({ homeMember = '' }) => homeMember);
  return failing.map(({ homeMember: member = '', instance, isUp, name }) => ({
    state: 'degraded',
    thing: thingOf('backend', backend, name),
    name: `${name} of ${backend}`,
    // Names may contain dots, so servers of different backends can have the same id.
    items: [backend],
    labels: { project, proxy, member, absent: member },
    value: byMember.get(member)?.length,
    text: `the server ${name} of the backend ${backend} is down${isUp ? ' for some load balancers' : ''}`,
    plural: 'servers of backends are down',
    affects: servedBy([instance]),
    possibleCauses: isUp ? balancers.map((service) => partOf(programThing('HAProxy', service), proxy).id) : [],
    ...(instance && memberAndDependenciesOf(instance)),
  }));
}

const haproxyServerDown = defineFault({
  name: 'HaproxyServerDown',
  action: 'Start the server(s) NAME',
  check: {
    part: 'services',
    find: ({ facts }) => backendsOf(facts).filter(hasServerUp).flatMap(findFailingServers),
  },
  alert: {
    group: 'haproxy',
    component: 'services',
    severity: 'warning',
    for: ['5m', 'ignores a restart, and an instance that moves'],
    labels: mutedInMaintenance,
    thingLabels: ['project', 'proxy'],
    otherLabels: ['member', 'absent'],
    dashboard: ['rackwatch-haproxy', 'Backends'],
  },
});

const haproxyAgentSilent = defineFault({
  name: 'HaproxyAgentSilent',
  action: 'Start the agent that HAProxy asks',
  check: {
    part: 'services',
    find: forEachBalancer(({ servers = [], service }) => {
      const silent = servers
        .filter(({ isAgentCheckFailing }) => isAgentCheckFailing)
        .map(({ backend, name }) => `${backend}/${name}`);
      const agents = silent.length === 1 ? 'agent of the server' : 'agents of the servers';
      const text = `HAProxy on ${service.name} does not reach the ${agents} ${enumerate(silent)}`;
      return silent.length > 0 ? [createFault(service, 'agents', { text, items: silent })] : [];
    }),
  },
  alert: {
    group: 'haproxy',
    component: 'services',
    severity: 'warning',
    for: ['10m', 'a restart of the agent'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-haproxy', 'Faults'],
  },
});

const maxErrors = ratioLimit(0.05, 'Responses of a frontend with a 5xx status, as a ratio.');

const minRequests = countLimit(0.2, 'Requests per second below which these errors are ignored.');

/** Sums all load balancers up. With little traffic, a single error would give a high ratio. */
function judgeErrors(
  series: readonly [Measured<'project' | 'proxy' | 'code'>, ...Measured<'project' | 'proxy' | 'code'>[]],
  { findings, limits }: CheckContext,
): Fault | [] {
  const total = totalRateOf(series);
  const ratio = totalRateOf(series.filter(({ labels }) => labels.code === '5xx')) / total;
  if (total <= limits.of(minRequests) || ratio <= limits.of(maxErrors)) return [];
  const { project, proxy } = series[0].labels;
  // HAProxy itself answers with 503 for a backend without servers, and does not say which frontends use it.
  const outages = findings.filter(
    (one) => one.check === 'HaproxyNoServers' && labelSetsOf(one)[0]?.['project'] === project,
  );
  return {
    state: 'degraded',
    thing: thingOf('program', 'HAProxy', 'frontend', project, proxy),
    name: proxy,
    labels: { project, proxy },
    value: ratio,
    text: `${percent(ratio)} of the responses of the frontend ${proxy} are errors`,
    possibleCauses: outages.map(({ thing }) => thing),
  };
}

const haproxyErrors = defineFault({
  name: 'HaproxyErrors',
  action: 'Read the logs of the servers behind NAME',
  stableText: 'many responses of the frontend NAME are errors',
  subject: 'error rates of services',
  limit: maxErrors,
  otherLimits: { min_rate: minRequests },
  delays: [untilItsAlert],
  metrics: ['haproxy_frontend_http_responses_total'],
  check: measuredCheck({
    part: 'services',
    source: haproxyFacts,
    metrics: ['haproxy_frontend_http_responses_total'],
    labels: ['project', 'proxy', 'name', 'code'],
    windowMinutes: 5,
    find: (series, context) => groupSeries(series, 'project', 'proxy').flatMap((own) => judgeErrors(own, context)),
  }),
  alert: {
    group: 'haproxy',
    component: 'services',
    severity: 'warning',
    for: ['5m', 'ignores the deployment of a new version'],
    thingLabels: ['project', 'proxy'],
    dashboard: ['rackwatch-haproxy', '5xx rate'],
  },
});

const maxQueued = countLimit(0, 'Maximum number of requests that wait for a server of a backend.');

const haproxyQueue = defineFault({
  name: 'HaproxyQueue',
  action: 'Look for slow or missing servers of the backend(s) NAME',
  limit: maxQueued,
  delays: [untilItsAlert],
  metrics: ['haproxy_backend_current_queue'],
  check: measuredCheck({
    part: 'services',
    source: haproxyFacts,
    metrics: ['haproxy_backend_current_queue'],
    labels: ['project', 'proxy', 'name'],
    find(series, { limits }) {
      const queues = series.filter(({ value }) => value > limits.of(maxQueued));
      return groupSeries(queues, 'project', 'proxy').map(([{ labels, value }]) => ({
        state: 'degraded',
        thing: thingOf('program', 'HAProxy', 'queue', labels.project, labels.proxy),
        name: labels.proxy,
        labels: { project: labels.project, proxy: labels.proxy },
        value,
        text: `requests to the backend ${labels.proxy} wait for a server`,
        hint: 'All its servers have reached maxconn, so users notice a delay',
      }));
    },
  }),
  alert: {
    group: 'haproxy',
    component: 'services',
    severity: 'warning',
    for: ['5m', 'ignores a short peak of requests'],
    thingLabels: ['project', 'proxy'],
    dashboard: ['rackwatch-haproxy', 'Queued requests'],
  },
});

export const haproxyBackendFaults: readonly FaultDefinition[] = [
  haproxyNoServers,
  haproxyServerDown,
  haproxyAgentSilent,
  haproxyErrors,
  haproxyQueue,
];
