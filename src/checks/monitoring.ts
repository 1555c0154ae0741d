import type { ClusterPart, SourceProfile } from '../engine/cluster-part.ts';
import type { FactsView } from '../engine/insight.ts';
import type { TargetView } from '../engine/target.ts';
import { findCables } from '../model/cables.ts';
import { homeMemberOf } from '../model/index-of-instances.ts';
import { instanceOfTarget } from '../model/inventories/deleted-things.ts';
import type { KnownThing } from '../model/inventories/things.ts';
import { currentList } from '../model/known-list.ts';
import { instancesOfRouters } from '../model/survival/absences.ts';
import { bmcFacts } from '../sources/bmc/facts.ts';
import { cephFacts } from '../sources/ceph/facts.ts';
import { frrFacts } from '../sources/frr/facts.ts';
import { type Check, type CheckInput, defineCheck, type WatchedTarget } from './check.ts';
import { type Fault, type Finding, ofMember } from './finding.ts';
import { instanceId } from './instances.ts';
import { thingId } from './things.ts';

const unknownSource: SourceProfile = {
  title: 'unknown',
  healthyTexts: {},
  unreachableAlert: () => 'TargetSilent',
  dashboards: {},
};

/** @param profiles the profiles of all sources, by source name */
export const toWatchedTarget =
  (profiles: ReadonlyMap<string, SourceProfile>) =>
  ({ isOutdated, lastCycle, snapshot, source, target, up }: TargetView): WatchedTarget => {
    const failures = lastCycle?.outcomes.filter(({ failure }) => failure) ?? [];
    const failedCollectors = (isPartial: boolean) =>
      failures.filter(({ partial = false }) => partial === isPartial).map(({ collector }) => collector);
    const profile = profiles.get(source) ?? unknownSource;
    return {
      source,
      target,
      profile,
      isPending: lastCycle === undefined || isOutdated === true,
      ...(isOutdated && { isOutdated }),
      hasAnswered: snapshot !== undefined && profile.hasAnswered?.(snapshot.facts) === true,
      up: up && snapshot !== undefined,
      failed: failedCollectors(false),
      partial: failedCollectors(true),
    };
  };

/** Parts of the cluster that the source covers. */
export const partsOfSource = ({ healthyTexts }: SourceProfile): readonly ClusterPart[] =>
  Object.keys(healthyTexts) as ClusterPart[];

/** Parts of the cluster that the target covers. */
export const partsOf = ({ profile, target }: WatchedTarget): readonly ClusterPart[] =>
  profile.partsOf?.(target) ?? partsOfSource(profile);

/**
 * Reports unreachable targets and failed collectors. The parts that an unreachable target covers become `unknown`.
 * A check that needs a failed collector reports `unknown` itself.
 */
export const findTargetFailures = ({ facts, targets }: CheckInput): readonly Finding[] =>
  targets.flatMap((target) => {
    if (target.up) return describeFailedCollectors(target);
    return target.hasAnswered ? [] : describeUnreachable(target, listCauses(target, facts));
  });

type Causes = Required<Pick<Fault, 'dependsOn' | 'possibleCauses'>>;

/** Possible causes of an unreachable target: the server or instance that hosts it, or the switch port of a BMC. */
function listCauses({ source, target }: WatchedTarget, facts: FactsView): Causes {
  const instance = source === frrFacts.source ? instancesOfRouters(facts).get(target) : undefined;
  const cables = source === bmcFacts.source ? findCables(facts) : [];
  return {
    dependsOn: instance
      ? [thingId('server', homeMemberOf(instance)), instanceId(instance)]
      : [thingId('server', target)],
    possibleCauses: cables
      .filter(({ device, isUpAtSwitch, member }) => device === 'bmc' && member === target && !isUpAtSwitch)
      .map((cable) => thingId('port', cable.switch, cable.ifName)),
  };
}

