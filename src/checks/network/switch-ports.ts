import type { FactsView } from '../../engine/insight.ts';
import { describeCable } from '../../model/network/cables/describe.ts';
import { type Cable, findCables } from '../../model/network/cables.ts';
import { oncePerView } from '../../model/once-per-view.ts';
import { linkedPorts } from '../../model/redundancy/services/switches.ts';
import { thingId } from '../../model/things.ts';
import { linkThing, portThing } from '../../model/things-of-facts.ts';
import { switchFacts } from '../../sources/switch/facts.ts';
import { forEachTarget } from '../framework/check.ts';
import { defineFault, type FaultDefinition, findingsOfChecks, mutedInMaintenance } from '../framework/definition.ts';
import type { Fault } from '../framework/finding.ts';
import { countLimit, inWords } from '../framework/limit.ts';
import { heldAs } from '../framework/recordings.ts';
import { promql, template } from '../framework/template.ts';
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
    file: 'switch',
    component: 'switch',
    severity: 'warning',
    for: ['2m', 'ignores a port reset by the device at the other end'],
    thingLabels: ['switch', 'ifName'],
    otherLabels: ['ifAlias', 'role'],
    summary: 'Port {{ $labels.ifName }} of {{ $labels.switch }} ({{ $labels.ifAlias }}) has no link',
    description: template`
      The role of this port is {{ $labels.role }}. Check first whether the device at the other end is switched on, then
      the cable. Run show interfaces {{ $labels.ifName }} status on the switch.
    `,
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
    file: 'switch',
    component: 'switch',
    severity: 'warning',
    for: ['15m', 'a BMC may change the duplex mode while its server starts'],
    thingLabels: ['switch', 'ifName'],
    otherLabels: ['ifAlias'],
    summary: '{{ $labels.ifName }} of {{ $labels.switch }} uses half duplex',
    description: template`
      Only one end of the link to {{ or $labels.ifAlias "this port" }} uses autonegotiation, so frames collide under
      load. Enable it at both ends.
    `,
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
    file: 'switch',
    component: 'switch',
    severity: 'warning',
    for: ['2m', 'two readings of the switch'],
    thingLabels: ['switch', 'ifName'],
    otherLabels: ['ifAlias', 'cErrDisableIfStatusVlanIndex'],
    summary: '{{ $labels.switch }} has disabled {{ $labels.ifName }}',
    description: template`
      The switch has detected a problem at {{ or $labels.ifAlias "this port" }}, such as a loop or a flapping link, and
      has disabled the port until someone enables it. show interfaces status err-disabled shows the reason.
    `,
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
    file: 'switch',
    component: 'switch',
    severity: 'warning',
    for: ['15m', 'longer than the start of a server'],
    labels: mutedInMaintenance,
    thingLabels: ['switch', 'ifName'],
    otherLabels: ['lag', 'absent'],
    summary: 'Port {{ $labels.ifName }} of {{ $labels.switch }} is not active in its bundle',
    description: template`
      The port has a link, but the two ends do not agree that it belongs to {{ or $labels.lag "a bundle" }}. The bundle
      has less bandwidth and no redundancy, which the server may not detect. Compare show lacp neighbor with
      /proc/net/bonding on the server.
    `,
    dashboard: ['rackwatch-switch', 'Unbundled ports'],
  },
});

const maxDamagedFrames = countLimit(1, 'Maximum number of damaged frames per minute at a switch port.');

const dot3StatsFCSErrorsRate15m = heldAs(
  'dot3StatsFCSErrors_rate15m',
  'rate(dot3StatsFCSErrors[15m]) and dot3StatsFCSErrors',
);

const switchFcsErrors = defineFault({
  name: 'SwitchFcsErrors',
  subject: 'errors on switch ports',
  limit: maxDamagedFrames,
  alert: {
    file: 'switch',
    component: 'switch',
    severity: 'warning',
    expr: promql`${dot3StatsFCSErrorsRate15m} > ${maxDamagedFrames} / 60`,
    for: ['15m', 'plugging in a cable damages some frames'],
    thingLabels: ['switch', 'ifName'],
    reports: findingsOfChecks('SwitchLightOutOfRange'),
    summary: 'Port {{ $labels.ifName }} of {{ $labels.switch }} receives damaged frames',
    description: template`
      More than ${inWords(maxDamagedFrames, 'frame')} a minute from {{ or $labels.ifAlias "the other end" }} has a wrong checksum and must be sent
      again. The cause is the cable, a connector or a transceiver. Replace the cable first.
    `,
    dashboard: ['rackwatch-switch', 'Lost frames'],
  },
});

const maxDiscards = countLimit(10, 'Maximum number of discarded frames per second at a switch port.');

const ifOutDiscardsRate15m = heldAs('ifOutDiscards_rate15m', 'rate(ifOutDiscards[15m]) and ifOutDiscards');

const switchDiscards = defineFault({
  name: 'SwitchDiscards',
  subject: 'errors on switch ports',
  limit: maxDiscards,
  alert: {
    file: 'switch',
    component: 'switch',
    severity: 'warning',
    expr: promql`${ifOutDiscardsRate15m} > ${maxDiscards}`,
    for: ['15m', 'short peaks fill the small buffers of any switch'],
    summary: '{{ $labels.switch }} drops frames for {{ $labels.ifName }}',
    description: template`
      More than ten frames a second for {{ or $labels.ifAlias "this port" }} are dropped. The port is busy, or many
      ports send to it at the same time. Check its traffic and the senders.
    `,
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
