import {
  type DatedFinding,
  enumerate,
  type Finding,
  lacksCollector,
  plural,
  titleOf,
} from '../../checks/framework/finding.ts';
import { withoutDefaultProject } from '../../checks/framework/lone-project.ts';
import { faultsByName, fillIn } from '../../checks/index.ts';
import type { StepKind } from '../../model/network/paths/path.ts';
import { timing } from '../../model/timing.ts';
import { type Availability, isLostInstance } from '../incidents/states/availability.ts';
import { describeGroup, groupEffects, isOutage } from './clauses.ts';

/** What has happened in an incident. */
export interface IncidentParts {
  /** The same fault of one or more things. */
  readonly causes: readonly [DatedFinding, ...DatedFinding[]];
  /** The worst first. */
  readonly effects: readonly DatedFinding[];
  /** The instances and services that are not up because of these findings. */
  readonly losses: readonly Availability[];
}

/** The texts of an incident, for the web UI, `status`, the history, the weekly report and the notifications. No text ends with a full stop. */
export interface Description {
  /** The causes: `2 monitors are down (langara and orilla)`. */
  readonly what: string;
  /** `what` without values and words of the monitored system, so that it can be a label. */
  readonly stableWhat: string;
  /** The servers of the causes, unless `what` names them. */
  readonly where: string | undefined;
  /** Start of the first cause, or of the outage if that has come later, in milliseconds since the epoch. */
  readonly sinceMs: number;
  /** `Ceph has no quorum, so 61 instances hang`. Undefined if no effect adds to the causes. */
  readonly worstEffect: string | undefined;
  /** The causes and `worstEffect`. */
  readonly title: string;
  /** A clause for each outage that `title` omits. */
  readonly otherOutages: readonly string[];
  /** `clients of blog.example.net; web/www1, web/www2, web/www3 and 16 more`. Empty if that only repeats the causes. */
  readonly affected: string;
  readonly hint: string | undefined;
}

export const stableTextOf = (finding: DatedFinding): string =>
  (lacksCollector(finding) ? undefined : fillIn('stableText', [finding])) ?? finding.text;

export function describeIncident(incident: IncidentParts): Description {
  const { causes, effects } = incident;
  const [cause] = causes;
  const what = causes.length === 1 ? cause.text : describeGroup(causes, true);
  const stableCauses = causes.map((finding) => ({ ...finding, text: stableTextOf(finding) }));
  const members = [...new Set(causes.map(({ member = '' }) => member))].filter(Boolean);
  // For a failed collector, the reader needs to know what is unknown.
  const unknown = cause.part === 'watching' ? effects.find(({ part }) => part !== 'watching') : undefined;
  const named = withoutOrigins(incident);
  const { otherOutages, worstEffect } = unknown ? { otherOutages: [], worstEffect: undefined } : describeEffects(named);
  const title = worstEffect ? `${describeGroup(causes, false)}, and ${worstEffect}` : describeGroup(causes, true);
  return {
    what,
    stableWhat: causes.length === 1 ? stableTextOf(cause) : describeGroup(stableCauses, true),
    where: members.every((member) => what.includes(member)) ? undefined : enumerate(members),
    sinceMs: startOf(incident),
    worstEffect,
    title: unknown && cause.subject.kind !== 'program' ? unknown.text : title,
    otherOutages,
    affected: describeAffected(named),
    hint: hintOf(incident),
  };
}

/** A site that fails together with its origin is one service, which clients know by its name. */
function withoutOrigins(incident: IncidentParts): IncidentParts {
  const sites = incident.losses.filter(({ failingOrigin }) => failingOrigin);
  const isCovered = ({ state, thing }: DatedFinding) =>
    sites.some(
      ({ failingOrigin, faults }) => failingOrigin === thing && faults?.some((fault) => fault.state === state),
    );
  return { ...incident, effects: incident.effects.filter((effect) => !isCovered(effect)) };
}

const firstStartOf = (findings: readonly DatedFinding[]): number =>
  findings.reduce((first, { sinceMs }) => Math.min(first, sinceMs), Number.POSITIVE_INFINITY);

/** A monitor can be down for a week before the second one ends the quorum. */
function startOf({ causes, effects }: IncidentParts): number {
  const causedAtMs = firstStartOf(causes);
  const brokenAtMs = firstStartOf([...causes, ...effects].filter(isOutage));
  return Number.isFinite(brokenAtMs) && brokenAtMs - causedAtMs > timing.finding.sameEvent ? brokenAtMs : causedAtMs;
}

/** The instances behind a cut path have no findings, so a clause of their own counts them. */
function describeEffects(incident: IncidentParts): Pick<Description, 'otherOutages' | 'worstEffect'> {
  const cutOff = listCutOff(incident);
  const groups = groupEffects(incident.causes, incident.effects);
  const outages = groups.filter((group) => group.some(isOutage));
  const named = outages.length + cutOff.length > 0 ? outages : groups.slice(0, 1);
  const clauses = named.map((group) =>
    describeGroup(
      group.map((effect) => withoutCause(effect, incident)),
      false,
    ),
  );
  const [worst, ...otherOutages] = clauses;
  if (cutOff.length === 0) return { worstEffect: worst, otherOutages };
  const count = describeLostInstances(cutOff);
  const first = named[0]?.[0];
  if (!first || first.part === 'services') return { worstEffect: count, otherOutages: clauses };
  const isReason = first.cuts !== undefined || cutOff.some(({ cuts }) => cuts?.some(({ fault }) => fault === first));
  return { worstEffect: `${worst}${isReason ? ', so' : ';'} ${count}`, otherOutages };
}