function describeUnreachable(watched: WatchedTarget, { dependsOn, possibleCauses }: Causes): readonly Finding[] {
  const { isOutdated, isPending, profile, source, target } = watched;
  const name = target === 'cluster' || target === source ? profile.title : `${profile.title} ${target}`;
  const text = isPending ? `${name} has not been read ${isOutdated ? 'recently' : 'yet'}` : `${name} does not answer`;
  const common = { name, text, isPending, possibleCauses };
  const thing = thingId('target', source, target);
  // If the LXD target `cluster` is unreachable, it counts as the cause for the other unreachable LXD targets.
  const clusterTargetId = thingId('target', source, 'cluster');
  const check = profile.unreachableAlert(target);
  return [
    ...partsOf(watched).map((part, index): Finding => {
      const unknownPart = { ...common, check, part, state: 'unknown' } as const;
      return index === 0
        ? { ...unknownPart, thing, dependsOn: [clusterTargetId, ...dependsOn], isOutOfService: true }
        : { ...unknownPart, thing: `${thing}.${part}`, dependsOn: [thing] };
    }),
    {
      ...common,
      check: 'TargetSilent',
      part: 'watching',
      state: 'degraded',
      thing,
      dependsOn: [clusterTargetId, thing, ...dependsOn],
    },
  ];
}

const describeFailedCollectors = ({ failed, partial, profile, source, target }: WatchedTarget): readonly Finding[] =>
  [...failed, ...partial].map((collector) => ({
    check: 'RackwatchCollectorFailing',
    part: 'watching',
    state: 'degraded',
    isOutOfService: true,
    thing: thingId('collector', source, target, collector),
    name: `${source} ${target} ${collector}`,
    text: `${profile.title} ${target}: the collector "${collector}" failed`,
  }));

export const expectationChecks: readonly Check[] = [
  defineCheck({ name: 'ExpectedMissing', part: 'watching' }, ({ facts, missing, targets }) =>
    missing.map((thing) => {
      const profile = targets.find(({ source }) => source === thing.source)?.profile;
      return {
        ...describeMissing(thing, profile && partsOfSource(profile)[0]),
        ...findCausesOfMissing(thing, facts),
      };
    }),
  ),
];

/** Returns the things whose faults can explain why this thing is missing. */
function findCausesOfMissing(thing: KnownThing, facts: FactsView): Partial<Causes> {
  const { kind, member = '' } = thing;
  if (kind === 'mds')
    return {
      possibleCauses: currentList(facts, cephFacts, 'filesystems').map((filesystem) =>
        thingId('filesystem', filesystem),
      ),
    };
  // ovn-controller removes its chassis when it stops.
  if (kind === 'chassis') return { possibleCauses: [thingId('controller', member)] };
  // The target of a service disappears when its instance stops.
  const instance = instanceOfTarget(thing);
  return instance ? { dependsOn: [instanceId(instance)] } : {};
}

export const missingThingId = ({ kind, name, source, target }: KnownThing): string =>
  thingId('missing', source, target, kind, name);

function describeMissing(missing: KnownThing, part: ClusterPart | undefined): Fault {
  const { kind, member, name, target } = missing;
  const network = kind === 'gateway' ? missing.of?.name : undefined;
  const fullName = network ?? (target === '' ? name : `${name} of ${target}`);
  const noun = nounOf(kind);
  return {
    state: 'degraded',
    thing: missingThingId(missing),
    name: fullName,
    text: `the ${noun} ${network ? 'of ' : ''}${fullName} is gone`,
    plural: `${pluralOf(noun)} are gone`,
    ...ofMember(member),
    ...(part && { part }),
  };
}

/** Turns `bgp_peer` into `BGP peer`. */
const nounOf = (kind: string): string =>
  kind.replaceAll('_', ' ').replace(/^(bgp|bfd|mds|osd|ospf|vrrp)\b/, (abbreviation) => abbreviation.toUpperCase());

function pluralOf(noun: string): string {
  if (/(sis|MDS)$/.test(noun)) return noun;
  return /y$/.test(noun) ? noun.replace(/y$/, 'ies') : /s$/.test(noun) ? `${noun}es` : `${noun}s`;
}
