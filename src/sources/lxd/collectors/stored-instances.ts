import { type Memory, rememberNames } from '../../../engine/memory.ts';
import { INSTANCE_ADDRESS, type InstanceFacts, knownFacts, STOPPED_INSTANCE } from '../facts.ts';

const keyOf = ({ name, project }: InstanceFacts): string => `${project}/${name}`;

const isUnread = ({ configUnknown, uuid }: InstanceFacts): boolean => configUnknown === true && uuid === undefined;

/** The server only has the names of the instances of a dead member. Adds what is known from before a restart of rackwatch. */
export function withStored(listed: readonly InstanceFacts[], memory: Memory): readonly InstanceFacts[] {
  const stopped = memory.get(STOPPED_INSTANCE);
  const uuids = new Map<string, string>();
  if (listed.some(isUnread))
    for (const [address, uuid] of memory.get(INSTANCE_ADDRESS)) if (uuid) uuids.set(address.replace(/ .*/, ''), uuid);
  const instances = listed.map((instance): InstanceFacts => {
    if (!instance.configUnknown) return instance;
    const uuid = instance.uuid ?? uuids.get(keyOf(instance));
    return { ...instance, ...knownFacts({ uuid, isStoredAsStopped: stopped.has(keyOf(instance)) || undefined }) };
  });
  const isStopped = ({ isStoredAsStopped, state }: InstanceFacts) => isStoredAsStopped || state === 'stopped';
  rememberNames(memory, STOPPED_INSTANCE, instances.filter(isStopped).map(keyOf));
  return instances;
}
