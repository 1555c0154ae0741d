import { awaitsFirstRead, type CheckInput } from '../../../checks/framework/check.ts';
import type { Finding } from '../../../checks/framework/finding.ts';
import { faultsByName } from '../../../checks/index.ts';
import { hasKnownState, isRunning, viewCluster } from '../../../model/cluster-view.ts';
import { allInstances, instancesByName } from '../../../model/instances/index-of-instances.ts';
import { isInternetFault, reachesInternet } from '../../../model/probes/internet.ts';
import { listProbes } from '../../../model/probes/probes.ts';
import { probeTargets } from '../../../model/probes/targets.ts';
import { type Thing, thingOf } from '../../../model/things.ts';
import { bmcFacts } from '../../../sources/bmc/facts.ts';
import type { Availability } from './availability.ts';
import { kindsOfRouter, kindsOfSwitch, readServer } from './readings.ts';
import type { States } from './states.ts';

interface Judged {
  readonly availability: readonly Availability[];
  readonly states: States;
}

/**
 * Whether current data show the thing of a fault in operation. A finding also disappears if its thing is stopped,
 * deleted or no longer monitored, and none of that is a recovery.
 */
export function isSeenWorking(
  { check, subject }: Pick<Finding, 'subject'> & { readonly check: string },
  input: CheckInput,
  { availability, states }: Judged,
): boolean {
  const { facts, hasSeen, targets } = input;
  if (targets.some(awaitsFirstRead)) return false;
  const [first = '', second = '', third = '', fourth = ''] = subject.keys;
  if (isInternetFault({ check })) return reachesInternet(facts, `${first}/${second}`);
  switch (subject.kind) {
    case 'instance':
    case 'nic': {
      const instance = instancesByName(facts).get(`${first}/${second}`);
      const isCurrent = instance && !states.isUnread(thingOf('instance', first, second));
      return isCurrent === true && hasKnownState(instance, viewCluster(facts)) && isRunning(instance);
    }
    case 'probe':
      return availability.some(({ condition, kind, name }) => kind === 'probe' && name === first && condition === 'up');
    case 'server':
      return readServer(facts, first).look === 'ok';
    case 'target':
    case 'collector':
      // The probes also have a finding about the network of rackwatch, which is not one of their targets.
      return targets.some(
        ({ source, target, up }) => up && source === first && (target === second || source === 'probes'),
      );
    case 'missing':
      return hasSeen({ source: first, target: second, kind: third, name: fourth });
    default:
      return isRead(check, subject, input) && !['off', 'unknown'].includes(states.of(subject));
  }
}

/** Whether a current and complete list lacks the thing. For other kinds, `isSeenWorking` can't tell that from a repair. */
export function isSeenDeleted({ keys, kind }: Thing, input: CheckInput): boolean {
  const { facts, hasSeen, targets, undiscovered = [] } = input;
  if (targets.some(awaitsFirstRead)) return false;
  const [first = '', second = '', third = '', fourth = ''] = keys;
  switch (kind) {
    case 'instance':
    case 'nic':
      return allInstances(facts) !== undefined && !instancesByName(facts).has(`${first}/${second}`);
    case 'probe':
      return (
        allInstances(facts) !== undefined &&
        !probeTargets(facts)?.some(({ name }) => name === first) &&
        !listProbes(input).some(({ name }) => name === first)
      );
    case 'server':
      return viewCluster(facts).members !== undefined && !listServerNames(input).includes(first);
    case 'target':
    case 'collector':
      return (
        !targets.some(({ source, target }) => source === first && target === second) &&
        !undiscovered.some(({ name, source }) => source === first && name === second)
      );
    case 'missing':
      return !hasSeen({ source: first, target: second, kind: third, name: fourth });
    default:
      return false;
  }
}

const listServerNames = ({ facts, targets }: CheckInput): readonly string[] => [
  ...(viewCluster(facts).members ?? []).map(({ name }) => name),
  ...facts.of(bmcFacts).map((bmc) => bmc.facts.member || bmc.target),
  ...targets.map(({ target }) => target),
];

/** The checks can't see the other faults of a thing that is out of service, or whose state is unknown. */
export const hidesOtherFaults = ({ isOutOfService, state }: Finding): boolean =>
  isOutOfService === true || state === 'unknown';

/** These groups of alerts have alerts about several sources. Each other group has the name of its source. */
const sharedGroups: readonly string[] = ['hosts', 'insights', 'lxd', 'rackwatch'];

/** The first key of such a thing names its router, switch or BMC. */
const kindsOfDevices = new Set([...kindsOfRouter, ...kindsOfSwitch, 'sensor', 'sensors', 'part']);

function isRead(check: string, { keys: [owner], kind }: Thing, { facts, targets }: CheckInput): boolean {
  const group = faultsByName.get(check)?.alert.group ?? 'rackwatch';
  if (group === 'rackwatch') return true;
  const answering = targets.filter(({ source, up }) => up && (source === group || sharedGroups.includes(group)));
  if (sharedGroups.includes(group) || !kindsOfDevices.has(kind)) return answering.length > 0;
  if (group === 'bmc') return facts.of(bmcFacts).some((bmc) => bmc.up && (bmc.facts.member || bmc.target) === owner);
  return answering.some(({ target }) => target === owner);
}
