import { isRunning } from '../../model/cluster-view.ts';
import { instanceName, instancesByName, knownInstances } from '../../model/instances/index-of-instances.ts';
import { isIdle } from '../../model/instances/instances.ts';
import { currentList } from '../../model/known-list.ts';
import { oncePerView } from '../../model/once-per-view.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import type { CheckInput } from '../framework/check.ts';
import { type Counter, countsOf, totalOf } from '../framework/counts.ts';
import { defineFault, type FaultDefinition, mutedWithMember } from '../framework/definition.ts';
import { type DelayRule, ifItLasts, waitsAtMost } from '../framework/delay-rules.ts';
import { type Fault, plural } from '../framework/finding.ts';
import { amountLimit, ratioLimit } from '../framework/limit.ts';
import { untilCounted } from '../framework/missing-input.ts';
import { STATE_DELAY_SECONDS } from './addresses.ts';
import { commandToShowLog } from './commands.ts';
import { isOfInstanceInUse } from './in-use.ts';
import { instanceFields } from './stopped.ts';

/** An upgrade of a guest can take two or three reboots. */
const loopRestarts = amountLimit(4, 'Number of restarts of an instance without a request within half an hour.');

/** An instance that never runs for this long is of no use. */
const MIN_USEFUL_MS = 120_000;

const restarts: Counter = {
  counts: 'increase',
  windowMinutes: 30,
  isOfRackwatch: true,
  hasBeenQuiet: (keys, facts, sinceMs) =>
    1000 * (instancesByName(facts).get(keys.join())?.lastUsedAt ?? Number.NaN) < sinceMs,
  read({ facts }, visit) {
    const byName = facts.of(lxdFacts).find((target) => target.facts.restarts)?.facts.restarts;
    if (byName) for (const name of instancesByName(facts).keys()) visit([name], byName.get(name) ?? 0);
  },
};

const instanceRestartLoop = defineFault({
  name: 'InstanceRestartLoop',
  allowsExceptions: true,
  action: 'Read the log of NAME',
  command: commandToShowLog,
  stableText: 'NAME restarts again and again',
  collectors: ['instances'],
  limit: loopRestarts,
  explains: 'InstanceDown',
  check: {
    part: 'instances',
    counter: restarts,
    lacksInput: untilCounted(restarts, isOfInstanceInUse),
    find: findRestartLoops,
  },
  alert: {
    group: 'lxd',
    component: 'instances',
    severity: 'warning',
    for: ['2m', 'the count already delays the alert'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-instances', 'Faults'],
  },
});

function findRestartLoops({ counts, facts, limits, nowMs }: CheckInput): readonly Fault[] {
  const faults: Fault[] = [];
  for (const count of countsOf(counts, restarts)) {
    const instance = instancesByName(facts).get(count.keys.join());
    if (!instance || isIdle(instance) || totalOf(count) < limits.of(loopRestarts, instance)) continue;
    const restartedAtMs = count.steps.at(-1)?.atMs ?? nowMs;
    const lastRunMs = restartedAtMs - (count.steps.at(-2)?.atMs ?? restartedAtMs);
    faults.push({
      ...instanceFields(instance),
      state: Math.max(lastRunMs, nowMs - restartedAtMs) < MIN_USEFUL_MS ? 'broken' : 'degraded',
      text: `${instanceName(instance)} has restarted ${plural(totalOf(count), 'time')} in ${restarts.windowMinutes} minutes${isRunning(instance) ? '' : ', and is down'}`,
      plural: 'instances restart again and again',
      isEarlyWarning: true,
      mayStopService: true,
    });
  }
  return faults;
}

/** Below 1, because a program whose fork has failed often exits. */
const processesUsed = ratioLimit(0.9, 'Processes and threads of a container, as a ratio of `limits.processes`.');

const currentCounts = oncePerView(
  (facts) => new Map(currentList(facts, lxdFacts, 'processCounts').map((one) => [instanceName(one), one.count])),
);

/** A peak passes. Without the metrics of the member, the count is from the cached state of the instance. */
const ifItIsNoPeak: DelayRule = (finding, circumstances) =>
  ifItLasts(currentCounts(circumstances.facts).has(finding.name) ? 60 : STATE_DELAY_SECONDS)(finding, circumstances);

function findExhausted({ facts, limits }: CheckInput): readonly Fault[] {
  return (knownInstances(facts) ?? []).flatMap((instance): Fault | [] => {
    if (!instance.processes || !isRunning(instance)) return [];
    const name = instanceName(instance);
    const { limit } = instance.processes;
    const count = currentCounts(facts).get(name) ?? instance.processes.count;
    if (count / limit < limits.of(processesUsed, instance)) return [];
    return {
      ...instanceFields(instance),
      state: 'degraded',
      text: `${name} is at its limit of processes (${count} of ${limit})`,
      plural: 'instances are at their limit of processes',
      mayStopService: true,
    };
  });
}

const instanceProcessesExhausted = defineFault({
  name: 'InstanceProcessesExhausted',
  allowsExceptions: true,
  action: 'Raise limits.processes of NAME',
  command: 'lxc config edit NAME',
  stableText: 'NAME is at its limit of processes',
  collectors: ['instances'],
  delays: [waitsAtMost(STATE_DELAY_SECONDS, ifItIsNoPeak)],
  limit: processesUsed,
  check: { part: 'instances', find: findExhausted },
  alert: {
    group: 'lxd',
    component: 'instances',
    severity: 'warning',
    for: ['7m', 'without the metrics, the state of an instance is read every five minutes'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-instances', 'Faults'],
  },
});

export const processFaultsOfInstances: readonly FaultDefinition[] = [instanceRestartLoop, instanceProcessesExhausted];
