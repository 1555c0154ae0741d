import type { FactsView } from '../../engine/insight.ts';
import { describeCable } from '../../model/network/cables/describe.ts';
import { type Cable, findCables } from '../../model/network/cables.ts';
import { oncePerView } from '../../model/once-per-view.ts';
import { linkedPorts } from '../../model/redundancy/services/switches.ts';
import { thingId } from '../../model/things.ts';
import { linkThing, portThing } from '../../model/things-of-facts.ts';
import { switchFacts } from '../../sources/switch/facts.ts';
import { type Check, forEachTarget } from '../framework/check.ts';
import { defineFault, type FaultDefinition, mutedInMaintenance } from '../framework/definition.ts';
import { untilItsAlert } from '../framework/delay-rules.ts';
import type { Fault } from '../framework/finding.ts';
import type { Limits } from '../framework/limit.ts';
import { countLimit } from '../framework/limit.ts';
import { measuredCheck } from '../framework/measured.ts';
import { rateOf } from '../framework/readings.ts';
import { cableAction } from './cable-action.ts';
import { absenceFromStack } from './stacks.ts';

export const identifyPort = (target: string, ifName: string) => ({
  thing: portThing(target, ifName),
  name: `${ifName} of ${target}`,
  labels: { switch: target, ifName },
});

const switchPortDown = defineFault({
  name: 'SwitchPortDown',
  action: 'Check the cable at NAME',
  stableText: 'port NAME has no link',
  metrics: ['ifOperStatus'],
  check: {
    part: 'network',
    needs: { source: switchFacts, collectors: ['interfaces'], subject: 'the state of the ports' },
    find: forEachTarget(switchFacts, ({ ports = [] }, { facts, target }) =>
      ports
        .filter(({ isEnabled, isUp, role }) => role !== undefined && isEnabled && !isUp)
        .map(({ ifAlias, ifName, role }) => ({
          state: 'degraded',
          ...identifyPort(target, ifName),
          labels: { switch: target, ifName, ifAlias, role },
          ...causesOfPortFault(facts, target, ifName),
          text: `port ${ifName} of ${target} (${ifAlias}) has no link`,
        })),
    ),
  },
  alert: {
    group: 'switch',
    component: 'switch',
    severity: 'warning',
    for: ['2m', 'ignores a port reset by the device at the other end'],
    thingLabels: ['switch', 'ifName'],
    otherLabels: ['ifAlias', 'role'],
    dashboard: ['rackwatch-switch', 'Ports of the switch'],
  },
});

/** The cables to members, by the id of the switch port. */
export const cablesByPort = oncePerView(
  (facts): ReadonlyMap<string, Cable> =>
    new Map(findCables(facts).map((cable) => [portThing(cable.switch, cable.ifName).id, cable])),
);

/**
 * Possible causes: the server at the other end is off, the server's link is down, or the same port has another
 * finding (the switch has disabled it, or it is cabled incorrectly).
 */
function causesOfPortFault(
  facts: FactsView,
  target: string,
  ifName: string,
): Pick<Fault, 'dependsOn' | 'possibleCauses' | 'action' | 'hint'> {
  const port = portThing(target, ifName).id;
  const cable = cablesByPort(facts).get(port);
  // Gi2/0/1 is a port of the second switch of a stack.
  const ofStack = absenceFromStack(target, /^\D*(\d+)\/\d+\/\d/.exec(ifName)?.[1]);
  if (!cable) return { dependsOn: ofStack, possibleCauses: [port] };
  const { bond, device, member } = cable;
  return {
    ...cableAction([describeCable(cable)]),
    dependsOn: [...ofStack, thingId('server', member)],
    possibleCauses: [port, linkThing({ member, device: bond ?? device }).id],
  };
}

const switchHalfDuplex = defineFault({
  name: 'SwitchHalfDuplex',
  action: 'Enable autonegotiation at NAME',
  metrics: ['dot3StatsDuplexStatus'],
  check: {
    part: 'network',
    find: forEachTarget(switchFacts, ({ ports = [] }, { target }) =>
      ports
        .filter(({ isHalfDuplex, isUp }) => isUp && isHalfDuplex)
        .map(({ ifName }) => ({
          state: 'degraded',
          ...identifyPort(target, ifName),
          text: `port ${ifName} of ${target} runs at half duplex`,
        })),
    ),
  },
  alert: {
    group: 'switch',
    component: 'switch',
    severity: 'warning',
    for: ['15m', 'a BMC may change the duplex mode while its server starts'],
    thingLabels: ['switch', 'ifName'],
    otherLabels: ['ifAlias'],
    dashboard: ['rackwatch-switch', 'Ports of the switch'],
  },
});

