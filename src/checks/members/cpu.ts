import type { FactsView } from '../../engine/insight.ts';
import { currentNodeFacts, isStranger, nodesByMember } from '../../model/members/hosts.ts';
import { thingOf } from '../../model/things.ts';
import type { CheckContext } from '../framework/check.ts';
import { type Counter, idOfCount, totalOf } from '../framework/counts.ts';
import { defineFault } from '../framework/definition.ts';

const WINDOW_MINUTES = 30;
const SATURATED_RATIO = 0.9;
/** Lower, so that the note does not come and go at the threshold. */
const RELIEVED_RATIO = 0.8;

/** The load average is no substitute: it also counts tasks that wait for a disk, or for the CPUs of a pinned instance. */
const listMeasured = (facts: FactsView) =>
  [...nodesByMember(facts).keys()].flatMap((member) => {
    const { hostCpu } = currentNodeFacts(facts, member);
    return hostCpu && !isStranger(facts, member) ? { member, ...hostCpu } : [];
  });

/** Whole minutes per CPU, so that frequent reads add no steps to the stored counts. */
const cpuMinutes: Counter = {
  counts: 'increase',
  windowMinutes: WINDOW_MINUTES,
  read({ facts }, visit) {
    for (const { busySeconds, cpus, member, totalSeconds } of listMeasured(facts)) {
      visit([member, 'busy'], Math.floor(busySeconds / cpus / 60));
      visit([member, 'total'], Math.floor(totalSeconds / cpus / 60));
    }
  },
};

function isSaturated(member: string, { check, counts, previousFindings }: CheckContext): boolean {
  const minutesOf = (kind: 'busy' | 'total') => {
    const count = counts.get(cpuMinutes)?.get(idOfCount([member, kind]));
    return count ? totalOf(count) : 0;
  };
  // Minutes that were not measured neither begin nor end the note.
  return previousFindings?.some((one) => one.check === check && one.member === member)
    ? minutesOf('busy') >= Math.floor(RELIEVED_RATIO * minutesOf('total'))
    : minutesOf('busy') >= SATURATED_RATIO * Math.max(WINDOW_MINUTES, minutesOf('total'));
}

export const hostCpuSaturated = defineFault({
  name: 'HostCpuSaturated',
  action: 'Find out what uses the CPU of NAME',
  subject: 'saturated CPUs',
  inputs: ['node-exporter', 'node-cpu'],
  check: {
    part: 'members',
    counter: cpuMinutes,
    find: (context) =>
      listMeasured(context.facts)
        .filter(({ member }) => isSaturated(member, context))
        .map(({ member }) => ({
          state: 'info',
          thing: thingOf('server', member),
          name: member,
          member,
          text: `${member} has used nearly all its CPU time in the last ${WINDOW_MINUTES} minutes`,
          plural: `servers have used nearly all their CPU time in the last ${WINDOW_MINUTES} minutes`,
        })),
  },
  alert: {
    group: 'hosts',
    component: 'lxd',
    // The work may be intended. Probes report a service that suffers from it.
    severity: 'none',
    for: ['5m', 'short, because the check already covers half an hour'],
    dashboard: ['rackwatch-server', 'Faults'],
  },
});
