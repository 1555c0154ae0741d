import { currentList } from '../../model/known-list.ts';
import { thingOf } from '../../model/things.ts';
import { type LxdFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { ovnFacts } from '../../sources/ovn/facts.ts';
import type { CheckInput, Find } from '../framework/check.ts';
import { serversInMaintenance } from '../members/worst-fault.ts';

/* The health of the backends of OVN's load balancers as LXD or Incus lists it, for a rackwatch that does not read OVN. */

type Backend = LxdFacts['backends'][number];

const listBackends = ({ facts }: CheckInput): readonly Backend[] =>
  facts.reachability(ovnFacts).some(({ target }) => target === 'ovn') ? [] : currentList(facts, lxdFacts, 'backends');

const hasFailed = ({ status }: Backend): boolean => status === 'offline' || status === 'error';

const serviceThing = ({ protocol, vip }: Backend) => thingOf('balanced', `${vip}/${protocol}`);

export const findListedOutages: Find = (input) =>
  [...Map.groupBy(listBackends(input), (backend) => serviceThing(backend).id).values()]
    .filter((backends) => backends.every(hasFailed))
    .map(([first]) => {
      const { network, project, protocol, vip } = first as Backend;
      return {
        state: 'broken',
        thing: serviceThing(first as Backend),
        name: `${vip}/${protocol}`,
        labels: { project, network, vip, protocol },
        text: `no backend of ${vip}/${protocol} answers its health check`,
      };
    });

export const findListedBackends: Find = (input) =>
  listBackends(input)
    .filter(hasFailed)
    .map((listed) => {
      const { backend, network, project, protocol, status: state, vip } = listed;
      return {
        state: 'degraded',
        thing: thingOf('backend', `${project}/${network}`, backend, protocol, vip),
        name: backend,
        labels: { project, network, vip, protocol, backend, state },
        text: `the backend ${backend} on ${project}/${network} is ${state}`,
        plural: 'backends of load balancers are down',
        // A stopped instance has no address, so the server of the backend is not known.
        dependsOn: serversInMaintenance(input.facts),
        possibleCauses: [serviceThing(listed).id],
      };
    });
