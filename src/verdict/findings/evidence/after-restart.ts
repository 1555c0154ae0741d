import type { DatedFinding } from '../../../checks/framework/finding.ts';
import { faultsByName } from '../../../checks/index.ts';
import { partsOfSource } from '../../../checks/watching/targets.ts';
import type { TargetView } from '../../../engine/target.ts';
import type { KnownThing } from '../../../model/inventories/things.ts';
import { thingId } from '../../../model/things.ts';
import { shippedFaults } from '../fault-index.ts';
import { type Gap, gapOf, hasGap, isSilent, type Profiles } from './gaps.ts';

export interface Cluster {
  readonly profiles: Profiles;
  isMember(name: string): boolean;
}

/**
 * The facts of a stored finding are gone. It may rest on each related read that fails or is pending, unless it was found while
 * that read failed too.
 * @param past the verdict that has the finding
 */
export function gapsAfterRestart(
  finding: DatedFinding,
  past: { readonly findings: readonly DatedFinding[]; readonly unread: readonly string[] },
  views: readonly TargetView[],
  cluster: Cluster,
): readonly Gap[] {
  const { oldEvidence } = finding;
  const { profiles } = cluster;
  const withGaps = views.filter((view) => hasGap(view, profiles));
  if (oldEvidence?.unread.length) {
    const isKnown = ({ id }: Gap) => oldEvidence.unread.includes(id);
    const hidesKnown = (view: TargetView) =>
      isSilent(view, profiles) && oldEvidence.unread.some((id) => isCollectorOf(view, id));
    return withGaps.flatMap((view) => (hidesKnown(view) ? gapOf(view) : listGaps(view, profiles).filter(isKnown)));
  }
  const known = new Set([...past.findings.map(({ thing }) => thing), ...past.unread]);
  const listNew = (view: TargetView) => {
    if (!view.lastCycle) return gapOf(view);
    return known.has(gapOf(view).id) ? [] : listGaps(view, profiles).filter(({ id }) => !known.has(id));
  };
  return withGaps.filter((view) => isRelated(finding, view, cluster)).flatMap(listNew);
}

/** The ids of the targets and collectors whose last read lacks facts. Not all of them have a finding with that id. */
export const listUnread = (views: readonly TargetView[], profiles: Profiles): readonly string[] =>
  views
    .filter((view) => view.lastCycle && hasGap(view, profiles))
    .flatMap((view) => listGaps(view, profiles))
    .map(({ id }) => id);

function isRelated(
  { check, member, part, subject }: DatedFinding,
  { source, target }: TargetView,
  cluster: Cluster,
): boolean {
  // The target of a member only reports on that member.
  if (cluster.isMember(target) && (member ? member !== target : subject.kind === 'probe')) return false;
  const profile = cluster.profiles.get(source);
  // Checks of all parts use the lists of the source that has the instances.
  if (profile && partsOfSource(profile).some((covered) => covered === part || covered === 'instances')) return true;
  if (faultsByName.get(check)?.check?.restsOn?.source === source) return true;
  return shippedFaults.ofSource(source).some(({ name }) => name === check);
}

const isCollectorOf = ({ source, target }: TargetView, id: string): boolean =>
  id.startsWith(thingId('collector', source, target, ''));

/** A target that its source cannot discover again has failed with the discovery. */
export function withUndiscovered(
  views: readonly TargetView[],
  undiscovered: readonly KnownThing[],
): readonly TargetView[] {
  const all = [...views];
  for (const { name, source } of undiscovered) {
    const discovery = views.find((view) => view.source === source && !view.up);
    if (discovery) all.push({ ...discovery, target: name });
  }
  return all;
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
