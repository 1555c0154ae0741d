import { reportingKinds, STACK_MEMBER } from '../../model/inventories/switch-things.ts';
import { thingOf } from '../../model/things.ts';
import { switchComponentThing } from '../../model/things-of-facts.ts';
import { type SwitchComponentFacts, switchFacts } from '../../sources/switch/facts.ts';
import { type CheckInput, type Find, forEachTarget } from '../framework/check.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { type Fault, type Labels, severityItems } from '../framework/finding.ts';
import { absenceFromStack } from './stacks.ts';

/** CISCO-ENVMON-MIB has its own label for the name of each kind of component. Other MIBs use `part`. */
const descriptionLabels = {
  supply: 'ciscoEnvMonSupplyStatusDescr',
  fan: 'ciscoEnvMonFanStatusDescr',
  temperature: 'ciscoEnvMonTemperatureStatusDescr',
} as const;

function labelsOf({ kind, name }: SwitchComponentFacts, target: string, samples: CheckInput['samples']): Labels {
  const label = descriptionLabels[kind];
  let labels: Labels = { switch: target, part: name, kind };
  samples?.(label.replace('StatusDescr', 'State'), ['switch', label], (keys) => {
    if (keys[0] === target && keys[1] === name) labels = { switch: target, [label]: name, kind: '' };
  });
  return labels;
}

const findUnhealthyComponents = (kind: SwitchComponentFacts['kind']): Find =>
  forEachTarget(switchFacts, ({ components = [] }, { hasSeen, samples, target }) =>
    components
      .filter((component) => component.kind === kind)
      // A part that never had a state is only not verified.
      .filter(
        ({ health, name }) =>
          health !== 'unknown' || hasSeen({ source: 'switch', target, kind: reportingKinds[kind], name }),
      )
      .flatMap((component) =>
        describeHealth(component, target).map((fault) => ({
          thing: switchComponentThing(target, component),
          name: `${component.name} of ${target}`,
          labels: labelsOf(component, target, samples),
          dependsOn: absenceFromStack(target, component.unit),
          ...fault,
        })),
      ),
  );

const switchSupplyFailed = defineFault({
  name: 'SwitchSupplyFailed',
  action: 'Check the feed of the power supply NAME, or replace it',
  inputs: ['switch-supplies'],
  metrics: ['ciscoEnvMonSupplyState', 'switch_part_healthy'],
  check: {
    part: 'network',
    needs: { source: switchFacts, collectors: ['environment'], subject: 'the state of power supplies and fans' },
    find: findUnhealthyComponents('supply'),
  },
  alert: {
    group: 'switch',
    component: 'switch',
    severity: 'warning',
    for: ['2m', 'two readings of the switch'],
    thingLabels: ['switch', 'part', descriptionLabels.supply],
    otherLabels: ['kind'],
    dashboard: ['rackwatch-switch', 'Parts'],
  },
});

const componentNouns = { supply: 'power supply', fan: 'fan', temperature: 'sensor' } as const;

function describeHealth(
  { health, kind, name }: SwitchComponentFacts,
  target: string,
): Pick<Fault, 'state' | 'text' | 'items'>[] {
  const subject = `${componentNouns[kind]} ${name} of ${target}`;
  if (health === 'unknown') return [{ state: 'unknown', text: `the state of ${subject} is unknown` }];
  if (health !== 'failed' && health !== 'warning') return [];
  const problem = kind === 'temperature' ? 'is too warm' : health === 'failed' ? 'has failed' : 'has a warning';
  return [
    {
      state: 'degraded',
      items: severityItems(health === 'failed'),
      text: `${subject} ${problem}`,
    },
  ];
}

const switchFanFailed = defineFault({
  name: 'SwitchFanFailed',
  action: 'Replace the fan(s) NAME',
  inputs: ['switch-fans'],
  metrics: ['ciscoEnvMonFanState', 'switch_part_healthy'],
  check: {
    part: 'network',
    find: findUnhealthyComponents('fan'),
  },
  alert: {
    group: 'switch',
    component: 'switch',
    severity: 'warning',
    for: ['2m', 'two readings of the switch'],
    thingLabels: ['switch', 'part', descriptionLabels.fan],
    otherLabels: ['kind'],
    dashboard: ['rackwatch-switch', 'Parts'],
  },
});

const switchTooWarm = defineFault({
  name: 'SwitchTooWarm',
  action: 'Check the cooling of the switch',
  inputs: ['switch-temperatures'],
  metrics: ['ciscoEnvMonTemperatureState', 'switch_part_healthy'],
  check: {
    part: 'network',
    find: findUnhealthyComponents('temperature'),
  },
  alert: {
    group: 'switch',
    component: 'switch',
    severity: 'warning',
    for: ['5m', 'a person may block the air inlet briefly'],
    thingLabels: ['switch', 'part', descriptionLabels.temperature],
    otherLabels: ['kind'],
    dashboard: ['rackwatch-switch', 'Parts'],
  },
});

const switchStackRingOpen = defineFault({
  name: 'SwitchStackRingOpen',
  action: 'Reseat the stack cables of NAME',
  metrics: ['cswRingRedundant'],
  check: {
    part: 'network',
    find: forEachTarget(switchFacts, ({ isRingOpen }, { missing, target }) => {
      const dependsOn = missing.flatMap(({ kind, name }) =>
        kind === STACK_MEMBER ? absenceFromStack(target, name) : [],
      );
      const text = `the ring of the stack ${target} is open`;
      return isRingOpen
        ? [
            {
              state: 'degraded',
              labels: { switch: target },
              thing: thingOf('switch', target),
              name: target,
              text,
              dependsOn,
            },
          ]
        : [];
    }),
  },
  alert: {
    group: 'switch',
    component: 'switch',
    severity: 'warning',
    for: ['5m', 'ignores the restart of a switch in the stack'],
    thingLabels: ['switch'],
    dashboard: ['rackwatch-switch', 'Parts'],
  },
});

export const switchHardwareFaults: readonly FaultDefinition[] = [
  switchSupplyFailed,
  switchFanFailed,
  switchTooWarm,
  switchStackRingOpen,
];
