import { partOf } from '../../model/things.ts';
import { programThing } from '../../model/things-of-facts.ts';
import { type Frontend, type HaproxyFacts, haproxyFacts } from '../../sources/haproxy/facts.ts';
import type { CheckInput, Find } from '../framework/check.ts';
import { defineFault, type FaultDefinition, findingsOfCheck, mutedWithMember } from '../framework/definition.ts';
import { ifItRepeats } from '../framework/delay-rules.ts';
import { type Fault, plural } from '../framework/finding.ts';
import { countLimit, ratioLimit } from '../framework/limit.ts';
import { heldForeign } from '../framework/recordings.ts';
import { type Limits, promql, template } from '../framework/template.ts';
import { checkControlChannel, isOfOneProgram, memberAndDependenciesOf } from './programs.ts';

const haproxyDown = defineFault({
  name: 'HaproxyDown',
  action: 'Start NAME',
  delays: [ifItRepeats],
  metrics: ['haproxy_up'],
  check: checkControlChannel('HAProxy', haproxyFacts),
  alert: {
    file: 'haproxy',
    component: 'services',
    severity: 'warning',
    for: ['2m', 'longer than a restart, or the start of a container that was moved'],
    labels: mutedWithMember,
    thingLabels: ['project', 'name'],
    otherLabels: ['member'],
    isAboutReach: true,
    firesFor: findingsOfCheck('HaproxyDown', isOfOneProgram),
    summary: 'HAProxy in {{ $labels.name }} does not answer',
    description: template`
      {{ $labels.name }}{{ with $labels.member }} on {{ . }}{{ end }} runs, but HAProxy in it does not respond at its
      socket. Clients of this load balancer get no response. Run systemctl status haproxy in the instance, and withdraw
      its address until it works.
    `,
    dashboard: ['rackwatch-haproxy', 'Load balancers'],
  },
});

/** Facts of a load balancer that answers. */
export type Balancer = Partial<HaproxyFacts> & Pick<HaproxyFacts, 'service'>;

export const balancersOf = ({ facts }: CheckInput): readonly Balancer[] =>
  facts
    .of(haproxyFacts)
    .flatMap(({ facts: { service, ...rest }, up }) => (up && service ? [{ ...rest, service }] : []));

export const forEachBalancer =
  (find: (balancer: Balancer, all: readonly Balancer[], input: CheckInput) => readonly Fault[]): Find =>
  (input) =>
    balancersOf(input).flatMap((balancer, _, all) => find(balancer, all, input));

const haproxyFrontendStopped = defineFault({
  name: 'HaproxyFrontendStopped',
  action: 'Enable the frontend of HAProxy',
  check: {
    part: 'services',
    find: forEachBalancer(findStoppedFrontends),
  },
  alert: {
    file: 'haproxy',
    component: 'services',
    severity: 'warning',
    for: ['10m', 'an operator may stop a frontend briefly to move its clients'],
    labels: mutedWithMember,
    summary: 'A frontend is stopped: {{ $labels.name }}',
    description: template`
      HAProxy rejects all clients of this frontend, although its servers may work. It was disabled at the socket of
      HAProxy. If it is paused, the command enable frontend NAME enables it again. If it is stopped, reload HAProxy.
    `,
    dashboard: ['rackwatch-haproxy', 'Faults'],
  },
});

/** A fault of one load balancer. `subject` is a proxy name, a topic such as `reload`, or empty for the process. */
export const createFault = (
  service: HaproxyFacts['service'],
  subject: string,
  fault: Pick<Fault, 'text'> & Partial<Fault>,
) => ({
  state: 'degraded' as const,
  name: subject === '' ? service.name : `${subject} on ${service.name}`,
  thing: partOf(programThing('HAProxy', service), ...(subject === '' ? [] : [subject])),
  labels: { project: service.project, name: service.name, proxy: subject },
  ...memberAndDependenciesOf(service),
  ...fault,
});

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

const maxSessionsUsed = ratioLimit(0.9, 'Sessions of a frontend or of HAProxy, as a ratio of their limit.');

const isNearlyFull = ({ limit, sessions = 0 }: Frontend, limits: Limits): boolean =>
  limit !== undefined && sessions / limit > limits.of(maxSessionsUsed);

