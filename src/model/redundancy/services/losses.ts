import type { FactsView } from '../../../engine/insight.ts';
import { membersByName } from '../../members/index-of-members.ts';
import { serverOf } from '../survival/hosts.ts';
import type { Loss, Resource } from '../survival/loss.ts';
import { remainsWithout } from './remainder.ts';
import type { Service } from './service.ts';
/**
 * Whether the services survive the failure of each server. There is no result where that depends on something unknown.
 */
export function serviceLosses(facts: FactsView, services: readonly Service[]): readonly Loss[] {
  // The gateways of all networks are one resource.
  const nameOf = ({ name, of }: Service) => (of.resource === 'gateways' ? undefined : name);
  const counted = services.filter(({ isUncounted, of }) => of.resource && !isUncounted);
  return [...Map.groupBy(counted, (service) => `${service.of.resource} ${nameOf(service)}`).values()].flatMap(
    (group) => {
      const [first] = group as [Service];
      const [resource, name] = [first.of.resource as Resource, nameOf(first)];
      const members = new Set([
        ...(name === undefined ? membersByName(facts).keys() : []),
        ...group.flatMap(listServers),
      ]);
      return [...members].flatMap((member): Loss[] => {
        const remainders = group.map((service) => remainsWithout(service, { how: 'fails', member }));
        const lost = remainders.filter(
          ({ atBest, minimum, service }) => atBest < minimum || service.isServing === false,
        );
        if (lost.length === 0 && remainders.some(({ atWorst, minimum }) => atWorst < minimum)) return [];
        const survives = lost.length === 0;
        const failsByDesign = !survives && lost.every(({ service }) => isEssential(member, service));
        return [{ member, resource, survives, failsByDesign, ...(name !== undefined && { name }) }];
      });
    },
  );
}

const listServers = ({ copies, units }: Service): readonly string[] =>
  units.flatMap(({ host, works }) => (works || copies ? (serverOf(host) ?? []) : []));

/** Whether the service would need the member even if everything worked. */
function isEssential(member: string, { copies, minimum = 1, of, units, expected = units.length }: Service): boolean {
  const memberUnits = units.filter(({ host }) => serverOf(host) === member);
  return !of.isMobile && (copies ? copies.remainingByDesign(memberUnits) : expected - memberUnits.length) < minimum;
}
