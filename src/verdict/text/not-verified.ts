import type { CheckInput } from '../../checks/framework/check.ts';
import { enumerate } from '../../checks/framework/finding.ts';
import { unique } from '../../engine/lists.ts';
import { currentList } from '../../model/known-list.ts';
import { listUncoveredServers } from '../../model/watching/not-verified/servers.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import { shippedFaults } from '../findings/fault-index.ts';
import { listGaps } from './not-verified/inputs.ts';
import { applies, hasSource, type NotVerifiedItem, toItem } from './not-verified/item.ts';
import {
  listAbsentSources,
  listEditedFiles,
  listExceptions,
  listFaultsSwitchedOff,
  listUnprovedDelivery,
} from './not-verified/setup.ts';

/** The faults that apply to this cluster and lack an input, with one item per remedy. */
export function listAllNotVerified(input: CheckInput, index = shippedFaults): readonly NotVerifiedItem[] {
  const { facts } = input;
  const items: NotVerifiedItem[] = [];
  for (const gap of listGaps(input, index)) {
    if (gap.input && gap.faults.length > 0 && gap.faults.every(({ name }) => input.limits.isOff(name))) continue;
    // The model has seen the things that it names, such as drives, even if no source can judge them.
    const isSeen = gap.input && gap.subject;
    const faults = gap.faults.filter((fault) => isSeen || (hasSource(fault, input) && applies(fault, input)));
    if (gap.subject || faults.length > 0) items.push(toItem(gap, faults));
  }
  return mergeByRemedy([
    ...listUnprovedDelivery(input),
    ...listEditedFiles(input),
    ...listFaultsSwitchedOff(input),
    ...listExceptions(input),
    ...listUncoveredServers(facts, input.setup?.fleet ?? []).map((gap) => toItem(gap, [])),
    ...items,
    ...currentList(facts, cephFacts, 'refusedCommands').map((refusal) => ({ source: 'ceph', ...refusal })),
    ...listAbsentSources(input, index),
  ]);
}

const mergeByRemedy = (items: readonly NotVerifiedItem[]): readonly NotVerifiedItem[] =>
  [...Map.groupBy(items, ({ remedy }) => remedy)].map(([remedy, same]) => ({
    source: same[0]?.source ?? '',
    subject: unique(same.map(({ subject }) => subject)).join('; '),
    reason: enumerate(unique(same.map(({ reason }) => reason))),
    remedy,
    alerts: unique(same.flatMap(({ alerts }) => alerts)),
  }));
