import { knownList } from '../../../model/known-list.ts';
import { knowsNetworks } from '../../../model/network/index-of-networks.ts';
import { listCandidates, matchesTarget, selectionOf } from '../../../model/probes/targets.ts';
import { matchesWildcard } from '../../../protocols/wildcard.ts';
import { lxdFacts } from '../../../sources/lxd/facts.ts';
import type { DoctorInput } from '../input.ts';
import type { UnmatchedLine } from './line.ts';
import { unmatched } from './line.ts';

export function unmatchedProbes({ config, facts }: DoctorInput): readonly UnmatchedLine[] {
  const { derived, exclude_projects, exclude_targets } = selectionOf(facts);
  const path = 'sources.probes';
  if (derived && !config.sources['lxd'] && !config.sources['incus'])
    return [unmatched(`${path}.derived`, 'true', 'it needs the source lxd or incus')];
  const projects = knownList(facts, lxdFacts, 'projects')?.map(({ name }) => name);
  if (!projects || !knowsNetworks(facts)) return [];
  const candidates = listCandidates(facts);
  return [
    ...exclude_projects.flatMap((pattern, index) =>
      projects.some((name) => matchesWildcard(pattern, name))
        ? []
        : unmatched(`${path}.exclude_projects.${index}`, pattern, 'no project has this name', projects),
    ),
    ...exclude_targets.flatMap((pattern, index) =>
      // A pattern or a prefix may be meant for later addresses.
      /[*/]/.test(pattern) || candidates.some((one) => matchesTarget(pattern, one))
        ? []
        : unmatched(
            `${path}.exclude_targets.${index}`,
            pattern,
            'the cluster does not publish this address',
            candidates.map(({ name }) => name),
          ),
    ),
  ];
}
