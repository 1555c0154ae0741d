import { defineInsight } from '../engine/insight.ts';
import { gauge } from '../engine/metric.ts';
import { viewCluster } from '../model/cluster-view.ts';
import { isHealed, mayRunTwice } from '../model/members/healing.ts';
import { powerByMember } from '../model/members/index-of-members.ts';

const memberHealed = gauge('rackwatch_member_healed', {
  help: '1 if cluster healing has evacuated the member and started its instances on other members.',
  labels: ['member'],
});
const healedWhilePowered = gauge('rackwatch_member_healed_while_powered', {
  help: '1 if cluster healing has evacuated the member although its BMC reports that it is powered on.',
  labels: ['member'],
});

export const healed = defineInsight({
  name: 'healed',
  help: 'Members that cluster healing has evacuated, and whether they are still powered on.',
  metrics: [memberHealed, healedWhilePowered],
  derive({ facts, emit }) {
    const view = viewCluster(facts);
    for (const member of view.members ?? []) {
      const isPowered = powerByMember(facts).get(member.name);
      const wasHealed = isHealed(member, view);
      if (wasHealed !== undefined) emit(memberHealed, { member: member.name }, wasHealed ? 1 : 0);
      const mayHaveDuplicates = mayRunTwice(member, view);
      if (isPowered === undefined || mayHaveDuplicates === undefined) continue;
      emit(healedWhilePowered, { member: member.name }, mayHaveDuplicates && isPowered ? 1 : 0);
    }
  },
});
