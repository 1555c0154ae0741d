import type { FactsView } from '../../engine/insight.ts';
import { isInDoubt } from '../../model/members/index-of-members.ts';
import { type Backend, backendsOf } from '../../model/services/backends.ts';
import { partOf, thingOf } from '../../model/things.ts';
import { programThing } from '../../model/things-of-facts.ts';
import { haproxyFacts } from '../../sources/haproxy/facts.ts';
import { servedBy } from '../framework/affected-instances.ts';
import { ifTwoSidesRepeat, type Side } from '../framework/conflicts.ts';
import {
  defineFault,
  type FaultDefinition,
  findingsOfCheck,
  findingsOfChecks,
  mutedInMaintenance,
  mutedWithMember,
  projectSuffix,
} from '../framework/definition.ts';
import { enumerate, type Fault, type Finding, labelSetsOf } from '../framework/finding.ts';
import { countLimit, inPercent, ratioLimit } from '../framework/limit.ts';
import { held, heldAs, heldForeign } from '../framework/recordings.ts';
import { promql, template } from '../framework/template.ts';
import { type Balancer, balancersOf, createFault, forEachBalancer } from './haproxy.ts';
import { dependenciesOf, memberAndDependenciesOf } from './programs.ts';

const haproxyNoServers = defineFault({
  name: 'HaproxyNoServers',
  isRequiredBecause: 'it mutes other alerts',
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
    file: 'haproxy',
    component: 'services',
    severity: 'critical',
    comment: [
      'A backend without configured servers is not down. Aggregated over load balancers, because one that reaches a',
      'server is sufficient.',
    ],
    expr: promql`min without (name, member, state) (${heldForeign('haproxy_backend_status')}{state="DOWN"}) == 1`,
    for: ['2m', 'ignores a restart of the only server, or its move to another member'],
    thingLabels: ['project', 'proxy'],
    firesFor: findingsOfCheck('HaproxyNoServers', ({ subject }) => subject.kind === 'backend'),
    summary: template`No server of {{ $labels.proxy }} is available${projectSuffix}`,
    description: template`
      No load balancer reaches any server of the backend {{ $labels.proxy }}, so its users get errors. Check the servers
      first, then the network between them and the load balancer. show stat at the socket of HAProxy shows the result of
      each health check.
    `,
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
    file: 'haproxy',
    component: 'services',
    severity: 'warning',
    comment: ['Aggregated over load balancers: the one that reports the most servers as down counts.'],
    expr: promql`max without (name, member, state) (${heldForeign('haproxy_backend_agg_server_status')}{state="DOWN"}) > 0`,
    for: ['5m', 'ignores a restart, and an instance that moves'],
    labels: mutedInMaintenance,
    thingLabels: ['project', 'proxy'],
    otherLabels: ['member', 'absent'],
    reports: findingsOfChecks('HaproxyNoServers'),
    coveredBy: 'HaproxyNoServers',
    summary: template`{{ $value }} of the servers of {{ $labels.proxy }} down{{ with $labels.member }} on {{ . }}{{ end }}${projectSuffix}`,
    description: template`
      Load balancers do not reach {{ $value }} of the servers of the backend {{ $labels.proxy }}, and use the others. A
      load balancer that reaches none returns errors. The overview, and show stat at the socket of HAProxy, name the
      servers.
    `,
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
    file: 'haproxy',
    component: 'services',
    severity: 'warning',
    for: ['10m', 'a restart of the agent'],
    labels: mutedWithMember,
    summary: 'HAProxy cannot reach agents of its servers: {{ $labels.name }}',
    description: template`
      HAProxy keeps the last weight and state that the agent has returned. A drained server stays drained, and an
      overloaded one gets as many requests as before. Check the agent on the server.
    `,
    dashboard: ['rackwatch-haproxy', 'Faults'],
  },
});

const maxErrors = ratioLimit(0.05, 'Responses of a frontend with a 5xx status, as a ratio.');

const minRequests = countLimit(0.2, 'Requests per second below which these errors are ignored.');

const frontendHttpResponsesRate5m = heldAs(
  'haproxy_frontend_http_responses_rate5m',
  'rate(haproxy_frontend_http_responses_total[5m]) and haproxy_frontend_http_responses_total',
);

const haproxyErrors = defineFault({
  name: 'HaproxyErrors',
  subject: 'error rates of services',
  limit: maxErrors,
  otherLimits: { min_rate: minRequests },
  alert: {
    file: 'haproxy',
    component: 'services',
    severity: 'warning',
    comment: [
      template`Aggregated over load balancers and response codes, for the ratio. Requires more than ${minRequests} requests per`,
      'second, because with less traffic a single error gives a high ratio.',
    ],
    expr: promql`
      sum without (name, member, code) (${frontendHttpResponsesRate5m}{code="5xx"})
      / (sum without (name, member, code) (${frontendHttpResponsesRate5m}) > ${minRequests}) > ${maxErrors}
    `,
    for: ['5m', 'ignores the deployment of a new version'],
    thingLabels: ['project', 'proxy'],
    reports: findingsOfChecks('HaproxyNoServers'),
    coveredBy: 'HaproxyNoServers',
    summary: template`{{ $value | humanizePercentage }} of the responses of {{ $labels.proxy }} are errors${projectSuffix}`,
    description: template`
      More than ${inPercent(maxErrors)} of the responses of the frontend {{ $labels.proxy }} have a 5xx status. HAProxy itself returns 503
      if no server is available, and 504 after a timeout. Other errors come from the servers; see their logs.
    `,
    dashboard: ['rackwatch-haproxy', '5xx rate'],
  },
});

const maxQueued = countLimit(0, 'Maximum number of requests that wait for a server of a backend.');

const haproxyQueue = defineFault({
  name: 'HaproxyQueue',
  limit: maxQueued,
  alert: {
    file: 'haproxy',
    component: 'services',
    severity: 'warning',
    comment: ['Aggregated over load balancers, which have the same servers.'],
    expr: promql`max without (name, member) (${held('haproxy_backend_current_queue')}) > ${maxQueued}`,
    for: ['5m', 'ignores a short peak of requests'],
    summary: template`Requests to {{ $labels.proxy }} wait for a server${projectSuffix}`,
    description: template`
      All servers of the backend {{ $labels.proxy }} have reached maxconn, so {{ $value }} more requests wait at the
      load balancer. Users notice the delay. The usual cause is slow or missing servers, not more users.
    `,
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
