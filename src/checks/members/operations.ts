import { HOUR_MS, MINUTE_MS } from '../../engine/units.ts';
import { instanceName, knownInstances } from '../../model/instances/index-of-instances.ts';
import { thingOf } from '../../model/things.ts';
import { type LxdFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { servedBy } from '../framework/affected-instances.ts';
import { type CheckInput, forEachTarget } from '../framework/check.ts';
import { choosePattern } from '../framework/commands.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { enumerate, type Fault, memberSuffix, ofMember } from '../framework/finding.ts';
import { amountLimit } from '../framework/limit.ts';
import { oneOf } from '../framework/pattern.ts';

const maxOperationHours = amountLimit(
  6,
  'Maximum duration of an LXD or Incus operation, in hours. A start or restart has five minutes.',
);

/** Commands and consoles run for as long as a user keeps them open. */
const interactiveOperations = oneOf('Executing command', 'Showing console');

const operationHangs = defineFault({
  name: 'OperationHangs',
  action: 'Check or cancel the operation',
  // A server that cannot list all projects only shows rackwatch the operations of the default project.
  command: choosePattern((_, { facts }) =>
    facts.of(lxdFacts).some((target) => target.facts.listsAllOperations)
      ? 'lxc operation list --all-projects'
      : 'lxc operation list',
  ),
  stableText: 'the operation "NAME" hangs',
  limit: maxOperationHours,
  metrics: ['lxd_operations_oldest_start_timestamp_seconds'],
  check: {
    part: 'members',
    find: forEachTarget(lxdFacts, findHangingOperations),
  },
  alert: {
    group: 'lxd',
    component: 'lxd',
    severity: 'warning',
    thingLabels: ['member', 'description'],
    dashboard: ['rackwatch-cluster', 'Operations in progress'],
  },
});

function findHangingOperations({ operations = [] }: Partial<LxdFacts>, input: CheckInput): readonly Fault[] {
  const { facts, limits, nowMs } = input;
  const starting = operations.length > 0 ? knownInstances(facts)?.filter(({ hangingStart }) => hangingStart) : [];
  const faults: Fault[] = [];
  for (const { description, member, startedAt } of operations) {
    const ageMs = nowMs - 1000 * startedAt;
    const instances = (starting ?? []).filter(
      ({ hangingStart }) => hangingStart?.member === member && hangingStart.description === description,
    );
    const isOverdue = instances.length > 0 || ageMs > HOUR_MS * limits.of(maxOperationHours);
    if (interactiveOperations.matches(description) || !isOverdue) continue;
    const owners = instances.length > 0 ? ` of ${enumerate(instances.map(instanceName))}` : '';
    const age =
      ageMs < 2 * HOUR_MS ? `${Math.floor(ageMs / MINUTE_MS)} minutes` : `${Math.floor(ageMs / HOUR_MS)} hours`;
    faults.push({
      state: 'degraded',
      thing: thingOf('operation', member, description),
      name: description,
      labels: { description },
      value: ageMs / 1000,
      ...ofMember(member),
      sinceMs: startedAt * 1000,
      affects: servedBy(instances),
      mayStopService: instances.length > 0,
      text: `the operation "${description}"${owners}${memberSuffix(member)} has run for ${age}`,
    });
  }
  return faults;
}

export const operationFaults: readonly FaultDefinition[] = [operationHangs];
