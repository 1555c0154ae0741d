import type { CheckInput } from '../../../checks/framework/check.ts';
import { asConfirmed } from '../../../checks/framework/confirmation.ts';
import { type DatedFinding, labelSetsOf } from '../../../checks/framework/finding.ts';
import { rememberedMembers } from '../../../checks/watching/silent-servers.ts';
import { instanceName, instancesByName, knownInstances } from '../../../model/instances/index-of-instances.ts';
import { membersByName } from '../../../model/members/index-of-members.ts';
import { instancesOfRouters } from '../../../model/redundancy/survival/absences.ts';
import { thingId } from '../../../model/things.ts';
import { instanceThing } from '../../../model/things-of-facts.ts';
import { frrFacts } from '../../../sources/frr/facts.ts';
import { instancesBehind } from '../../incidents/states/parts.ts';
import { EVERYTHING, type PlannedWork } from './work.ts';

type Work = PlannedWork | undefined;

/** The work that ends first, if each of some things has any. */
function sharedBy(all: readonly Work[]): Work {
  const present = all.filter((work) => work !== undefined);
  return present.length < all.length ? undefined : present.toSorted((a, b) => a.untilMs - b.untilMs)[0];
}

/** Such as the stop of the last router or load balancer. */
function isOutageOfAll(finding: DatedFinding, facts: CheckInput['facts']): boolean {
  const { affectsAll, brief, check, silence, subject } = asConfirmed(finding);
  if (check === 'FrrRouterSilent') return !facts.reachability(frrFacts).some(({ up }) => up);
  return Boolean(affectsAll || silence || (brief && subject.kind === 'instance'));
}

/** The target, or the router, that reports the finding. A BMC and node_exporter have the name of their server. */
function targetOf({ part, subject: { keys, kind } }: DatedFinding): string {
  if (kind === 'target' || kind === 'collector' || kind === 'missing') return keys[1] ?? '';
  return part === 'routing' ? (keys[0] ?? '') : '';
}

/** The instances whose service or address has failed. */
function listServing(finding: DatedFinding): readonly string[] {
  const { affects = [], check, subject } = finding;
  if (check === 'PrefixUnreachable') return affects.map(({ name }) => name);
  // A load balancer reports the services of other instances.
  return subject.kind === 'program' || subject.kind === 'dns' ? [] : instancesBehind(finding);
}

/** Looks up the work that was announced for something itself, whatever the cause of its fault is. */
export class WorkScope {
  /** Work on the only server, or on each one. */
  readonly ofAllServers: Work;
  readonly #facts: CheckInput['facts'];
  readonly #byThing: ReadonlyMap<string, PlannedWork>;
  readonly #serverIds: ReadonlySet<string>;
  readonly #instanceNames: ReadonlyMap<string, string>;

  constructor(announced: readonly PlannedWork[], input: CheckInput) {
    const { facts } = input;
    const members = membersByName(facts).size > 0 ? [...membersByName(facts).keys()] : rememberedMembers(input);
    this.#facts = facts;
    this.#byThing = new Map(announced.map((work) => [work.thing, work]));
    this.#serverIds = new Set(members.map((name) => thingId('server', name)));
    this.#instanceNames = new Map(
      knownInstances(facts)?.map((instance) => [instanceThing(instance).id, instanceName(instance)]),
    );
    this.ofAllServers = this.ofThing(EVERYTHING.thing) ?? sharedBy(members.map((name) => this.#ofServer(name)));
  }

  ofThing(id: string): Work {
    return this.#byThing.get(id);
  }

  /** @param name `PROJECT/NAME` */
  ofInstance(name: string): Work {
    const member = instancesByName(this.#facts).get(name)?.member;
    const keys = name.split('/');
    const direct = this.ofThing(thingId('instance', ...keys)) ?? this.#ofProject(keys[0]);
    return direct ?? this.#ofServer(member) ?? this.ofAllServers;
  }

  ofFinding(finding: DatedFinding): Work {
    const { keys, kind } = finding.subject;
    if (this.#byThing.has(EVERYTHING.thing) || isOutageOfAll(finding, this.#facts)) return this.ofAllServers;
    if (kind === 'instance' || kind === 'nic') return this.ofInstance(keys.slice(0, 2).join('/'));
    const ofProject =
      (kind === 'project' || kind === 'volume') && this.#ofProject(labelSetsOf(finding)[0]?.['project']);
    if (ofProject) return ofProject;
    const serving = listServing(finding);
    return serving.length > 0 ? this.#ofInstances(serving) : (this.#ofGuest(finding) ?? this.#ofHost(finding));
  }

  #ofServer(name = ''): Work {
    return this.ofThing(thingId('server', name));
  }

  #ofProject(name = ''): Work {
    return this.ofThing(thingId('project', name));
  }

  #ofInstances(names: readonly string[]): Work {
    return sharedBy(names.map((name) => this.ofInstance(name)));
  }

  /** For a program in an instance. */
  #ofGuest(finding: DatedFinding): Work {
    const router = instancesOfRouters(this.#facts).get(targetOf(finding));
    const hosting = finding.dependsOn?.flatMap((id) => this.#instanceNames.get(id) ?? []) ?? [];
    return (router && this.ofInstance(instanceName(router))) ?? this.#ofInstances(hosting);
  }

  /** For a part of a server, and for what only leads to it, such as the port of a switch. */
  #ofHost(finding: DatedFinding): Work {
    const { dependsOn = [], member, part } = finding;
    if (member) return this.#ofServer(member);
    const servers = dependsOn.filter((id) => this.#serverIds.has(id));
    const ofCluster = part === 'members' || part === 'instances' ? this.ofAllServers : undefined;
    return this.#ofServer(targetOf(finding)) ?? sharedBy(servers.map((id) => this.ofThing(id))) ?? ofCluster;
  }
}
