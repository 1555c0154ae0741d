import { defineInsight } from '../engine/insight.ts';
import { gauge } from '../engine/metric.ts';
import { findCables } from '../model/network/cables.ts';

const cableLabels = ['switch', 'ifName', 'member', 'device'] as const;

const endUp = gauge('rackwatch_cable_end_up', {
  help: '1 if this end of the cable between a switch and a member has a link.',
  labels: [...cableLabels, 'end'],
});
const cableFault = gauge('rackwatch_cable_fault', {
  help: '1 if the cable between a switch and a member has the fault given in the fault label.',
  labels: [...cableLabels, 'fault'],
});

/** Compares both ends of each cable, because each end only reports its own configuration. */
export const cables = defineInsight({
  name: 'cables',
  help: 'Cables between switches and members, and contradictions between both ends.',
  metrics: [endUp, cableFault],
  derive({ emit, facts }) {
    for (const cable of findCables(facts)) {
      const { device, faults, ifName, isUpAtMember, isUpAtSwitch, member } = cable;
      const labels = { switch: cable.switch, ifName, member, device };
      emit(endUp, { ...labels, end: 'switch' }, isUpAtSwitch ? 1 : 0);
      if (isUpAtMember !== undefined) emit(endUp, { ...labels, end: 'member' }, isUpAtMember ? 1 : 0);
      for (const [fault, isPresent] of Object.entries(faults))
        emit(cableFault, { ...labels, fault }, isPresent ? 1 : 0);
    }
  },
});
