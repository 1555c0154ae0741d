import { type Cable, findCables } from '../../model/network/cables.ts';
import { thingId } from '../../model/things.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { switchFacts } from '../../sources/switch/facts.ts';
import { ifTwoSidesRepeat, type Side } from '../framework/conflicts.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import type { Fault } from '../framework/finding.ts';
import { type Finding, labelSetsOf } from '../framework/finding.ts';
import { held } from '../framework/recordings.ts';
import { cluster, promql, template } from '../framework/template.ts';
import { identifyPort } from './switch-ports.ts';

/** When a server dies or boots, one end of its cable is read before the other. */
function listEnds(finding: Finding): readonly Side[] {
  const [{ fault, member = '', switch: name = '' } = {}] = labelSetsOf(finding);
  if (fault !== 'one_end_down') return [];
  return [
    [switchFacts, name],
    [lxdFacts, member],
  ];
}

const switchCableWrong = defineFault({
  name: 'SwitchCableWrong',
  action: 'Check the cable and the description of NAME',
  stableText: 'port NAME has a wrong or faulty cable',
  delays: [ifTwoSidesRepeat(listEnds)],
  check: {
    part: 'network',
    find: ({ facts }) => findCables(facts).flatMap(findCableFault),
  },
  alert: {
    file: 'switch',
    component: 'switch',
    severity: 'warning',
    for: ['5m', 'someone may be moving cables'],
    thingLabels: ['switch', 'ifName'],
    otherLabels: ['member', 'device', 'fault'],
    summary: '{{ $labels.ifName }} of {{ $labels.switch }} and {{ $labels.member }} disagree about their cable',
    description: template`
      {{ if eq $labels.fault "wrong_port" }}The port leads to {{ $labels.device }} of {{ $labels.member }}, and its
      description names another destination. Correct the cable or the description.
      {{- else if eq $labels.fault "wrong_bundle" }}The legs of one bond of {{ $labels.member }} are in several bundles of
      the switch, or in a bundle with other ports. Only one bundle carries traffic. Compare show etherchannel summary
      with the cables.
      {{- else }}Only one end has a link, and frames that it sends are lost. Check
      {{ $labels.device }} of {{ $labels.member }}, then replace the cable.{{ end }}
    `,
    dashboard: ['rackwatch-switch', 'Cables to members'],
  },
});

/** Ignores a cable that is down only at the member's end, because LinkDown or BondLegLost reports that. */
function findCableFault({ device, faults, ifAlias, ifName, isUpAtMember, member, switch: target }: Cable): Fault[] {
  const port = `port ${ifName} of ${target}`;
  const memberEnd = device === '' ? member : `${device} of ${member}`;
  const text =
    (faults.wrong_port && `${port} leads to ${memberEnd}, but is described as "${ifAlias}"`) ||
    (faults.wrong_bundle && `${port} is not bundled with the other legs of its bond on ${member}`) ||
    (faults.one_end_down && isUpAtMember && `${port} has no link, but ${memberEnd} at its other end has one`);
  const labels = Object.entries(faults)
    .filter(([, isPresent]) => isPresent)
    .map(([fault]) => ({ switch: target, ifName, member, device, fault }));
  const dependsOn = faults.wrong_port || faults.wrong_bundle ? [] : [thingId('server', member)];
  return text ? [{ state: 'degraded', ...identifyPort(target, ifName), labels, text, dependsOn }] : [];
}

const switchNeighborChanged = defineFault({
  name: 'SwitchNeighborChanged',
  alert: {
    file: 'switch',
    component: 'switch',
    severity: 'info',
    comment: [
      'Fires if a neighbour that the port had during the last hour is gone, and the port now has a different one.',
    ],
    expr: promql`
      max without (instance, replica, job) (last_over_time(switch_neighbor_info[1h]))
      unless on (${cluster}, switch, ifName, protocol, neighbor, neighbor_port) ${held('switch_neighbor_info')}
      and on (${cluster}, switch, ifName, protocol) ${held('switch_neighbor_info')}
    `,
    for: ['5m', 'a starting server may first have another name'],
    summary: '{{ $labels.ifName }} of {{ $labels.switch }} no longer leads to {{ $labels.neighbor }}',
    description: template`
      Another device is connected instead of {{ $labels.neighbor_port }} of {{ $labels.neighbor }}. Check whether the
      cable was moved intentionally. show lldp neighbors names the new device.
    `,
    dashboard: ['rackwatch-switch', 'Neighbours'],
  },
});

export const switchCableFaults: readonly FaultDefinition[] = [switchCableWrong, switchNeighborChanged];