const switchPortErrDisabled = defineFault({
  name: 'SwitchPortErrDisabled',
  action: 'Remove the cause, and enable NAME',
  stableText: 'the switch has disabled port NAME',
  metrics: ['cErrDisableIfStatusCause'],
  check: {
    part: 'network',
    find: forEachTarget(switchFacts, ({ ports = [] }, { target }) =>
      ports
        .filter(({ isErrDisabled }) => isErrDisabled)
        .map(({ ifAlias, ifName }) => ({
          state: 'degraded',
          ...identifyPort(target, ifName),
          text: `${target} has disabled its port ${ifName}${ifAlias && ` (${ifAlias})`} by itself`,
        })),
    ),
  },
  alert: {
    group: 'switch',
    component: 'switch',
    severity: 'warning',
    for: ['2m', 'two readings of the switch'],
    thingLabels: ['switch', 'ifName'],
    otherLabels: ['ifAlias', 'cErrDisableIfStatusVlanIndex'],
    dashboard: ['rackwatch-switch', 'Error-disabled ports'],
  },
});

const switchLagLegMissing = defineFault({
  name: 'SwitchLagLegMissing',
  action: 'Check the cable and LACP at NAME',
  metrics: ['switch_lag_member_in_sync'],
  check: {
    part: 'network',
    find: forEachTarget(switchFacts, ({ lagPorts = [], ports = [] }, { facts, target }) => {
      const linked = linkedPorts(ports);
      return lagPorts
        .filter(({ ifName, isInSync }) => linked.has(ifName) && !isInSync)
        .map(({ bundle, ifName }) => ({
          state: 'degraded',
          ...identifyPort(target, ifName),
          ...causesOfPortFault(facts, target, ifName),
          text: `port ${ifName} of ${target} is not active in ${bundle || 'a bundle'}`,
        }));
    }),
  },
  alert: {
    group: 'switch',
    component: 'switch',
    severity: 'warning',
    for: ['15m', 'longer than the start of a server'],
    labels: mutedInMaintenance,
    thingLabels: ['switch', 'ifName'],
    otherLabels: ['lag', 'absent'],
    dashboard: ['rackwatch-switch', 'Unbundled ports'],
  },
});

const maxDamagedFrames = countLimit(1, 'Maximum number of damaged frames per minute at a switch port.');

const checkLostFrames = (metric: string, problem: string, maxPerSecond: (limits: Limits) => number): Check =>
  measuredCheck({
    part: 'network',
    source: switchFacts,
    metrics: [metric],
    labels: ['switch', 'ifName'],
    windowMinutes: 15,
    find: (series, { limits }) =>
      series
        .filter(({ readings }) => rateOf(readings) > maxPerSecond(limits))
        .map(({ labels: { ifName, switch: target }, readings }) => ({
          ...identifyPort(target, ifName),
          state: 'degraded',
          value: rateOf(readings),
          text: `port ${ifName} of ${target} ${problem}`,
          // Too little light damages frames.
          possibleCauses: [portThing(target, ifName).id],
        })),
  });

const switchFcsErrors = defineFault({
  name: 'SwitchFcsErrors',
  action: 'Replace the cable at NAME, and then the transceiver',
  subject: 'errors on switch ports',
  limit: maxDamagedFrames,
  delays: [untilItsAlert],
  metrics: ['dot3StatsFCSErrors'],
  check: checkLostFrames('dot3StatsFCSErrors', 'receives damaged frames', (limits) => limits.of(maxDamagedFrames) / 60),
  alert: {
    group: 'switch',
    component: 'switch',
    severity: 'warning',
    for: ['15m', 'plugging in a cable damages some frames'],
    thingLabels: ['switch', 'ifName'],
    otherLabels: ['ifAlias'],
    dashboard: ['rackwatch-switch', 'Lost frames'],
  },
});

const maxDiscards = countLimit(10, 'Maximum number of discarded frames per second at a switch port.');

const switchDiscards = defineFault({
  name: 'SwitchDiscards',
  action: 'Check the traffic to NAME, and its senders',
  subject: 'errors on switch ports',
  limit: maxDiscards,
  delays: [untilItsAlert],
  metrics: ['ifOutDiscards'],
  check: checkLostFrames('ifOutDiscards', 'drops frames because it is congested', (limits) => limits.of(maxDiscards)),
  alert: {
    group: 'switch',
    component: 'switch',
    severity: 'warning',
    for: ['15m', 'short peaks fill the small buffers of any switch'],
    thingLabels: ['switch', 'ifName'],
    otherLabels: ['ifAlias'],
    dashboard: ['rackwatch-switch', 'Lost frames'],
  },
});

export const switchPortFaults: readonly FaultDefinition[] = [
  switchPortDown,
  switchHalfDuplex,
  switchPortErrDisabled,
  switchLagLegMissing,
  switchFcsErrors,
  switchDiscards,
];
