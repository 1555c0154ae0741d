import type { FactsView } from '../../engine/insight.ts';
import { isRunning } from '../../model/cluster-view.ts';
import { instanceName, instancesByUuid } from '../../model/instances/index-of-instances.ts';
import { networkTitle } from '../../model/network/index-of-networks.ts';
import { listListeners } from '../../model/network/listeners.ts';
import type { Thing } from '../../model/things.ts';
import { thingOf } from '../../model/things.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { type BackendFacts, type OvnFacts, ovnFacts, type VirtualServiceFacts } from '../../sources/ovn/facts.ts';
import { servedBy } from '../framework/affected-instances.ts';
import { allOf, forEachTarget } from '../framework/check.ts';
import { defineFault, type FaultDefinition, mutedInMaintenance } from '../framework/definition.ts';
import { afterAChange } from '../framework/delay-rules.ts';
import { findListedBackends, findListedOutages } from './listed-backends.ts';
import { dependenciesOf } from './programs.ts';

const hasNoOnlineBackend = ({ online }: VirtualServiceFacts): boolean => online === 0;

const virtualServiceThing = ({ protocol, vip }: VirtualServiceFacts): Thing =>
  thingOf('balanced', `${vip}/${protocol}`);

/** The load balancers of the network for which no instance has the address of any of these backends. */
const listenersWithStaleTarget = (
  facts: FactsView,
  ovnNetwork: string,
  backends: readonly string[],
): readonly string[] =>
  listListeners(facts)
    .filter(
      ({ kind, network }) =>
        kind === 'load balancer' && `${network.project}/${network.name}` === networkTitle(facts, ovnNetwork),
    )
    .filter(({ targets }) =>
      backends.every((backend) =>
        targets.some(
          ({ address, instances }) => instances.length === 0 && address === backend.replace(/^\[|\]?:\d+$/g, ''),
        ),
      ),
    )
    .map(({ thing }) => thing.id);

const ovnLoadBalancerDown = defineFault({
  name: 'OvnLoadBalancerDown',
  action: 'Start a backend of NAME',
  delays: [afterAChange],
  metrics: ['ovn_load_balancer_backends_online', 'lxd_load_balancer_backends_online'],
  check: {
    part: 'services',
    needs: { source: ovnFacts, collectors: ['load-balancers'], subject: 'the state of the load balancers' },
    find: allOf(
      findListedOutages,
      forEachTarget(ovnFacts, (ovn, { facts }) =>
        (ovn.virtualServices ?? []).filter(hasNoOnlineBackend).map((virtualService) => {
          const { backends, network, protocol, vip } = virtualService;
          const instances = backends.map((backend) => findInstance(ovn, facts, { backend, network }));
          const stopped = instances.flatMap((instance) => (instance && !isRunning(instance) ? [instance] : []));
          return {
            state: 'broken',
            thing: virtualServiceThing(virtualService),
            name: `${vip}/${protocol}`,
            labels: { vip, protocol, network, project: '' },
            text: `no backend of ${vip}/${protocol} answers its health check`,
            affects: servedBy(instances),
            // Stopped instances explain the outage only if the instances of all backends are stopped.
            dependsOn: stopped.length < backends.length ? [] : stopped.flatMap(dependenciesOf),
            possibleCauses: listenersWithStaleTarget(facts, network, backends),
          };
        }),
      ),
    ),
  },
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'critical',
    for: ['3m', 'backends that are moved one after the other may all be down for a minute or two'],
    thingLabels: ['vip', 'protocol'],
    otherLabels: ['network', 'project'],
    dashboard: ['rackwatch-network', 'Backends up'],
  },
});

function findInstance(
  { backends = [] }: Partial<OvnFacts>,
  facts: FactsView,
  { backend, network }: Pick<BackendFacts, 'backend' | 'network'>,
): InstanceFacts | undefined {
  const found = backends.find((candidate) => candidate.backend === backend && candidate.network === network);
  return found && instancesByUuid(facts).get(found.instanceUuid);
}

const ovnBackendDown = defineFault({
  name: 'OvnBackendDown',
  action: 'Start the service of the backend(s) NAME',
  delays: [afterAChange],
  metrics: ['ovn_service_monitor_state', 'lxd_load_balancer_backend_state'],
  check: {
    part: 'network',
    find: allOf(
      findListedBackends,
      forEachTarget(ovnFacts, (ovn, { facts }) =>
        (ovn.failedBackends ?? []).map(({ backend, network, protocol, state }) => {
          const instance = findInstance(ovn, facts, { backend, network });
          const title = instance ? `${backend} of ${instanceName(instance)}` : backend;
          const usesBackend = (service: VirtualServiceFacts) =>
            service.network === network && service.protocol === protocol && service.backends.includes(backend);
          return {
            state: 'degraded',
            thing: thingOf('backend', network, backend, protocol),
            name: backend,
            title,
            affects: servedBy([instance]),
            labels: { network, backend, protocol, state, project: '', vip: '' },
            text: `the backend ${title} on ${networkTitle(facts, network)} is ${state}`,
            plural: 'backends of load balancers are down',
            dependsOn: dependenciesOf(instance),
            possibleCauses: (ovn.virtualServices ?? [])
              .filter(hasNoOnlineBackend)
              .filter(usesBackend)
              .map((service) => virtualServiceThing(service).id)
              .concat(listenersWithStaleTarget(facts, network, [backend])),
          };
        }),
      ),
    ),
  },
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['5m', 'ignores the restart of a backend'],
    labels: mutedInMaintenance,
    thingLabels: ['network', 'backend', 'protocol'],
    otherLabels: ['state', 'absent', 'project', 'vip'],
    dashboard: ['rackwatch-network', 'Backends down'],
  },
});

export const ovnBalancerFaults: readonly FaultDefinition[] = [ovnLoadBalancerDown, ovnBackendDown];
