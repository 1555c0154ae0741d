import type { DatedFinding } from '../../checks/finding.ts';
import { partsOfSource } from '../../checks/watching/targets.ts';
import type { TargetView } from '../../engine/target.ts';
import { type Gap, gapOf, hasGap, isSilent, type Profiles } from './gaps.ts';

/**
 * The facts of a stored finding are gone. It may rest on each read of its part that fails now, unless it was found while
 * that read failed too.
 * @param stored the findings of the same verdict
 */
export function gapsAfterRestart(
  { oldEvidence, part }: DatedFinding,
  stored: readonly DatedFinding[],
  views: readonly TargetView[],
  profiles: Profiles,
): readonly Gap[] {
  const mayMatter = ({ source }: TargetView) => {
    const profile = profiles.get(source);
    // Checks of all parts use the lists of the source that has the instances.
    return profile && partsOfSource(profile).some((covered) => covered === part || covered === 'instances');
  };
  const read = views.filter((view) => view.lastCycle && hasGap(view, profiles));
  if (oldEvidence?.unread.length)
    return read.flatMap((view) => listGaps(view, profiles)).filter(({ id }) => oldEvidence.unread.includes(id));
  const known = new Set(stored.map(({ thing }) => thing));
  const gaps = read.filter((view) => mayMatter(view) && !known.has(gapOf(view).id));
  return gaps.flatMap((view) => listGaps(view, profiles)).filter(({ id }) => !known.has(id));
}

/** Omits what may be unreadable for good without being a fault, such as a list that the rights do not allow. */
function listGaps(view: TargetView, profiles: Profiles): readonly Gap[] {
  const { outcomes = [], reads = [] } = view.lastCycle ?? {};
  const incomplete = reads.filter(({ collector, shortLists }) => {
    const code = outcomes.find((outcome) => outcome.collector === collector)?.failure?.code;
    return code ? code !== 'forbidden' && code !== 'unsupported' : shortLists.length > 0;
  });
  return [...(isSilent(view, profiles) ? [gapOf(view)] : []), ...incomplete.map((read) => gapOf(view, read))];
}
