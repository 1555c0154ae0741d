import { DAY_MS, MINUTE_MS } from '../../engine/units.ts';
import { describeLossEffect } from '../../model/redundancy/next-failure/next-failure-text.ts';
import type { Loss } from '../../model/redundancy/survival/loss.ts';
import { thingOf } from '../../model/things.ts';
import { withSeveralServers } from '../framework/applies.ts';
import type { CheckContext } from '../framework/check.ts';
import { type Count, type Counter, idOfCount } from '../framework/counts.ts';
import { defineFault, type FaultDefinition, mutedInMaintenance } from '../framework/definition.ts';
import { untilItsAlert } from '../framework/delay-rules.ts';
import { type Fault, isAbsence, type Labels, labelSetsOf } from '../framework/finding.ts';
import { ratioLimit } from '../framework/limit.ts';
import { awaitedIf } from '../framework/missing-input.ts';

const minSurvivableTime = ratioLimit(
  0.5,
  'Part of the last day in which the loss of the member must have been survivable, as a ratio.',
);

const SURVIVAL_WINDOW_MS = DAY_MS;

/** If a pool has as many copies as hosts, Ceph can never restore the copies of a lost host. */
const isJudged = ({ failsByDesign, resource, survives }: Loss): boolean =>
  resource !== 'storage_recovery' && (survives || !failsByDesign);

const keysOf = ({ member, name = '', resource }: Loss) => [member, resource, name];

/** Each step is a change between "survivable" and "not survivable". */
const survivals: Counter = {
  counts: 'changes',
  windowMinutes: SURVIVAL_WINDOW_MS / MINUTE_MS,
  endsAtLastStep: true,
  isStored: true,
  read({ losses = [] }, visit) {
    for (const loss of losses.filter(isJudged)) visit(keysOf(loss), Number(loss.survives));
  },
};

/** For a loss that is not survivable now, the share of the day before in which it was. */
function survivableShareOf({ sinceMs, steps }: Count): number {
  const times = [...steps.map(({ atMs }) => atMs).toReversed(), sinceMs - SURVIVAL_WINDOW_MS];
  let survivableMs = 0;
  for (let index = 1; index < times.length; index += 2) survivableMs += (times[index - 1] ?? 0) - (times[index] ?? 0);
  return survivableMs / SURVIVAL_WINDOW_MS;
}

/** While a server or a unit is missing, the loss of another one is not survivable. That needs no further finding. */
function lacksUnit({ name, resource }: Labels, { findings, rows }: CheckContext): boolean {
  if (findings.some(isAbsence)) return true;
  if (resource === 'storage_availability') return findings.some(({ check }) => check === 'CephOsdDown');
  return rows.some(
    ({ current, expected, service }) =>
      current < expected &&
      service.of.resource === resource &&
      (resource === 'gateways' || (service.name ?? '') === (name ?? '')),
  );
}

/**
 * Only reports a loss that was survivable for most of the day before. A shorter period would cause false alerts: even a
 * cluster with too little memory survives the loss of an evacuated member.
 */
function findUnsurvivableLosses(context: CheckContext): readonly Fault[] {
  const { counts, limits, losses = [] } = context;
  const fatal = losses.filter((loss) => !loss.survives && isJudged(loss));
  return fatal.flatMap((loss): Fault | [] => {
    const { member, name = '', resource } = loss;
    const thing = thingOf('redundancy', 'loss', ...keysOf(loss));
    const count = counts.get(survivals)?.get(idOfCount(keysOf(loss)));
    const wasSurvivable = count !== undefined && survivableShareOf(count) > limits.of(minSurvivableTime);
    if (!wasSurvivable || lacksUnit({ resource, name }, context)) return [];
    return {
      state: 'degraded',
      thing,
      name: member,
      labels: { member, resource, name },
      text: `the cluster would not survive the loss of ${member}: ${describeLossEffect(resource, name || null)}`,
    };
  });
}

const memberLossNotSurvivable = defineFault({
  name: 'MemberLossNotSurvivable',
  action: 'Free or add capacity. rackwatch doctor shows how much is missing',
  applies: withSeveralServers,
  limit: minSurvivableTime,
  delays: [untilItsAlert],
  metrics: ['rackwatch_survives_member_loss'],
  check: {
    part: 'members',
    counter: survivals,
    find: findUnsurvivableLosses,
    lacksInput: awaitedIf((old, context) => !old.isUnconfirmed && lacksUnit(labelSetsOf(old)[0] ?? {}, context)),
  },
  alert: {
    group: 'insights',
    component: 'survival',
    severity: 'warning',
    // Ceph and OVN report the hosts of their daemons themselves. Locating the servers of HAProxy requires LXD.
    sources: ['lxd', 'incus', 'ceph', 'ovn'],
    for: ['30m', 'an import or a build temporarily needs memory'],
    labels: mutedInMaintenance,
    thingLabels: ['member', 'resource', 'name'],
    dashboard: ['rackwatch-cluster', 'Loss of a server'],
  },
});

/** The alert about that OSD already asks for the same repair. */
const hasFaultyOsd = (deviceClass: string | undefined, { findings }: CheckContext): boolean =>
  findings.some(
    (finding) =>
      isAbsence(finding) ||
      (['CephOsdDown', 'CephOsdNearlyFull', 'CephOsdFull'].includes(finding.check) &&
        (labelSetsOf(finding)[0]?.['device_class'] ?? deviceClass) === deviceClass),
  );

function findIrreplaceableOsds(context: CheckContext): readonly Fault[] {
  const fatal = (context.osdLosses ?? []).filter((loss) => !loss.survives && !hasFaultyOsd(loss.deviceClass, context));
  return fatal.map(({ deviceClass, member }) => ({
    state: 'degraded',
    thing: thingOf('redundancy', 'osd_loss', member, deviceClass),
    name: member,
    labels: { member, device_class: deviceClass },
    text: `if one of the ${deviceClass} OSDs of ${member} failed, the others could not take its data`,
  }));
}

const osdLossNotSurvivable = defineFault({
  name: 'OsdLossNotSurvivable',
  action: 'Free space in that class, or add an OSD to NAME',
  delays: [untilItsAlert],
  metrics: ['rackwatch_survives_osd_loss'],
  check: {
    part: 'storage',
    find: findIrreplaceableOsds,
    lacksInput: awaitedIf(
      (old, context) => !old.isUnconfirmed && hasFaultyOsd(labelSetsOf(old)[0]?.['device_class'], context),
    ),
  },
  alert: {
    group: 'insights',
    component: 'survival',
    severity: 'warning',
    sources: ['ceph'],
    for: ['1h', 'recovery moves data between OSDs'],
    labels: mutedInMaintenance,
    thingLabels: ['member', 'device_class'],
    dashboard: ['rackwatch-storage', 'Space after the loss of an OSD'],
  },
});

export const survivalFaults: readonly FaultDefinition[] = [memberLossNotSurvivable, osdLossNotSurvivable];
