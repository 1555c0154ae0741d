import { type DemoInstance, instances, networks } from '../rack.ts';
import type { RackState } from '../state.ts';

const networkIds = new Map(networks.map(({ id, name }) => [name, id]));

export const switchOf = ({ network }: DemoInstance): string => `lxd-net${networkIds.get(network)}-ls-int`;
export const portNameOf = ({ network, uuid }: DemoInstance): string =>
  `lxd-net${networkIds.get(network)}-instance-${uuid}-eth0`;

export interface DemoPort {
  readonly instance: DemoInstance;
  readonly location: string;
  /** Member whose chassis has claimed the port. */
  readonly boundOn: string | undefined;
  /** The last reported state, which is not reset if the member dies. */
  readonly up: boolean;
  /** Set if Incus has created the port again, and this daemon has not processed it. */
  readonly waitsFor: 'northd' | 'controller' | undefined;
}

/** Incus deletes the port when an instance stops. LXD keeps it. */
export function listPorts(state: RackState): readonly DemoPort[] {
  const { downPorts, misplacedPorts, unboundPorts } = state.faults;
  const restarted = findRestartedInstances(state);
  return instances.flatMap((instance) => {
    const { location, running } = state.placementOf(instance);
    if (!running && state.server === 'incus' && state.isReachable(location)) return [];
    const waitsFor = restarted.get(instance);
    const isBound = running && !unboundPorts.has(instance.key) && waitsFor !== 'controller';
    const boundOn = isBound ? (misplacedPorts.get(instance.key) ?? location) : undefined;
    return [{ instance, location, boundOn, up: isBound && !downPorts.has(instance.key), waitsFor }];
  });
}

/** With Incus, a daemon that hangs only shows when a change does not arrive, so an instance restarts with the fault. */
function findRestartedInstances(state: RackState): ReadonlyMap<DemoInstance | undefined, DemoPort['waitsFor']> {
  if (state.server !== 'incus') return new Map();
  const lastOn = (member: string) =>
    instances.findLast((instance) => state.isRunning(instance) && state.placementOf(instance).location === member);
  return new Map([
    ...[...state.faults.stuckControllers].map((member) => [lastOn(member), 'controller'] as const),
    ...[...state.faults.stuckNorthds].map((member) => [lastOn(member), 'northd'] as const),
  ]);
}