const haproxySessionsNearLimit = defineFault({
  name: 'HaproxySessionsNearLimit',
  action: 'Raise maxconn, or shorten the timeouts of HAProxy',
  stableText: 'HAProxy is near its limit of connections',
  limit: maxSessionsUsed,
  check: {
    part: 'services',
    find: forEachBalancer(({ frontends = [], service }, _, { limits }) =>
      frontends
        .filter((frontend) => isNearlyFull(frontend, limits))
        .map(({ limit = 0, name, sessions = 0 }) => {
          const subject = name === '' ? 'HAProxy' : `the frontend ${name}`;
          return createFault(service, name, {
            text: `${subject} on ${service.name} has ${sessions} of ${limit} connections`,
            value: sessions / limit,
          });
        }),
    ),
  },
  alert: {
    file: 'haproxy',
    component: 'services',
    severity: 'warning',
    expr: promql`
      ${heldForeign('haproxy_frontend_current_sessions')} / (${heldForeign('haproxy_frontend_limit_sessions')} > 0) > ${maxSessionsUsed}
      or ${heldForeign('haproxy_process_current_connections')} / (${heldForeign('haproxy_process_max_connections')} > 0) > ${maxSessionsUsed}
    `,
    for: ['5m', 'ignores a short peak of requests'],
    thingLabels: ['project', 'name', 'proxy'],
    otherLabels: ['member'],
    summary:
      '{{ with $labels.proxy }}{{ . }}{{ else }}HAProxy{{ end }}{{ with $labels.name }} in {{ . }}{{ end }} uses {{ $value | humanizePercentage }} of its allowed sessions',
    description: template`
      When {{ with $labels.proxy }}the frontend {{ . }}{{ else }}HAProxy{{ end }} reaches its limit, it accepts no more
      connections, and clients hang. Increase maxconn if there is enough memory, or find the clients with many sessions.
    `,
    dashboard: ['rackwatch-haproxy', 'Sessions'],
  },
});

const haproxyReloadFailed = defineFault({
  name: 'HaproxyReloadFailed',
  action: 'Correct the configuration of HAProxy, and reload it',
  metrics: ['haproxy_failed_reloads'],
  check: {
    part: 'services',
    find: forEachBalancer(({ failedReloads = 0, service }) => {
      const text = `HAProxy on ${service.name} rejects its new configuration`;
      return failedReloads > 0 ? [createFault(service, 'reload', { text })] : [];
    }),
  },
  alert: {
    file: 'haproxy',
    component: 'services',
    severity: 'warning',
    for: ['2m', 'ignores a mistake that is corrected immediately'],
    thingLabels: ['project', 'name'],
    otherLabels: ['member'],
    summary: 'HAProxy in {{ $labels.name }} rejects its new configuration',
    description: template`
      The last reload of HAProxy in {{ $labels.name }} has failed. It keeps its previous configuration, and would not
      start after a reboot. Run haproxy -c -f /etc/haproxy/haproxy.cfg in the instance to find the mistake.
    `,
    dashboard: ['rackwatch-haproxy', 'Failed reloads'],
  },
});

/** A few old workers remain while clients keep their connections, such as WebSockets. */
const maxOldWorkers = countLimit(5, 'Maximum number of HAProxy workers that still run after reloads.');

const haproxyOldWorkers = defineFault({
  name: 'HaproxyOldWorkers',
  action: 'End the old workers of HAProxy',
  stableText: 'old workers of HAProxy still run',
  limit: maxOldWorkers,
  check: {
    part: 'services',
    find: forEachBalancer(({ oldWorkers = 0, service }, _, { limits }) => {
      const text = `${plural(oldWorkers, 'old worker')} of HAProxy on ${service.name} still run after reloads`;
      return oldWorkers > limits.of(maxOldWorkers) ? [createFault(service, 'workers', { state: 'info', text })] : [];
    }),
  },
  alert: {
    file: 'haproxy',
    component: 'services',
    severity: 'info',
    for: ['60m', 'old workers exit when their clients disconnect'],
    labels: mutedWithMember,
    summary: 'HAProxy has many old workers: {{ $labels.name }}',
    description: template`
      Each reload leaves a worker that serves its old connections with the old configuration, and keeps its memory. Set
      hard-stop-after in the section global, or reload less often.
    `,
    dashboard: ['rackwatch-haproxy', 'Faults'],
  },
});

export const haproxyFaults: readonly FaultDefinition[] = [
  haproxyDown,
  haproxyFrontendStopped,
  haproxySessionsNearLimit,
  haproxyReloadFailed,
  haproxyOldWorkers,
];