/** The service of an instance does not name it again. */
function withoutCause(effect: Finding, { causes }: IncidentParts): Finding {
  const { name, text, title } = effect;
  const instance = titleOf(causes[0]).split(' of ').at(-1);
  const repeatsCause = title === `${name} of ${instance}` || title === `${instance} at ${name}`;
  if (causes.length > 1 || !title || !repeatsCause) return effect;
  return { ...effect, title: name, text: text.replace(title, () => name) };
}

/** The instances whose paths this incident cuts, with these cuts. A fault of its own port already names an instance. */
function listCutOff({ causes, effects, losses }: IncidentParts): readonly Availability[] {
  const shared = new Set<unknown>([...causes, ...effects].filter(({ subject }) => subject.kind !== 'nic'));
  return losses
    .map((loss) => ({ ...loss, cuts: loss.cuts?.filter(({ fault }) => shared.has(fault)) ?? [] }))
    .filter(({ cuts }) => cuts.length > 0);
}

const stepsToDisks: readonly StepKind[] = ['pool', 'monitors', 'cephPool', 'osds'];

/** `61 instances hang`, `web/www is cut off`. */
export function describeLostInstances(lost: readonly Availability[]): string {
  const only = lost.length === 1 ? lost[0] : undefined;
  const subject = only ? titleOf(only) : plural(lost.length, 'instance');
  const lacksDisk = ({ cuts = [] }: Availability) => cuts.some(({ kind }) => stepsToDisks.includes(kind));
  if (lost.every(lacksDisk)) return `${subject} ${only ? 'hangs' : 'hang'}`;
  if (lost.every(({ cuts }) => cuts?.length)) return `${subject} ${only ? 'is' : 'are'} cut off`;
  return `${subject} ${only ? 'has' : 'have'} lost a service`;
}

/** The first services that clients have lost, and the first instances that have lost something. */
function describeAffected({ causes, effects, losses }: IncidentParts): string {
  const things = new Set(causes.map(({ thing }) => thing));
  const probes = effects.filter(({ subject, thing }) => subject.kind === 'probe' && !things.has(thing));
  // Only three are named, so each instance comes once before any comes again.
  const byInstance = [...Map.groupBy(probes, (probe) => instancesInTitle(probe).join() || probe.key).values()];
  const services = [
    ...byInstance.flatMap((ofInstance) => ofInstance.slice(0, 1)),
    ...byInstance.flatMap((ofInstance) => ofInstance.slice(1)),
  ];
  const isPlanned = ({ condition, kind }: Availability) => kind === 'instance' && condition === 'planned';
  const instances = losses.filter(losses.some(isLostInstance) ? isLostInstance : isPlanned);
  const known = new Set([...causes, ...services.slice(0, 3)].flatMap(instancesInTitle));
  const clients = services.length > 0 && `clients of ${enumerate(services.map(titleOf))}`;
  const unnamedFirst = instances.toSorted((a, b) => Number(known.has(a.name)) - Number(known.has(b.name)));
  return [clients, instances.some(({ name }) => !known.has(name)) && enumerate(unnamedFirst.map(titleOf))]
    .filter(Boolean)
    .join('; ');
}

/** The parts of `affected` with a name that the text lacks. */
export function affectedBeyond(text: string, affected: string): string {
  const wordsOf = (phrase: string) => phrase.split(/[ ,;()]+/);
  const known = new Set(wordsOf(`${text} clients of the service at and`));
  return affected
    .split('; ')
    .filter((names) => wordsOf(names).some((word) => word !== '' && !known.has(word)))
    .join('; ');
}

function instancesInTitle({
  affects = [],
  name: ownName,
  subject: { keys, kind },
  title,
}: DatedFinding): readonly string[] {
  if (kind === 'instance' || kind === 'nic') return [`${keys[0]}/${keys[1]}`];
  if (kind !== 'probe' || !title) return [];
  const words = withoutDefaultProject(title.replace(ownName, '')).split(/,? /);
  return affects.map(({ name }) => name).filter((name) => words.includes(withoutDefaultProject(name)));
}

/**
 * The log of the BMC tells why a server is absent. The cables of that server are not the problem.
 * @param finding the one that a message is about
 */
export function hintOf(incident: IncidentParts, finding?: DatedFinding): string | undefined {
  const { causes, effects } = incident;
  const [cause] = causes;
  const ofSeveral = causes.length > 1 ? faultsByName.get(cause.check)?.pluralHints?.get(cause.hint) : undefined;
  const shared = causes.every(({ hint }) => hint === cause.hint) ? (ofSeveral ?? cause.hint) : undefined;
  const ofServer = effects.find(({ check }) => check === 'BmcLogCritical')?.hint;
  const hint = cause.subject.kind === 'server' ? (ofServer ?? shared) : (finding?.hint ?? shared);
  return [describeVoters(incident), hint].filter(Boolean).join('. ') || undefined;
}

/** Undefined if the causes name all voters that a quorum lacks. */
function describeVoters({ causes, effects }: IncidentParts): string | undefined {
  const voters = [...new Set([...causes, ...effects].flatMap(({ missingVoters = [] }) => missingVoters))];
  const isNamed = (voter: string) => causes.some(({ member, name }) => member === voter || name === voter);
  return causes[0].silence || voters.every(isNamed)
    ? undefined
    : `The quorum lacks ${enumerate(voters, voters.length)}`;
}
