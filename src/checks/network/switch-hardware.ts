import { REPORTING_SUPPLY } from '../../model/inventories/bmc-things.ts';
import { STACK_MEMBER } from '../../model/inventories/switch-things.ts';
import { thingOf } from '../../model/things.ts';
import { switchComponentThing } from '../../model/things-of-facts.ts';
import { type SwitchComponentFacts, switchFacts } from '../../sources/switch/facts.ts';
import { type Find, forEachTarget } from '../check.ts';
import { defineFault, type FaultDefinition } from '../definition.ts';
import { type Fault, severityItems } from '../finding.ts';
import { releasedConstant } from '../limit.ts';
import { held } from '../recordings.ts';
import { cluster, promql, template } from '../template.ts';
import { absenceFromStack } from './stacks.ts';

const normalSupply = releasedConstant(1);

/** CISCO-ENVMON-MIB has its own label for the name of each kind of component. Other MIBs use `part`. */
const descriptionLabels = {
  supply: 'ciscoEnvMonSupplyStatusDescr',
  fan: 'ciscoEnvMonFanStatusDescr',
  temperature: 'ciscoEnvMonTemperatureStatusDescr',
} as const;

const findUnhealthyComponents = (kind: SwitchComponentFacts['kind']): Find =>
  forEachTarget(switchFacts, ({ components = [] }, { hasSeen, target }) =>
    components
      .filter((component) => component.kind === kind)
      // A supply that never had a state is only not verified.
      .filter(
        ({ health, name }) =>
          kind !== 'supply' ||
          health !== 'unknown' ||
          hasSeen({ source: 'switch', target, kind: REPORTING_SUPPLY, name }),
      )
      .flatMap((component) =>
        describeHealth(component, target).map((fault) => ({
          thing: switchComponentThing(target, component),
          name: `${component.name} of ${target}`,
          labels: ['part', descriptionLabels[kind]].map((label) => ({ switch: target, [label]: component.name })),
          dependsOn: absenceFromStack(target, component.unit),
          ...fault,
        })),
      ),
  );

const partHealthy = held('switch_part_healthy');

const switchSupplyFailed = defineFault({
  name: 'SwitchSupplyFailed',
  action: 'Check the feed of the power supply NAME, or replace it',
  inputs: ['switch-supplies'],
  limit: normalSupply,
  check: {
    part: 'network',
    needs: { source: switchFacts, collectors: ['environment'], subject: 'the state of power supplies and fans' },
    find: findUnhealthyComponents('supply'),
  },
  alert: {
    file: 'switch',
    component: 'switch',
    severity: 'warning',
    comment: [
      'The alerts for supplies, fans and temperature ignore the state 5 (notPresent), which is an empty bay.',
      'Switches without CISCO-ENVMON-MIB only have switch_part_healthy.',
    ],
    expr: promql`
      ${held('ciscoEnvMonSupplyState')} > ${normalSupply} != 5
      or ${partHealthy}{kind="supply"} == 0
      unless on (${cluster}, switch) ${held('ciscoEnvMonSupplyState')} > ${normalSupply} != 5
    `,
    for: ['2m', 'two readings of the switch'],
    thingLabels: ['switch', 'part', descriptionLabels.supply],
    summary:
      'Power supply {{ or $labels.ciscoEnvMonSupplyStatusDescr $labels.part }} of {{ $labels.switch }} has failed',
    description: template`
      {{ $labels.switch }} only has its other power supply, if there is one. Check the input power first, then replace
      the power supply; the switch can keep running. show env power shows both.
    `,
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

const normalFan = releasedConstant(1);

const switchFanFailed = defineFault({
  name: 'SwitchFanFailed',
  action: 'Replace the fan(s) NAME',
  limit: normalFan,
  check: {
    part: 'network',
    find: findUnhealthyComponents('fan'),
  },
  alert: {
    file: 'switch',
    component: 'switch',
    severity: 'warning',
    expr: promql`
      ${held('ciscoEnvMonFanState')} > ${normalFan} != 5
      or ${partHealthy}{kind="fan"} == 0
      unless on (${cluster}, switch) ${held('ciscoEnvMonFanState')} > ${normalFan} != 5
    `,
    for: ['2m', 'two readings of the switch'],
    thingLabels: ['switch', 'part', descriptionLabels.fan],
    summary: 'Fan {{ or $labels.ciscoEnvMonFanStatusDescr $labels.part }} of {{ $labels.switch }} has failed',
    description: template`
      The other fans still cool {{ $labels.switch }}. Watch its temperature, and replace the fan module; the switch can
      keep running. show env fan shows all fans.
    `,
    dashboard: ['rackwatch-switch', 'Parts'],
  },
});

const normalTemperature = releasedConstant(1);

const switchTooWarm = defineFault({
  name: 'SwitchTooWarm',
  action: 'Check the cooling of the switch',
  limit: normalTemperature,
  check: {
    part: 'network',
    find: findUnhealthyComponents('temperature'),
  },
  alert: {
    file: 'switch',
    component: 'switch',
    severity: 'warning',
    expr: promql`
      ${held('ciscoEnvMonTemperatureState')} > ${normalTemperature} != 5
      or ${partHealthy}{kind="temperature"} == 0
      unless on (${cluster}, switch) ${held('ciscoEnvMonTemperatureState')} > ${normalTemperature} != 5
    `,
    for: ['5m', 'a person may block the air inlet briefly'],
    thingLabels: ['switch', 'part', descriptionLabels.temperature],
    summary: '{{ $labels.switch }} is too warm',
    description: template`
      {{ or $labels.ciscoEnvMonTemperatureStatusDescr $labels.part }} has exceeded its limit. If the temperature
      increases further, the switch switches itself off and disconnects all ports. Check the inlet temperatures of the
      servers: if they are high as well, the room is too warm.
    `,
    dashboard: ['rackwatch-switch', 'Parts'],
  },
});

const switchStackRingOpen = defineFault({
  name: 'SwitchStackRingOpen',
  action: 'Reseat the stack cables of NAME',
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
    file: 'switch',
    component: 'switch',
    severity: 'warning',
    comment: ['Only stacks of two or more switches have this series.'],
    expr: promql`${held('cswRingRedundant')} == 2`,
    for: ['5m', 'ignores the restart of a switch in the stack'],
    thingLabels: ['switch'],
    summary: 'The ring of the stack {{ $labels.switch }} is open',
    description: template`
      The switches of the stack are connected in one direction only. The next failure of a cable or switch splits the
      stack, and both parts use the same address. show switch stack-ports shows the cable.
    `,
    dashboard: ['rackwatch-switch', 'Parts'],
  },
});

export const switchHardwareFaults: readonly FaultDefinition[] = [
  switchSupplyFailed,
  switchFanFailed,
  switchTooWarm,
  switchStackRingOpen,
];
