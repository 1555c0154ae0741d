import { normalizeHost } from '../../../protocols/address.ts';
import { assignBmcs, listMembersWithoutBmc } from '../ask-bmcs.ts';
import { sourcesIn } from '../configured-sources.ts';
import { Progress } from '../progress.ts';
import type { Prompt } from '../prompt.ts';
import type { UpdateInput } from './input.ts';
import { type Change, findSibling, valuesAt } from './settings.ts';

/**
 * The cluster doesn't know the addresses of its BMCs, so a moved BMC is only found within the `--bmc` range.
 * @param searched the number of addresses in that range
 */
export async function findMovedBmcs(input: UpdateInput, searched: number, prompt: Prompt): Promise<readonly Change[]> {
  const { config, discovery, lookups, settings } = input;
  const { bmc } = sourcesIn(config);
  const known = bmc?.targets.map(({ address }) => normalizeHost(address)) ?? [];
  const unknown = discovery.bmcs.filter(({ address }) => !known.includes(normalizeHost(address)));
  if (!bmc || unknown.length === 0) return [];
  const read = (targets: typeof bmc.targets) =>
    new Progress().watch('BMCs', lookups.readSources({ bmc: { ...bmc, targets } }));
  const before = await read(bmc.targets);
  const silent = bmc.targets.filter(({ member }) =>
    ['timeout', 'connect'].includes(before.failureOf(member)?.code ?? ''),
  );
  if (silent.length === 0) return [];
  // An unmatched BMC more likely belongs to a new server than to one whose BMC is down.
  const hasNewServer = listMembersWithoutBmc(discovery, bmc).length > 0;
  const candidates = unknown.filter(({ member }) => member !== undefined || !hasNewServer);
  const members = new Set(silent.map(({ member }) => member));
  const moved = await assignBmcs(candidates, members, discovery.bmcs.length === searched, prompt);
  const targets = silent.flatMap((old) =>
    moved.filter(({ member }) => member === old.member).map((movedBmc) => ({ ...old, ...movedBmc })),
  );
  const after = targets.length > 0 ? await read(targets as typeof bmc.targets) : undefined;
  return valuesAt(settings, 'sources.bmc.targets.address').flatMap((setting) => {
    const target = targets.find(({ member }) => member === findSibling(settings, setting, 'member')?.value);
    return target && !after?.failureOf(target.member) ? { setting, to: target.address } : [];
  });
}
