import type { DatedFinding, FindingState, VerdictState } from '../checks/finding.ts';
import type { ClusterPart } from '../engine/cluster-part.ts';

/** How a state is drawn, the worst first. Each look has a colour, a symbol and a word. */
const lookWords = {
  broken: 'Broken',
  degraded: 'Degraded',
  maintenance: 'Maintenance',
  unknown: 'Unknown',
  accepted: 'Accepted',
  info: 'Information',
  ok: 'OK',
  off: 'Off',
} as const;
export type Look = keyof typeof lookWords;

export const looks = Object.keys(lookWords) as readonly Look[];
export const wordOf = (look: Look): string => lookWords[look];
export const rankOfLook = (look: Look): number => looks.indexOf(look);

export const worstLook = (candidates: readonly (Look | undefined)[]): Look =>
  looks.find((look) => candidates.includes(look)) ?? 'ok';

export const isFine = (look: Look): boolean => look === 'ok' || look === 'off' || look === 'info';

/** For a verdict, a part, an incident, a finding or a span of the history. */
export function lookOf(subject: {
  readonly state: VerdictState | FindingState;
  readonly isMaintenance?: boolean | undefined;
  readonly acceptedUntilMs?: number | undefined;
}): Look {
  if (subject.acceptedUntilMs !== undefined) return 'accepted';
  return subject.isMaintenance && subject.state !== 'info' ? 'maintenance' : subject.state;
}

export const partNames: Readonly<Record<ClusterPart, string>> = {
  members: 'servers',
  hardware: 'hardware',
  storage: 'storage',
  network: 'network',
  routing: 'routing',
  instances: 'instances',
  services: 'services',
  watching: 'monitoring',
};

/** Whether a finding is about a thing or one of its components (`ID.*`). */
export const isAbout = ({ thing }: Pick<DatedFinding, 'thing'>, id: string): boolean =>
  thing.startsWith(id) && (thing.length === id.length || thing[id.length] === '.');

/** The look of a thing. @param target the target that reports it: if that does not answer, the thing is unknown */
export type LookOfThing = (id: string, target?: string) => Look;

/**
 * A thing has the worst look of the findings about it and its components. A thing that is out of service is `broken`,
 * even if the cluster tolerates that.
 */
export function indexLooks(findings: readonly DatedFinding[]): LookOfThing {
  const byThing = new Map<string, Look>();
  const failedTargets = new Set<string | undefined>();
  const worsen = (id: string, look: Look) => byThing.set(id, worstLook([look, byThing.get(id)]));
  for (const finding of findings) {
    const { isOutOfService, state, thing } = finding;
    if (thing.startsWith('target.')) failedTargets.add(thing);
    if (state === 'info') continue;
    const look = lookOf(finding);
    worsen(thing, isOutOfService && look === 'degraded' ? 'broken' : look);
    for (let end = thing.lastIndexOf('.'); end > 0; end = thing.lastIndexOf('.', end - 1))
      worsen(thing.slice(0, end), look);
  }
  return (id, target) => byThing.get(id) ?? (failedTargets.has(target) ? 'unknown' : 'ok');
}
