import { partOf } from '../../model/things.ts';
import { programThing } from '../../model/things-of-facts.ts';
import { type Frontend, type HaproxyFacts, haproxyFacts } from '../../sources/haproxy/facts.ts';
import type { CheckInput, Find } from '../framework/check.ts';
import { defineFault, type FaultDefinition, findingsOfCheck, mutedWithMember } from '../framework/definition.ts';
import { ifItRepeats } from '../framework/delay-rules.ts';
import { type Fault, plural } from '../framework/finding.ts';
import type { Limits } from '../framework/limit.ts';
import { countLimit, ratioLimit } from '../framework/limit.ts';
import { checkControlChannel, isOfOneProgram, memberAndDependenciesOf } from './programs.ts';

const haproxyDown = defineFault({
  name: 'HaproxyDown',
  action: 'Start NAME',
  delays: [ifItRepeats],
  metrics: ['haproxy_up'],
  check: checkControlChannel('HAProxy', haproxyFacts),
  alert: {
    group: 'haproxy',
    component: 'services',
    severity: 'warning',
    for: ['2m', 'longer than a restart, or the start of a container that was moved'],
    labels: mutedWithMember,
    thingLabels: ['project', 'name'],
    otherLabels: ['member'],
    isAboutReach: true,
    firesFor: findingsOfCheck('HaproxyDown', isOfOneProgram),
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
    group: 'haproxy',
    component: 'services',
    severity: 'warning',
    for: ['10m', 'an operator may stop a frontend briefly to move its clients'],
    labels: mutedWithMember,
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
    group: 'haproxy',
    component: 'services',
    severity: 'warning',
    for: ['5m', 'ignores a short peak of requests'],
    thingLabels: ['project', 'name', 'proxy'],
    otherLabels: ['member'],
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
    group: 'haproxy',
    component: 'services',
    severity: 'warning',
    for: ['2m', 'ignores a mistake that is corrected immediately'],
    thingLabels: ['project', 'name'],
    otherLabels: ['member'],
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
    group: 'haproxy',
    component: 'services',
    severity: 'info',
    for: ['60m', 'old workers exit when their clients disconnect'],
    labels: mutedWithMember,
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
