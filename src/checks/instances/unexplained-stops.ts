import { knownInstances } from '../../model/index-of-instances.ts';
import { SHORT_STOP_MS, UNEXPLAINED_STOP_MS } from '../../model/lasting/stopped-instances.ts';
import type { CheckInput } from '../check.ts';
import { defineFault, inProject, mutedWithMember, projectOption, projectSuffix } from '../definition.ts';
import type { Fault } from '../finding.ts';
import { ifItLasts } from '../settling.ts';
import { template } from '../template.ts';
import { instanceFields } from './stopped.ts';

const findUnexplainedStops = ({ facts, nowMs }: CheckInput): readonly Fault[] =>
  (knownInstances(facts) ?? [])
    .filter(({ hangingStart, stopReason }) => stopReason === 'unknown' && !hangingStart)
    .map((instance) => {
      const fields = instanceFields(instance);
      const isNote = nowMs - (instance.stoppedAtMs ?? nowMs) >= UNEXPLAINED_STOP_MS;
      return {
        ...fields,
        state: isNote ? 'info' : 'broken',
        text: `${fields.name} has stopped for an unknown reason`,
        plural: 'instances have stopped for an unknown reason',
        hint: 'rackwatch saw no stop request, so this may be a crash',
        isOutOfService: !isNote,
        mayBeRequested: true,
      };
    });

export const instanceStopUnexplained = defineFault({
  name: 'InstanceStopUnexplained',
  allowsExceptions: true,
  action: 'If the stop was not intended, start NAME',
  command: 'lxc start NAME',
  collectors: ['instances'],
  settles: [ifItLasts(SHORT_STOP_MS / 1000)],
  check: { part: 'instances', find: findUnexplainedStops },
  alert: {
    file: 'lxd',
    component: 'instances',
    severity: 'warning',
    comment: ['rackwatch exposes the series from four minutes after the stop until a day after it.'],
    for: ['1m', 'five minutes in all, as for a requested stop'],
    labels: mutedWithMember,
    thingLabels: ['project', 'name'],
    otherLabels: ['member'],
    firesFor: (findings) =>
      findings.filter(({ check, isOutOfService }) => check === 'InstanceStopUnexplained' && isOutOfService),
    summary: template`{{ $labels.name }}${projectSuffix} has stopped for an unknown reason`,
    description: template`
      {{ $labels.name }}${inProject} on {{ $labels.member }} stopped while rackwatch received no events. To start it, run
      lxc (or incus) start {{ $labels.name }}${projectOption}. If it stops regularly, set user.rackwatch.may_stop=true on it.
    `,
    dashboard: ['rackwatch-instances', 'Faults'],
  },
});
