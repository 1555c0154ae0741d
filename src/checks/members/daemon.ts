import type { FactsView } from '../../engine/insight.ts';
import { isRunning, viewCluster } from '../../model/cluster-view.ts';
import { featureWarnings } from '../../model/events/lxd.ts';
import { allInstances, instancesByName } from '../../model/instances/index-of-instances.ts';
import { currentList } from '../../model/known-list.ts';
import { isSingleServer } from '../../model/members/cluster-size.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { instanceThing } from '../../model/things-of-facts.ts';
import { type LxdFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { type CheckInput, forEachTarget } from '../framework/check.ts';
import { defineFault, type FaultDefinition, mutedInMaintenance } from '../framework/definition.ts';
import { memberSuffix, ofMember } from '../framework/finding.ts';
import { unreadIf } from '../framework/missing-input.ts';
import { oneOf } from '../framework/pattern.ts';
import { findWrongClocks } from './hosts.ts';
import { poolFields } from './pools.ts';

/**
 * Warnings about missing features of the kernel, the host or dnsmasq. Offline members are also ignored here, because
 * MemberOffline reports them, and so is a forced stop, which is over when the server records it. LXD's severities are of
 * no use: a failed autostart and a wrong clock are "low".
 */
const ignoredWarnings = oneOf(...featureWarnings, 'Offline cluster member', 'Instance forcefully stopped');
const MAX_MESSAGES = 5;

const serverWarningActive = defineFault({
  name: 'ServerWarningActive',
  action: 'Resolve or acknowledge the warning',
  command: 'lxc warning list',
  stableText: 'the server reports a warning',
  metrics: ['lxd_warnings'],
  check: {
    part: 'members',
    lacksInput: unreadIf(({ thing }, { facts }) => isAboutUnreadInstance(thing, facts)),
    find: forEachTarget(lxdFacts, ({ warnings = [] }, input) =>
      warnings
        .filter(({ type }) => !ignoredWarnings.matches(type))
        .flatMap((warning) => withoutHistory(warning, input.facts))
        .map(({ member, messages = [], type }) => ({
          state: 'degraded',
          thing: thingOf('warning', member, type),
          ...(isSingleServer(input) && {
            formerId: { check: 'ServerWarningActive', thing: thingId('warning', 'none', type) },
          }),
          name: type,
          labels: { warning: type },
          ...ofMember(member),
          text: `the server reports a warning${memberSuffix(member)}: ${type}`,
          details: messages
            .filter(({ text }) => text !== '')
            .slice(0, MAX_MESSAGES)
            .map(({ entity, text }) => (entity ? `${entity.name}: ${text}` : text)),
          possibleCauses: findWarningCauses(type, member, input),
        })),
    ),
  },
  alert: {
    group: 'lxd',
    component: 'lxd',
    severity: 'warning',
    for: ['15m', 'LXD resolves many of its warnings itself'],
    labels: mutedInMaintenance,
    thingLabels: ['member', 'warning'],
    dashboard: ['rackwatch-maintenance', 'Server warnings'],
  },
});

type Warning = LxdFacts['warnings'][number];

/** "Failed to autostart instance" or "Failed autostarting instance" */
const isAboutAutostart = (type: string): boolean => type.includes('autostart');

/** The server keeps a warning about an instance open after that instance has been started again. */
function withoutHistory(warning: Warning, facts: FactsView): readonly Warning[] {
  if (!warning.messages?.length) return [warning];
  const messages = warning.messages.filter(({ atMs, entity }) => {
    if (entity?.kind !== 'instances') return true;
    const instance = instancesByName(facts).get(`${entity.project}/${entity.name}`);
    // Only a complete list shows that the instance was deleted.
    if (!instance) return !allInstances(facts);
    // Otherwise old warnings would return whenever a member is offline. `lacksInput` keeps a current one.
    if (instance.configUnknown) return false;
    if (isAboutAutostart(warning.type) && isRunning(instance)) return false;
    const hasStartedSince = atMs > 0 && 1000 * (instance.lastUsedAt ?? 0) > atMs;
    return !hasStartedSince;
  });
  return messages.length > 0 ? [{ ...warning, messages }] : [];
}

/** Whether the last start of an instance that the warning names is unknown. */
const isAboutUnreadInstance = (id: string, facts: FactsView): boolean =>
  currentList(facts, lxdFacts, 'warnings')
    .filter(({ member, type }) => thingId('warning', member, type) === id)
    .flatMap(({ messages = [] }) => messages)
    .some(
      ({ entity }) =>
        entity?.kind === 'instances' && instancesByName(facts).get(`${entity.project}/${entity.name}`)?.configUnknown,
    );

/** Returns the ids of the things whose faults may have caused an LXD or Incus warning on the member. */
function findWarningCauses(type: string, member: string, input: CheckInput): readonly string[] {
  const { facts } = input;
  if (type === 'Storage pool unavailable')
    return currentList(facts, lxdFacts, 'failedPools')
      .filter((pool) => (pool.member ?? member) === member)
      .map((pool) => poolFields(pool).thing.id);
  if (type === 'Network unavailable')
    return [
      ...currentList(facts, lxdFacts, 'networks')
        .filter(({ up }) => up === false)
        .map(({ name, project }) => thingId('network', project, name)),
      ...currentList(facts, lxdFacts, 'failedNetworks')
        .filter((network) => network.member === member)
        .map(({ name, project }) => thingId('network', project, name, member)),
    ];
  if (isAboutAutostart(type))
    return (viewCluster(facts).instances ?? [])
      .filter((instance) => instance.member === member && !isRunning(instance))
      .map((instance) => instanceThing(instance).id);
  // The warning can name a healthy member if the leader has the wrong clock, so any wrong clock explains it.
  return type.startsWith('Time skew') ? findWrongClocks(input).map(({ thing }) => thing.id) : [];
}

export const lxdDaemonFaults: readonly FaultDefinition[] = [serverWarningActive];
