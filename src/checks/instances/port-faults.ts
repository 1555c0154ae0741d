import type { Port } from '../../model/network/segments.ts';
import { thingId, thingOf } from '../../model/things.ts';
import type { CheckContext } from '../framework/check.ts';
import { type DatedFinding, type Fault, memberSuffix, type Wait } from '../framework/finding.ts';

export interface PortFault {
  readonly port: Port;
  readonly fault: Fault;
  /** Only faults of the same kind have a common cause. */
  readonly kind?: string;
  /** The owner has switched the fault off, and nothing shows that the port has ever worked. */
  readonly isExcused?: boolean;
}

export const portThing = ({ instance, nic }: Port) => thingOf('nic', instance.project, instance.name, nic.device);

/** The network, and its part on the member of the instance. */
export function networkIds({ instance, network, nic }: Pick<Port, 'instance' | 'network' | 'nic'>): readonly string[] {
  const keys = [network?.project ?? 'default', nic.network ?? ''];
  return [thingId('network', ...keys), thingId('network', ...keys, instance.member)];
}

interface SegmentFault {
  /** The part of the network that has failed. */
  readonly part: string;
  /** The wait of the check for an unconfirmed finding. */
  waitOf(finding: DatedFinding): Pick<Wait, 'afterMs' | 'ageSeconds'>;
  describe(segment: string, group: readonly PortFault[]): string;
  /** Replaces the action of the check, if that only fits a port. */
  readonly action?: string;
}

const areSeveral = (found: readonly PortFault[]): boolean => new Set(found.map(({ port }) => port.instance)).size > 1;

/**
 * Adds a common cause for the faults of several instances on one segment. It is only `degraded`, because the other
 * instances there may work. It begins with their faults, but instances that are still starting do not confirm it.
 */
export function withSegmentFaults(
  found: readonly PortFault[],
  { check, nowMs, previousFindings = [] }: CheckContext,
  { action, describe, part, waitOf }: SegmentFault,
): readonly Fault[] {
  const hasLasted = (finding: DatedFinding) => {
    const { afterMs, ageSeconds = 0 } = waitOf(finding);
    return nowMs - 1000 * ageSeconds - finding.sinceMs >= afterMs;
  };
  const due = previousFindings.filter((one) => one.check === check && (!one.isUnconfirmed || hasLasted(one)));
  const dueThings = new Set(due.map(({ thing }) => thing));
  return [...Map.groupBy(found, ({ port }) => port.segment?.join()).values()].flatMap((all) => {
    const faults = all.map(({ fault }) => fault);
    const byKind = Map.groupBy(
      all.filter(({ isExcused }) => !isExcused),
      ({ kind }) => kind,
    );
    const group = [...byKind.values()].filter(areSeveral).flat();
    const port = group[0]?.port;
    if (!port?.segment) return faults;
    const thing = thingOf('network', ...port.segment, part);
    const isCertain = areSeveral(group.filter(({ fault }) => dueThings.has(fault.thing.id)));
    if (!isCertain && dueThings.has(thing.id)) return faults;
    const [project = '', network = '', member] = port.segment;
    const name = `${project}/${network}${memberSuffix(member)}`;
    const cause: Fault = {
      state: 'degraded',
      part: 'network',
      thing,
      name,
      text: describe(name, group),
      action,
      isCertain,
      dependsOn: networkIds(port),
      possibleCauses: group.flatMap(({ fault }) => fault.possibleCauses ?? []),
    };
    const joined = new Set(group.map((one) => one.port));
    const effects = all.map(({ fault, port: own }) =>
      joined.has(own) ? { ...fault, possibleCauses: [...(fault.possibleCauses ?? []), thing.id] } : fault,
    );
    return [...effects, member === undefined ? cause : { ...cause, member }];
  });
}
