import { groupBy } from '../../engine/list-at.ts';
import type { Port } from '../../model/segments.ts';
import { thingId, thingOf } from '../../model/things.ts';
import type { CheckContext } from '../check.ts';
import { type Fault, memberSuffix } from '../finding.ts';

export interface PortFault {
  readonly port: Port;
  readonly fault: Fault;
}

export const portThing = ({ instance, nic }: Port) => thingOf('nic', instance.project, instance.name, nic.device);

/** The network, and its part on the member of the instance. */
export function networkIds({ instance, network, nic }: Port): readonly string[] {
  const keys = [network?.project ?? 'default', nic.network ?? ''];
  return [thingId('network', ...keys), thingId('network', ...keys, instance.member)];
}

/**
 * Adds a common cause for the faults of several instances on one segment. It is only `degraded`, because the other
 * instances there may work.
 * @param delaySeconds the wait of the check. An instance that is still starting does not count
 * @param describe gets the name of the segment
 */
export function withSegmentFaults(
  found: readonly PortFault[],
  { check, nowMs, previousFindings = [] }: CheckContext,
  delaySeconds: number,
  describe: (segment: string) => string,
): readonly Fault[] {
  const faults = found.map(({ fault }) => fault);
  const hasLasted = (sinceMs: number) => nowMs - sinceMs >= 1000 * delaySeconds;
  const due = previousFindings.filter((one) => one.check === check && (!one.isUnconfirmed || hasLasted(one.sinceMs)));
  const things = new Set(due.map(({ thing }) => thing));
  const ports = found.filter(({ fault }) => things.has(fault.thing.id)).map(({ port }) => port);
  for (const group of groupBy(ports, ({ segment }) => segment?.join()).values()) {
    const keys = group[0]?.segment;
    if (!keys || new Set(group.map(({ instance }) => instance)).size < 2) continue;
    const [project = '', network = '', member] = keys;
    const name = `${project}/${network}${memberSuffix(member)}`;
    const thing = thingOf('network', ...keys);
    const fault: Fault = {
      state: 'degraded',
      part: 'network',
      thing,
      name,
      text: describe(name),
      isCertain: true,
      dependsOn: [thing.id],
    };
    faults.push(member === undefined ? fault : { ...fault, member });
  }
  return faults;
}
