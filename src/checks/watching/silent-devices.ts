import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { ifItRepeats } from '../framework/delay-rules.ts';
import { findUnreachableTargets } from './unreachable.ts';

const bmcSilent = defineFault({
  name: 'BmcSilent',
  action: 'Check the network of NAME',
  delays: [ifItRepeats],
  check: {
    part: 'hardware',
    find: findUnreachableTargets,
  },
  alert: {
    group: 'rackwatch',
    component: 'hardware',
    // A BMC has standby power, so a reboot of its server does not explain this alert.
    severity: 'warning',
    for: ['15m', 'BMCs sometimes hang and recover, and take minutes to restart'],
    thingLabels: ['member'],
    isAboutReach: true,
    dashboard: ['rackwatch-hardware', 'BMCs unreachable'],
  },
});

const switchDown = defineFault({
  name: 'SwitchDown',
  action: 'Check the power and the management address of NAME',
  delays: [ifItRepeats],
  metrics: ['switch_up'],
  check: {
    part: 'network',
    find: findUnreachableTargets,
  },
  alert: {
    group: 'switch',
    component: 'switch',
    severity: 'critical',
    for: ['2m', 'a busy switch gives SNMP the lowest priority'],
    thingLabels: ['switch'],
    isAboutReach: true,
    dashboard: ['rackwatch-switch', 'Switches unreachable'],
  },
});

export const silentDeviceFaults: readonly FaultDefinition[] = [bmcSilent, switchDown];
