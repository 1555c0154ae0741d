import { knownInstances } from '../../model/instances/index-of-instances.ts';
import { timing } from '../../model/timing.ts';
import type { CheckInput } from '../framework/check.ts';
import { defineFault, mutedWithMember } from '../framework/definition.ts';
import { ifItLasts } from '../framework/delay-rules.ts';
import type { Fault } from '../framework/finding.ts';
import { commandToStart } from './commands.ts';
import { instanceFields } from './stopped.ts';

const findUnexplainedStops = ({ facts }: CheckInput): readonly Fault[] =>
  (knownInstances(facts) ?? [])
    .filter(({ hangingStart, stopReason }) => stopReason === 'unknown' && !hangingStart)
    .map((instance) => {
      const fields = instanceFields(instance);
      return {
        ...fields,
        // A later failure of its server must not pass for the reason.
        dependsOn: [],
        state: 'broken',
        text: `${fields.name} has stopped for an unknown reason`,
        plural: 'instances have stopped for an unknown reason',
        hint: 'rackwatch saw no stop request, so this may be a crash',
        isOutOfService: true,
        mayBeRequested: true,
      };
    });

export const instanceStopUnexplained = defineFault({
  name: 'InstanceStopUnexplained',
  allowsExceptions: true,
  action: 'If the stop was not intended, start NAME',
  command: commandToStart,
  collectors: ['instances'],
  delays: [ifItLasts(timing.instance.shortStop / 1000)],
  check: { part: 'instances', find: findUnexplainedStops },
  alert: {
    group: 'lxd',
    component: 'instances',
    severity: 'warning',
    for: ['1m', 'five minutes in all, as for a requested stop'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-instances', 'Faults'],
  },
});
