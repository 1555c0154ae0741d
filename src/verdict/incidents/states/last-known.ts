import type { CheckInput } from '../../../checks/framework/check.ts';
import { rememberedMembers } from '../../../checks/watching/silent-servers.ts';
import { ADDRESS } from '../../../model/inventories/address-things.ts';
import { type InstanceFacts, lxdFacts } from '../../../sources/lxd/facts.ts';

interface DatedList<T> {
  readonly items: readonly T[];
  readonly readAtMs: number;
  readonly isCurrent: boolean;
}

/** The servers and instances of the last good read, without a maximum age. Only the pages may use them. */
export interface LastKnown {
  readonly servers?: DatedList<{ readonly name: string }> | undefined;
  readonly instances?: DatedList<InstanceFacts> | undefined;
}

/** @param storedAtMs returns the time of the last good read before a restart */
export function updateLastKnown(earlier: LastKnown, input: CheckInput, storedAtMs: () => number): LastKnown {
  const { facts, nowMs, targets } = input;
  if (!targets.some(({ source }) => source === 'lxd' || source === 'incus')) return {};
  const read = <K extends 'members' | 'instances'>(key: K) => {
    const target = facts.of(lxdFacts).find((candidate) => candidate.facts[key]);
    const items = target?.facts[key];
    return items && { items, readAtMs: nowMs - 1000 * target.ageSeconds, isCurrent: target.up };
  };
  const isSilent = facts.reachability(lxdFacts).some(({ up }) => !up);
  const keep = <T>(list: DatedList<T> | undefined, restore: () => readonly T[]) => {
    if (list) return { ...list, isCurrent: false };
    return isSilent ? { items: restore(), readAtMs: storedAtMs(), isCurrent: false } : undefined;
  };
  return {
    servers: read('members') ?? keep(earlier.servers, () => rememberedMembers(input).map((name) => ({ name }))),
    instances: read('instances') ?? keep(earlier.instances, () => rememberedInstances(input)),
  };
}

export function shiftLastKnown({ instances, servers }: LastKnown, stepMs: number): LastKnown {
  const shift = <T>(list?: DatedList<T>) => list && { ...list, readAtMs: list.readAtMs + stepMs };
  return { servers: shift(servers), instances: shift(instances) };
}

/** The state file only has the names of the instances that have had an address. */
export function rememberedInstances(input: CheckInput): readonly InstanceFacts[] {
  const members = rememberedMembers(input);
  const member = members.length === 1 ? members.join() : '';
  return [...new Set(input.remembered?.(ADDRESS).map((address) => address.replace(/ .*/, '')))].map((id) => {
    const [project = '', name = ''] = id.split('/');
    return { project, name, member, kind: '', state: 'unknown', lastPowerRunning: false, nics: [], pools: [] };
  });
}
