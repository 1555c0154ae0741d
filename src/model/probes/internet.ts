import type { FaultName } from '../../engine/fault-names.ts';
import type { FactsView } from '../../engine/insight.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import {
  areOfSeveralHosts,
  INTERNET_TARGET,
  type InternetResult,
  type Obstacle,
  probesFacts,
  type UrlResult,
} from '../../sources/probes/facts.ts';
import { isRunning } from '../cluster-view.ts';
import { knownInstances } from '../instances/index-of-instances.ts';
import { currentList } from '../known-list.ts';
import { hasOnlyDefaultProject } from '../members/cluster-size.ts';
import { networkOfNic } from '../network/index-of-networks.ts';
import { type Thing, thingId, thingOf } from '../things.ts';
import type { NotVerified } from '../watching/not-verified/item.ts';

/* The probes that run inside instances, and test their way to the internet. */

export const isInternetFault = ({ check }: { readonly check: string }): boolean =>
  check === ('InternetUnreachable' satisfies FaultName);

/** Whether the fault of an instance stands for its whole network, because no other probe on it shows the opposite. */
export const cutsOffNetwork = (fault: { readonly check: string; readonly affects?: readonly { thing: string }[] }) =>
  isInternetFault(fault) && fault.affects?.some(({ thing }) => thing.startsWith(thingId('network', ''))) === true;

export const listInternetResults = (facts: FactsView): readonly InternetResult[] =>
  currentList(facts, probesFacts, 'internet');

/** A URL that has never answered doesn't count, because it may be misspelled. */
export const isProven = ({ results }: InternetResult): boolean =>
  areOfSeveralHosts(results.filter(({ hasPassed }) => hasPassed).map(({ url }) => url));

/** @param name `PROJECT/NAME` */
export const reachesInternet = (facts: FactsView, name: string): boolean =>
  listInternetResults(facts).some(
    ({ instance, results }) => instance === name && results.some(({ failure }) => !failure),
  );

export function probesOnlyInternet(facts: FactsView): boolean {
  const targets = facts.reachability(probesFacts);
  return targets.length > 0 && targets.every(({ target }) => target === INTERNET_TARGET);
}

export const cannotResolve = ({ results }: InternetResult): boolean =>
  results.every(({ failure }) => failure === 'resolve');

export const lacksOnlyIpv4 = ({ results }: InternetResult): boolean =>
  results.some(({ failure }) => failure === 'ipv4');

/** Why its result doesn't count. Undefined if it does. */
export function describeUnmonitored(result: InternetResult): string | undefined {
  if (result.obstacle || isProven(result)) return result.obstacle?.reason;
  const silent = result.results.filter(({ hasPassed }) => !hasPassed).map(({ url }) => url);
  return silent.length > 0
    ? `it has never had an answer from ${silent.join(' or ')}`
    : 'only one of its URLs was tested';
}

const urlResultTexts = {
  resolve: "can't resolve the name",
  connect: 'gets no answer',
  ipv4: 'gets no answer over IPv4',
  none: 'gets an answer',
};

/** Completes a sentence about the instance, for one of its URLs. */
export const describeUrlResult = ({ failure }: Pick<UrlResult, 'failure'>): string => urlResultTexts[failure ?? 'none'];

/** Undefined if it has several, because its routes decide which one a request takes. */
export function networkNameOf({ nics, parentBridges = [] }: InstanceFacts): string | undefined {
  return nics.length === 1 ? (nics[0]?.network ?? parentBridges[0]) : undefined;
}

/** Unlike `networkNameOf`, it tells apart the networks of different projects. */
export function networkThingOf(facts: FactsView, instance: InstanceFacts): Thing | undefined {
  const [nic] = instance.nics;
  const name = networkNameOf(instance);
  if (!nic || !name) return undefined;
  return thingOf('network', networkOfNic(facts, instance, nic)?.project ?? 'default', name);
}

const remedies: Readonly<Record<Obstacle['kind'], string>> = {
  stopped: 'start it, or name another instance in `from` of its probes',
  deleted: 'name another instance in `from` of its probes',
  program: 'install curl in it, or name another instance in `from` of its probes',
  rights:
    'run `rackwatch init` with a new token, which lets the key run programs in it, or use the heartbeat in "Monitor your services"',
  unread: 'check that the server and the instance answer. A virtual machine needs its agent',
};

const notSetUp: NotVerified = {
  source: probesFacts.source,
  subject: 'whether instances reach the internet and resolve names',
  reason: 'no probe runs in an instance',
  remedy:
    'run `rackwatch init --internet URL --internet URL` with two unrelated sites. To run no program in an instance, use the heartbeat in "Monitor your services" instead',
  input: 'internet-probe',
};

function downloadsNotVerified(name: string, { results }: InternetResult): readonly NotVerified[] {
  if (!results.every(({ isSmall }) => isSmall)) return [];
  const gap = results.some(({ url }) => /^https:/i.test(url))
    ? { reason: 'the sites refuse the TLS handshake of its program', remedy: remedies.program }
    : {
        reason: 'its probes use HTTP, which only needs small packets',
        remedy: 'run `rackwatch init`, which offers HTTPS',
      };
  return [{ ...notSetUp, subject: `whether downloads hang in ${name}`, ...gap }];
}

export function internetNotVerified(facts: FactsView): readonly NotVerified[] {
  if (!facts.reachability(probesFacts).some(({ target }) => target === INTERNET_TARGET))
    return knownInstances(facts)?.some((instance) => isRunning(instance) && instance.nics.length > 0) ? [notSetUp] : [];
  return listInternetResults(facts).flatMap((result) => {
    const reason = describeUnmonitored(result);
    const name = hasOnlyDefaultProject(facts) ? result.instance.replace(/^default\//, '') : result.instance;
    if (reason === undefined) return downloadsNotVerified(name, result);
    const remedy = result.obstacle
      ? remedies[result.obstacle.kind]
      : 'correct the URL, or repair the way out of the instance';
    return { ...notSetUp, subject: `whether ${name} reaches the internet`, reason, remedy };
  });
}
