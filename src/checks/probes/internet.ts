import { MINUTE_MS } from '../../engine/units.ts';
import { isRunning } from '../../model/cluster-view.ts';
import { instancesByName } from '../../model/instances/index-of-instances.ts';
import {
  cannotResolve,
  isProven,
  lacksOnlyIpv4,
  listInternetResults,
  networkNameOf,
  networkThingOf,
} from '../../model/probes/internet.ts';
import { thingOf } from '../../model/things.ts';
import { timing } from '../../model/timing.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import type { InternetResult } from '../../sources/probes/facts.ts';
import type { CheckContext, CheckInput, LacksInput } from '../framework/check.ts';
import { defineFault } from '../framework/definition.ts';
import type { DelayRule } from '../framework/delay-rules.ts';
import { enumerate, type Fault } from '../framework/finding.ts';
import { prepareCauses } from './causes.ts';
import { adviseOnWayOut } from './internet-advice.ts';

const ROUNDS = 3;

/** The results in which no URL has answered. An instance that has stopped since then doesn't count. */
const listFailing = ({ facts }: Pick<CheckInput, 'facts'>): readonly InternetResult[] =>
  listInternetResults(facts).filter((result) => {
    const instance = instancesByName(facts).get(result.instance);
    return result.failedRounds > 0 && isProven(result) && (!instance || isRunning(instance));
  });

const untilThirdRound: DelayRule = ({ name }, circumstances) => {
  const { facts, nowMs, sinceMs } = circumstances;
  const failing = listFailing(circumstances);
  const rounds = failing.find(({ instance }) => instance === name)?.failedRounds ?? 0;
  // A fault that begins during a round reaches some instances one round later. They share the notification.
  const awaitsOthers = rounds === ROUNDS && failing.some(({ failedRounds }) => failedRounds === ROUNDS - 1);
  const isBooting = nowMs - 1000 * (instancesByName(facts).get(name)?.lastUsedAt ?? 0) < timing.finding.serviceStart;
  if (rounds >= ROUNDS && !awaitsOthers && !isBooting) return undefined;
  // A failing site must not shorten the three rounds.
  return { afterMs: nowMs - sinceMs + MINUTE_MS, state: 'info', explainsNothing: true };
};

function describeProblem(results: readonly InternetResult[]): string {
  if (results.every(cannotResolve)) return "can't resolve names";
  // A program that tries only one address fails completely, while its neighbours show that IPv6 works.
  return results.some(lacksOnlyIpv4) ? "can't reach the internet over IPv4" : "can't reach the internet";
}

/** The network of the instance, unless another probing instance on it shows that only this one has the fault. */
function listAffected({ facts }: CheckContext, failing: InternetResult, instance: InstanceFacts) {
  const network = networkThingOf(facts, instance);
  const isWorkingNeighbour = (other: InternetResult) => {
    const neighbour = instancesByName(facts).get(other.instance);
    if (other === failing || !neighbour || !isRunning(neighbour)) return false;
    if (networkThingOf(facts, neighbour)?.id !== network?.id) return false;
    if (other.obstacle?.kind === 'unread') return (other.passedAtMs ?? 0) > (failing.passedAtMs ?? 0);
    return isProven(other) && other.failedRounds < ROUNDS;
  };
  if (!network || listInternetResults(facts).some(isWorkingNeighbour)) return [];
  return [{ thing: network.id, name: network.keys.join('/') }];
}

function findCutOffInstances(context: CheckContext): readonly Fault[] {
  const failing = listFailing(context);
  if (failing.length === 0) return [];
  const instances = failing.map((result) => instancesByName(context.facts).get(result.instance));
  const [network, ...otherNetworks] = new Set(instances.map((instance) => instance && networkNameOf(instance)));
  const plural = `instances${network && otherNetworks.length === 0 ? ` on ${network}` : ''} ${describeProblem(failing)}`;
  const { causesOfWayOut } = prepareCauses(context);
  const advice = adviseOnWayOut(failing, context.facts);
  return failing.map((result, index): Fault => {
    const instance = instances[index];
    const [project = '', name = ''] = result.instance.split('/');
    return {
      ...advice,
      state: 'broken',
      thing: thingOf('instance', project, name),
      name: result.instance,
      text: `${result.instance}${instance ? describePlace(instance) : ''} ${describeProblem([result])}`,
      plural,
      details: [
        `It gets no answer${lacksOnlyIpv4(result) ? ' over IPv4' : ''} from ${enumerate(result.results.map(({ url }) => url))}.`,
      ],
      ...(instance && {
        member: instance.member,
        affects: listAffected(context, result, instance),
        possibleCauses: causesOfWayOut(instance, result.passedAtMs).map(({ thing }) => thing),
      }),
    };
  });
}

function describePlace(instance: InstanceFacts): string {
  const network = networkNameOf(instance);
  return ` (${network ? `${network} ` : ''}on ${instance.member})`;
}

const lacksResult: LacksInput = ({ isUnconfirmed, name }, { facts }) => {
  const { obstacle } = listInternetResults(facts).find(({ instance }) => instance === name) ?? {};
  if (isUnconfirmed) return undefined;
  const instance = instancesByName(facts).get(name);
  // After a restart of the instance, the next round shows whether that has helped.
  if (obstacle?.kind === 'stopped' && instance && isRunning(instance)) return 'awaited';
  return obstacle?.kind === 'unread' ? 'unread' : undefined;
};

export const internetUnreachable = defineFault({
  name: 'InternetUnreachable',
  action: 'Check the routes, DNS, forwarding, NAT, ACLs, firewall, MTU and any proxy on the way out of NAME',
  inputs: ['internet-probe'],
  metrics: ['rackwatch_probe_internet_success'],
  delays: [untilThirdRound],
  check: { part: 'services', find: findCutOffInstances, lacksInput: lacksResult },
  alert: {
    group: 'insights',
    component: 'services',
    sources: ['probes'],
    severity: 'warning',
    for: ['5m', 'longer than three rounds of its probes, after which an outage reports it'],
    dashboard: ['rackwatch-probes', 'Faults'],
  },
});
