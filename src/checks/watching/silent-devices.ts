import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { ifItRepeats } from '../framework/delay-rules.ts';
import { heldForeign } from '../framework/recordings.ts';
import { delay, promql, template } from '../framework/template.ts';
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
    file: 'rackwatch',
    component: 'hardware',
    severity: 'warning',
    comment: [
      'A BMC has standby power, so a reboot of its server does not explain this alert. Aggregated over the',
      'protocols with which rackwatch reads the BMC.',
    ],
    expr: promql`max without (protocol) (${heldForeign('bmc_up')}) == 0`,
    for: ['15m', 'BMCs sometimes hang and recover, and take minutes to restart'],
    thingLabels: ['member'],
    isAboutReach: true,
    summary: 'The BMC of {{ $labels.member }} does not respond',
    description: template`
      The state of power supplies, fans and temperatures of {{ $labels.member }} is unknown, and the server cannot be
      switched off remotely. Run ipmitool -I lanplus -H ADDRESS -U monitor mc info, or ipmitool mc reset cold on the
      server itself.
    `,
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
    file: 'switch',
    component: 'switch',
    severity: 'critical',
    for: ['2m', 'a busy switch gives SNMP the lowest priority'],
    thingLabels: ['switch'],
    isAboutReach: true,
    summary: 'Switch {{ $labels.switch }} does not respond',
    description: template`
      {{ $labels.switch }} has not responded for ${delay}. If nothing behind it responds, the switch has failed.
      Otherwise the cause is its management port, its SNMP agent or the login. Check its lights, then run rackwatch
      doctor.
    `,
    dashboard: ['rackwatch-switch', 'Switches unreachable'],
  },
});

export const silentDeviceFaults: readonly FaultDefinition[] = [bmcSilent, switchDown];
