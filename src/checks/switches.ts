import type { FactsView } from '../engine/insight.ts';
import { type Cable, findCables } from '../model/cables.ts';
import { oncePerView } from '../model/once-per-view.ts';
import { linkedPorts, reportsSupplies } from '../model/redundancy/switches.ts';
import { type SwitchComponentFacts, switchFacts } from '../sources/switch/facts.ts';
import { type Check, checkTargetsOf, defineCheck, type TargetCheckOptions } from './check.ts';
import type { Fault } from './finding.ts';
import { linkId } from './links.ts';
import { thingId } from './things.ts';

const checkSwitches = checkTargetsOf(switchFacts, 'network');

const componentNouns = { supply: 'power supply', fan: 'fan', temperature: 'sensor' } as const;

function describeHealth({ health, kind, name }: SwitchComponentFacts, target: string): Pick<Fault, 'state' | 'text'>[] {
  const subject = `${componentNouns[kind]} ${name} of ${target}`;
  if (health === 'unknown') return [{ state: 'unknown', text: `the state of ${subject} is unknown` }];
  if (health !== 'failed' && health !== 'warning') return [];
  const problem = kind === 'temperature' ? 'is too warm' : health === 'failed' ? 'has failed' : 'has a warning';
  return [{ state: health === 'failed' ? 'broken' : 'degraded', text: `${subject} ${problem}` }];
}

const checkComponents = (options: TargetCheckOptions, kind: SwitchComponentFacts['kind']): Check =>
  checkSwitches(options, ({ components = [] }, { target }) =>
    components
      .filter((component) => component.kind === kind)
      .flatMap((component) =>
        describeHealth(component, target).map((fault) => ({
          thing: switchComponentId(target, component),
          name: `${component.name} of ${target}`,
          ...fault,
        })),
      ),
  );

export const switchComponentId = (
  target: string,
  { kind, name }: Pick<SwitchComponentFacts, 'kind' | 'name'>,
): string => thingId(kind, target, name);

export const portId = (target: string, ifName: string): string => thingId('port', target, ifName);

export const identifyPort = (target: string, ifName: string) => ({
  thing: portId(target, ifName),
  name: `${ifName} of ${target}`,
});

export const switchChecks: readonly Check[] = [
  checkComponents(
    { name: 'SwitchSupplyFailed', needs: ['environment'], subject: 'the state of power supplies and fans' },
    'supply',
  ),
  checkSwitches({ name: 'SwitchSupplyFailed' }, (facts, { target }) => {
    if (reportsSupplies(facts)) return [];
    const text = `${target} does not report the state of its power supplies`;
    return [{ state: 'unknown', thing: thingId('switch', target), name: target, text }];
  }),
  checkComponents({ name: 'SwitchFanFailed' }, 'fan'),
  checkComponents({ name: 'SwitchTooWarm' }, 'temperature'),
  checkSwitches(
    { name: 'SwitchPortDown', needs: ['interfaces'], subject: 'the state of the ports' },
    ({ ports = [] }, { facts, target }) =>
      ports
        .filter(({ isEnabled, isUp, role }) => role !== undefined && isEnabled && !isUp)
        .map(({ ifAlias, ifName }) => ({
          state: 'degraded',
          ...identifyPort(target, ifName),
          ...causesOfPortFault(facts, target, ifName),
          text: `port ${ifName} of ${target} (${ifAlias}) has no link`,
        })),
  ),
  checkSwitches({ name: 'SwitchHalfDuplex' }, ({ ports = [] }, { target }) =>
    ports
      .filter(({ isHalfDuplex, isUp }) => isUp && isHalfDuplex)
      .map(({ ifName }) => ({
        state: 'degraded',
        ...identifyPort(target, ifName),
        text: `port ${ifName} of ${target} runs at half duplex`,
      })),
  ),
  checkSwitches({ name: 'SwitchPortErrDisabled' }, ({ ports = [] }, { target }) =>
    ports
      .filter(({ isErrDisabled }) => isErrDisabled)
      .map(({ ifAlias, ifName }) => ({
        state: 'degraded',
        ...identifyPort(target, ifName),
        text: `${target} has disabled its port ${ifName}${ifAlias && ` (${ifAlias})`} by itself`,
      })),
  ),
  checkSwitches({ name: 'SwitchLagLegMissing' }, ({ lagPorts = [], ports = [] }, { facts, target }) => {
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
  checkSwitches({ name: 'SwitchStackRingOpen' }, ({ isRingOpen }, { target }) => {
    const text = `the ring of the stack ${target} is open`;
    return isRingOpen ? [{ state: 'degraded', thing: thingId('switch', target), name: target, text }] : [];
  }),
  defineCheck({ name: 'SwitchCableWrong', part: 'network' }, ({ facts }) => findCables(facts).flatMap(findCableFault)),
];

/** The cables to members, by the id of the switch port. */
export const cablesByPort = oncePerView(
  (facts): ReadonlyMap<string, Cable> =>
    new Map(findCables(facts).map((cable) => [portId(cable.switch, cable.ifName), cable])),
);

/**
 * Possible causes: the server at the other end is off, the server's link is down, or the same port has another
 * finding (the switch has disabled it, or it is cabled incorrectly).
 */
function causesOfPortFault(
  facts: FactsView,
  target: string,
  ifName: string,
): Pick<Fault, 'dependsOn' | 'possibleCauses'> {
  const port = portId(target, ifName);
  const cable = cablesByPort(facts).get(port);
  if (!cable) return { possibleCauses: [port] };
  const { bond, device, member } = cable;
  return { dependsOn: [thingId('server', member)], possibleCauses: [port, linkId({ member, device: bond ?? device })] };
}

/** Ignores a cable that is down only at the member's end, because LinkDown or BondLegLost reports that. */
function findCableFault({ device, faults, ifAlias, ifName, isUpAtMember, member, switch: target }: Cable): Fault[] {
  const port = `port ${ifName} of ${target}`;
  const memberEnd = device === '' ? member : `${device} of ${member}`;
  const text =
    (faults.wrong_port && `${port} leads to ${memberEnd}, but is described as "${ifAlias}"`) ||
    (faults.wrong_bundle && `${port} is not bundled with the other legs of its bond on ${member}`) ||
    (faults.one_end_down && isUpAtMember && `${port} has no link, but ${memberEnd} at its other end has one`);
  return text ? [{ state: 'degraded', ...identifyPort(target, ifName), text }] : [];
}
